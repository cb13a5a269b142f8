// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.testkit;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

import io.idempotent.AfterCommitTasks;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyedCall;
import io.idempotent.internal.cdi.IdempotencyRuntime;
import io.idempotent.internal.cdi.runtime.Library;
import io.idempotent.internal.protocol.CallListener;
import io.idempotent.testing.Application;
import io.idempotent.testing.TestDatabase;
import io.idempotent.testkit.Retries;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

@Tag("slow")
class RetriesTest {
    private static final String KEY = "secret-7";

    private final Application application = TrialShop.start(TestDatabase.H2);
    private final TrialShop shop = application.bean(TrialShop.class);
    private final AtomicInteger charges = new AtomicInteger();

    @AfterEach
    void stop() {
        application.close();
    }

    private void sell() {
        application.execute("INSERT INTO sale VALUES ('" + KEY + "')");
    }

    private void takeStock() {
        application.execute("UPDATE stock SET amount = amount - 1");
    }

    private long countSales() {
        return application.number("SELECT COUNT(*) FROM sale");
    }

    private void sellAnd(KeyedCall.Action more) throws Exception {
        shop.place(KEY, () -> {
            sell();
            more.run();
        });
    }

    /** Also asserts that the kit has removed its listener. */
    private void assertFinds(Executable call, Callable<Number> count, String... texts) {
        assertThatThrownBy(() -> Retries.assertSafe(call, count))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(texts)
                .hasMessageNotContaining(KEY);
        Library library = application.bean(IdempotencyRuntime.class).deployedLibrary();
        assertThat(library.drivers().sync().replaceListener(CallListener.NONE, CallListener.NONE))
                .isTrue();
    }

