// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Links for a {@link FaultProxy} that break one connection to PostgreSQL, MariaDB or MySQL at its commit. */
public final class BrokenCommits implements Supplier<FaultProxy.Link> {
    private static final Pattern COMMIT = Pattern.compile("(?i)\\bCOMMIT\\b");

    /** PostgreSQL's driver prepares its COMMIT once, and then sends only the name of that statement. */
    private static final Pattern PREPARED_COMMIT = Pattern.compile("(S_\\d+\0)COMMIT\0");

    private static final Plan NONE = new Plan("(?!)", Loss.COMMIT);

    private final AtomicReference<Plan> plan = new AtomicReference<>(NONE);
    private volatile boolean isDown;

    /** What the broken connection loses. */
    public enum Loss {
        /** The database never gets the commit. */
        COMMIT,
        /** The database commits, but its reply is lost. */
        REPLY,
        /** The database commits, and is then unreachable until {@link #restore}. */
        DATABASE
    }

    private record Plan(Pattern statement, Loss loss) {
        Plan(String statement, Loss loss) {
            this(Pattern.compile(statement, Pattern.DOTALL), loss);
        }
    }

    /** Breaks the next commit of a connection that sends something that matches the regular expression. */
    public void breakAfter(String statement, Loss loss) {
        plan.set(new Plan(statement, loss));
    }

    /** Ends the fault, and returns whether the commit was broken. */
    public boolean restore() {
        isDown = false;
        return plan.getAndSet(NONE).equals(NONE);
    }

    @Override
    public FaultProxy.Link get() {
        return new FaultProxy.Link() {
            private String preparedCommit = "COMMIT\0";
            private Plan matched = NONE;
            private volatile boolean losesReply;

            @Override
            public byte[] request(InputStream client) throws IOException {
                byte[] request = FaultProxy.chunk(client);
                String text = new String(request, StandardCharsets.ISO_8859_1);
                breakIf(isDown);
                Plan current = Objects.requireNonNull(plan.get());
                if (current.statement().matcher(text).find()) {
                    matched = current;
                }
                if (isCommit(text) && !matched.equals(NONE) && plan.compareAndSet(matched, NONE)) {
                    breakIf(matched.loss() == Loss.COMMIT);
                    losesReply = true;
                    isDown = matched.loss() == Loss.DATABASE;
                }
                return request;
            }

            private boolean isCommit(String request) {
                Matcher prepared = PREPARED_COMMIT.matcher(request);
                if (prepared.find()) {
                    preparedCommit = prepared.group(1);
                }
                return request.contains(preparedCommit)
                        || COMMIT.matcher(request).find();
            }

            @Override
            public byte[] reply(InputStream server) throws IOException {
                byte[] reply = FaultProxy.chunk(server);
                breakIf(losesReply);
                return reply;
            }
        };
    }

    private static void breakIf(boolean breaks) throws EOFException {
        if (breaks) {
            throw new EOFException();
        }
    }
}
