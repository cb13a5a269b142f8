// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.internal.protocol.store.KeyHint;
import io.idempotent.internal.store.sql.admin.Purge;
import io.idempotent.internal.store.sql.admin.SqlAdmin;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Transition;
import io.idempotent.testing.ConcurrentCalls;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sixty-four threads compete for one key while a purge runs, and three in ten calls roll back. Callers must see only
 * the protocol's replies, only one call may run at a time, no fencing token may be issued twice, and the ledger must
 * match the commits.
 */
@Tag("slow")
@OnDatabases
public class HammerTest extends AbstractSqlTest {
    private static final Random RANDOM = Soak.random();
    private static final int THREADS = 64;
    private static final Completion SHORTLY_KEPT =
            Completion.keep(Bytes.empty(), Duration.ofMillis(1), Optional.empty());

    private final Map<String, Integer> strange = new ConcurrentHashMap<>();
    private final Set<Long> fences = ConcurrentHashMap.newKeySet();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger committed = new AtomicInteger();

    @Override
    protected void prepare() {
        server().execute("CREATE TABLE ledger (id " + server().database().generatedKey() + ", entry INTEGER)");
    }

    @Test
    protected void oneKey_hasOneHolderAtATime() throws Exception {
        hammer(Duration.ofSeconds(Soak.length(3, 60)));
    }

    protected void hammer(Duration length) throws Exception {
        server().execute("DELETE FROM ledger");
        committed.set(0);
        fences.clear();
        Digest digest = anyDigest();
        SqlStore node = new SqlStore(jittering());
        Purge purge = new SqlAdmin(jittering()).purge().inBatchesOf(10);
        ConcurrentCalls.of(THREADS, length, thread -> {
            if (thread == 0) {
                purge.run();
            } else {
                once(node, thread % 2 == 0 ? KeyHint.NEW : KeyHint.REPEATED, digest);
            }
        });

        assertThat(strange).isEmpty();
        assertThat(committed.get()).isPositive();
        assertThat(server().number("SELECT COUNT(*) FROM ledger")).isEqualTo(committed.get());
    }

    private SqlDatabase jittering() {
        return fixture.database(SqlFixture.LONG_TIMEOUTS, Backoff::pause);
    }

    private void once(SqlStore asked, KeyHint hint, Digest digest) throws Exception {
        Acquisition reply = asked.acquire(reservation(digest), hint);
        if (reply instanceof Acquisition.Acquired acquired) {
            run(asked, acquired.hold());
        } else if (!(reply instanceof Acquisition.InProgress || reply instanceof Acquisition.Succeeded)) {
            note(reply.toString());
        }
    }

    private void run(SqlStore owner, Hold hold) throws Exception {
        if (running.incrementAndGet() != 1) {
            note("two at once");
        }
        if (!fences.add(hold.fence().getAsLong())) {
            note("a fence twice");
        }
        boolean fails = RANDOM.nextInt(10) < 3;
        Completion completion = hold.fence().getAsLong() % 2 == 0 ? SHORTLY_KEPT : Completion.FREE;
        // The count of running calls drops before the row is unlocked, because the next owner may run from then on.
        server().userTransaction().begin();
        server().execute("INSERT INTO ledger (entry) VALUES (1)");
        Transition recorded = owner.complete(hold, completion);
        running.decrementAndGet();
        if (fails) {
            server().userTransaction().rollback();
            expectApplied(owner.release(hold));
        } else {
            expectApplied(recorded);
            server().userTransaction().commit();
            committed.incrementAndGet();
        }
    }

    private void expectApplied(Transition reply) {
        if (reply != Transition.APPLIED) {
            note(reply.toString());
        }
    }

    private void note(String what) {
        strange.merge(what, 1, Integer::sum);
    }
}