    private static void runElsewhere(KeyedCall.Action work) throws Exception {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            work.run();
            return true;
        });
        new Thread(task).start();
        task.get();
    }

    enum Route {
        OWN,
        CLAIMED,
        REQUIRES_NEW,
        JOINED,
        REJECTING,
        OTHER_THREAD,
        BUILDER,
        BATCH,
        EACH
    }

    private void call(Route route, String id, KeyedCall.Action work) throws Exception {
        IdempotentOperation<Void> built =
                application.bean(Idempotency.class).operation("built").build();
        IdempotentOperation.ItemAction<String> lastItem = item -> {
            if (item.equals(id)) {
                work.run();
            }
        };
        switch (route) {
            case OWN -> shop.place(id, work);
            case CLAIMED -> shop.claim(id, work);
            case REQUIRES_NEW -> shop.commitAlone(() -> shop.reserve(id, work));
            case JOINED -> shop.commitAlone(() -> shop.place(id, work));
            case REJECTING -> shop.price(id, 1, work);
            case OTHER_THREAD -> runElsewhere(() -> shop.place(id, work));
            case BUILDER -> built.key(id).run(work);
            case BATCH -> built.runBatch(List.of("before " + id, id), built::key, lastItem);
            case EACH -> built.runEach(List.of("before " + id, id), built::key, lastItem);
        }
    }

    @ParameterizedTest
    @EnumSource
    void writeInTheTransaction_passes_andARemoteCallIsFound(Route route) throws Exception {
        Retries.assertSafe(() -> call(route, "correct", this::sell), this::countSales);
        assertFinds(
                () -> call(route, KEY, charges::incrementAndGet),
                charges::get,
                "Count 1 grew by",
                "instead of 1. The effect is repeated.",
                "divide the count",
                "child key");
    }

    @ParameterizedTest
    @EnumSource
    void taskAfterTheCommit_hasTheChildKeysOfItsCall(Route route) throws Exception {
        IdempotencyContext context = application.bean(IdempotencyContext.class);
        List<String> inMethods = new ArrayList<>();
        List<String> inTasks = new ArrayList<>();
        AfterCommitTasks tasks = application.bean(AfterCommitTasks.class);
        KeyedCall.Action mail = () -> {
            inMethods.add(context.childKey("mail"));
            tasks.run(() -> inTasks.add(context.childKey("mail")));
        };
        call(route, "alone", mail);
        shop.send(KEY, () -> call(route, "callee", mail));
        call(route, "caller", () -> tasks.run(() -> assertDoesNotThrow(() -> call(route, "in a task", mail))));
        assertThat(inTasks).hasSize(3).doesNotHaveDuplicates().isEqualTo(inMethods);
        assertThat(context.isActive()).isFalse();
    }

    @Test
    void methodWithoutATransaction_needsAChildKey() throws Exception {
        Set<String> keys = new HashSet<>();
        IdempotencyContext context = application.bean(IdempotencyContext.class);
        Retries.assertSafe(() -> shop.send("correct", () -> keys.add(context.childKey("mail"))), keys::size);
        assertFinds(
                () -> shop.send(KEY, this::sell),
                this::countSales,
                "'send' changes the table PUBLIC.SALE",
                "grew by 3");
    }

    @Test
    void calleeWithItsOwnKey_passes() throws Exception {
        Retries.assertSafe(() -> sellAnd(() -> shop.reserve(KEY, this::takeStock)), this::countSales);
    }

    @Test
    void calleeWithARandomKey_isFound() {
        assertFinds(
                () -> sellAnd(() -> shop.reserve(UUID.randomUUID().toString(), this::takeStock)),
                this::countSales,
                "'place' changes the table PUBLIC.STOCK");
    }

    @Test
    void writeAfterTheMethod_isFoundInADuplicate() {
        assertFinds(
                () -> {
                    shop.place(KEY, this::sell);
                    takeStock();
                },
                this::countSales,
                "A duplicate changes the table PUBLIC.STOCK");
    }

    @Test
    void workBeforeTheCommit_isLost() {
        assertFinds(
                () -> sellAnd(() -> runElsewhere(() -> charges.addAndGet((int) countSales()))),
                charges::get,
                "Count 1 grew by 0",
                "AfterCommitTasks");
    }

    @Test
    void idempotentCallAfterTheCommit_isNotFailed() throws Exception {
        Runnable takeStock = () -> assertDoesNotThrow(() -> shop.reserve(KEY, this::takeStock));
        Retries.assertSafe(
                () -> sellAnd(() -> application.bean(AfterCommitTasks.class).run(takeStock)),
                () -> application.number("SELECT -amount FROM stock"));
    }

    @Test
    void retryThatIsSkipped_isFoundAlthoughItsCountIsRight() {
        assertFinds(
                () -> {
                    if (charges.get() == 0) {
                        sellAnd(charges::incrementAndGet);
                    }
                },
                charges::get,
                "did not complete 'place'");
    }

    @Test
    void retryThatIsNotNeeded_passes() throws Exception {
        KeyedCall.Action chargeUnlessPaid = () -> {
            if (charges.get() == 0) {
                shop.charge(KEY, charges::incrementAndGet);
            }
        };
        Retries.assertSafe(() -> runElsewhere(chargeUnlessPaid), charges::get);
    }

    @Test
    void jobJustBeforeTheRequest_isNotFailed() throws Exception {
        Retries.assertSafe(
                () -> {
                    runElsewhere(() -> shop.tick(() -> shop.reserve("of the job", charges::incrementAndGet)));
                    runElsewhere(() -> shop.place(KEY, this::sell));
                },
                this::countSales,
                charges::get);
    }

    @Test
    void payloadThatChanges_isFound() {
        assertFinds(() -> shop.price(KEY, System.nanoTime(), this::sell), this::countSales, "KEY_REUSED");
    }

    @Test
    void reconciler_mustRepeatTheWrites() throws Exception {
        Retries.assertSafe(() -> shop.charge("correct", charges::incrementAndGet), charges::get);
        assertFinds(() -> shop.charge(KEY, this::sell), this::countSales, "Count 1 grew by 0", "cached entity");
    }

    @Test
    void otherClientsOfTheOperation_areNotFailed() throws Exception {
        KeyedCall.Action otherClient = () -> {
            shop.place(UUID.randomUUID().toString(), () -> {});
            charges.incrementAndGet();
        };
        Retries.assertSafe(() -> runElsewhere(() -> sellAnd(() -> runElsewhere(otherClient))), this::countSales);
        assertThat(charges).hasValue(3);
    }

    @Test
    void callThatCannotBeTested_fails() throws Exception {
        shop.place("used", this::sell);
        assertFinds(this::sell, this::countSales, "cannot be tested", "no idempotent call");
        assertFinds(() -> shop.place("used", this::sell), this::countSales, "Use a new key");
        assertFinds(() -> sellAnd(() -> application.execute("no SQL")), this::countSales, "IllegalStateException");
        assertFinds(
                () -> shop.sendLater(KEY, this::sell).toCompletableFuture().join(), this::countSales, "asynchronous");
        assertFinds(
                () -> runElsewhere(() -> shop.send(UUID.randomUUID().toString(), () -> charges.set(1))),
                charges::get,
                "no retry had the key");
        shop.commitAlone(
                () -> assertFinds(() -> shop.place(KEY, this::sell), this::countSales, "runs in a transaction"));
        assertThatThrownBy(() -> Retries.assertSafe(() -> shop.place(KEY, this::sell)))
                .hasMessageContaining("no count");
    }

    @Test
    void secondAssertion_isRejected_andTheFirstGoesOn() throws Exception {
        Retries.assertSafe(
                () -> {
                    assertThatThrownBy(() -> Retries.assertSafe(this::sell, this::countSales))
                            .hasMessageContaining("another assertSafe");
                    shop.place(KEY, this::sell);
                },
                this::countSales);
    }

    @Test
    void callerThatRetriesWithoutEnd_isStopped() {
        assertFinds(
                () -> {
                    while (catchThrowable(() -> shop.place(KEY, this::sell)) != null) {
                        Thread.sleep(200);
                    }
                },
                this::countSales,
                "still retries 'place'");
    }
}
