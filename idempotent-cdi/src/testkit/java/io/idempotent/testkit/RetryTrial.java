// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

import jakarta.enterprise.inject.spi.CDI;

import io.idempotent.internal.cdi.IdempotencyRuntime;
import io.idempotent.internal.cdi.runtime.Library;
import io.idempotent.internal.protocol.CallListener;
import io.idempotent.internal.protocol.SyncDriver;
import org.junit.jupiter.api.function.Executable;

/**
 * The steps of {@link Retries#assertSafe}. It compares the tables after two failures, and not before and after one. So
 * it needs no rule for ids or timestamps, and a callee with its own key passes, because that writes only once.
 */
final class RetryTrial {
    private static final int DUPLICATES = 2;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final SyncDriver driver;
    private final Executable call;
    private final TestedDatabases databases;
    private final FailingCommits commits;
    private final RequestContexts requests = new RequestContexts();
    private final Findings findings = new Findings();

    RetryTrial(Executable call, Set<String> ignoredTables) {
        Library library = findLibrary();
        this.driver = library.drivers().sync();
        this.call = call;
        this.databases = new TestedDatabases(library.stores().datasources(), ignoredTables);
        this.commits = new FailingCommits(new OwnCalls(library.drivers()), databases::rememberTenant);
    }

    private static Library findLibrary() {
        try {
            return CDI.current().select(IdempotencyRuntime.class).get().deployedLibrary();
        } catch (RuntimeException | NoClassDefFoundError absent) {
            throw new UntestableCallError(
                    "the library does not run in this process. Use @IdempotentTest or"
                            + " @QuarkusTest, or run the test inside the server.",
                    absent);
        }
    }

    void run(List<Callable<? extends Number>> effects) throws Exception {
        if (driver.isInTransaction()) {
            throw new UntestableCallError("the test runs in a transaction. Begin and end it inside the call instead.");
        }
        if (!driver.replaceListener(CallListener.NONE, commits)) {
            throw new UntestableCallError("another assertSafe is running. Do not run these tests in parallel.");
        }
        try {
            // The calls that arrive during this pause are not the test's.
            FailingCommits.pause();
            Counts counts = new Counts(effects);
            retryUntilSuccess(failFirstDelivery());
            counts.awaitGrowth();
            FailingCommits.pause();
            // A sender need not send a duplicate, so none may be needed to complete the work.
            counts.check(findings);
            sendDuplicates();
            counts.check(findings);
        } finally {
            commits.stopFailing();
            driver.replaceListener(commits, CallListener.NONE);
        }
        findings.throwIfAny();
        commits.requireOwnRequest();
    }

    private Delivery failFirstDelivery() throws Exception {
        Delivery first = deliver();
        if (first.failedOperation().isEmpty()) {
            String failure = first.describeFailure()
                    .map(name -> " It failed with " + name + ".")
                    .orElse("");
            throw new UntestableCallError(
                    commits.explainNoFailure() + failure, first.thrown().orElse(null));
        }
        return first;
    }

    private void retryUntilSuccess(Delivery first) throws Exception {
        Delivery last = first;
        TableChecksums before = readSettledTables();
        Delivery next = deliver();
        while (next.failedOperation().isPresent()) {
            TableChecksums after = readSettledTables();
            if (next.failedOperation().equals(last.failedOperation())) {
                for (String table : after.findChangesSince(before)) {
                    findings.addChangeByFailure(next.failedOperation().get(), table);
                }
            }
            before = after;
            last = next;
            next = deliver();
        }
        findings.addIfFailed("retry", next);
        commits.listUnfinished().forEach(findings::addUnfinished);
    }

    private void sendDuplicates() throws Exception {
        commits.stopFailing();
        TableChecksums before = readTables();
        for (int sent = 0; sent < DUPLICATES; sent++) {
            findings.addIfFailed("duplicate", deliver());
        }
        readTables().findChangesSince(before).forEach(findings::addChangeByDuplicate);
    }

    /** Delivers the call, and again for as long as an earlier attempt is in progress or in doubt. */
    private Delivery deliver() throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            commits.beginDelivery();
            Delivery delivery = commits.endDelivery(requests.catchFailure(call));
            if (!delivery.isTooEarly()) {
                return delivery;
            }
            if (System.nanoTime() - end > 0) {
                throw new UntestableCallError("it is still rejected as "
                        + delivery.rejection().orElseThrow() + " after " + PATIENCE.toSeconds()
                        + " seconds. Let its reconciler reach a verdict, or shorten its lease.");
            }
            databases.reconcile();
            FailingCommits.pause();
        }
    }

    /** Lets the reconciler go first, so that its writes do not race with the comparison. */
    private TableChecksums readSettledTables() throws Exception {
        databases.reconcile();
        return readTables();
    }

    private TableChecksums readTables() throws Exception {
        FailingCommits.pause();
        TableChecksums tables = requests.within(databases::readTables);
        tables.explainUnreadable().ifPresent(findings::addUnreadable);
        return tables;
    }
}
