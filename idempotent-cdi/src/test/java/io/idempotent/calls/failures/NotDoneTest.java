// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.failures;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.transaction.Status;

import io.idempotent.IdempotencyContext;
import io.idempotent.InDoubtException;
import io.idempotent.TransactionLostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A method returns "failure" to make the provider retry. */
class NotDoneTest extends WebhookFixture {

    private IdempotencyContext context() {
        return on.bean(IdempotencyContext.class);
    }

    private String bookAndGiveUp() throws Exception {
        book();
        context().markNotDone();
        return "failure";
    }

    private static String resultOf(CompletionStage<String> stage) throws Exception {
        return stage.toCompletableFuture().get();
    }

    @ParameterizedTest
    @EnumSource
    void ownTransaction_rollsBack_andTheResultPasses(OwnTransaction way) throws Exception {
        assertThat(deliver(way, this::bookAndGiveUp)).isEqualTo("failure");

        assertRedeliveryBooksOnce(() -> deliver(way, this::book));
    }

    @Test
    void withoutTransaction_releasesTheKey_andTheResultPasses() throws Exception {
        assertThat(receiver.withoutTransaction(event, () -> {
                    context().markNotDone();
                    return "failure";
                }))
                .isEqualTo("failure");

        assertRedeliveryBooksOnce(() -> receiver.withoutTransaction(event, this::book));
    }

    @Test
    void callersTransaction_isRolledBack_andGetsNoResult() throws Exception {
        inTransaction(() -> {
            assertThatThrownBy(() -> receiver.required(event, this::bookAndGiveUp))
                    .isInstanceOf(TransactionLostException.class)
                    .hasMessageContaining("markNotDone()")
                    .hasMessageNotContaining("did not run");
            assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
            return null;
        });

        assertRedeliveryBooksOnce(() -> receiver.required(event, this::book));
    }

    @Test
    void requiredEjb_mayBeInItsCallersTransaction_andGivesNoResult() {
        assertThatThrownBy(() ->
                        inTransaction(() -> on.bean(WebhookReceiver.Ejb.class).required(event, this::bookAndGiveUp)))
                .isInstanceOf(TransactionLostException.class);
    }

    @Test
    void underReconcile_putsTheKeyInDoubt() throws Exception {
        assertThat(receiver.reconciled(event, this::bookAndGiveUp)).isEqualTo("failure");

        assertThatThrownBy(() -> receiver.reconciled(event, this::book)).isInstanceOf(InDoubtException.class);
        assertThat(on.rows(event)).isZero();
    }

    @Test
    void exceptionAfterwards_rollsBack_evenIfItIsListed() throws Exception {
        IOException listed = new IOException();
        assertThatThrownBy(() -> receiver.replaying(event, () -> {
                    bookAndGiveUp();
                    throw listed;
                }))
                .isSameAs(listed);

        assertRedeliveryBooksOnce(() -> receiver.replaying(event, this::book));
    }

    @Test
    void stage_inItsOwnTransaction_rollsBack_andTheResultPasses() throws Exception {
        assertThat(resultOf(receiver.staged(event, () -> CompletableFuture.completedFuture(bookAndGiveUp()))))
                .isEqualTo("failure");

        assertRedeliveryBooksOnce(
                () -> resultOf(receiver.staged(event, () -> CompletableFuture.completedFuture(book()))));
    }

    @Test
    void stage_inACallersTransaction_fails() throws Exception {
        CompletionStage<String> stage =
                inTransaction(() -> receiver.staged(event, () -> CompletableFuture.completedFuture(bookAndGiveUp())));

        assertThatThrownBy(() -> resultOf(stage)).hasCauseInstanceOf(TransactionLostException.class);
        assertThat(on.rows(event)).isZero();
    }

    @Test
    void stage_isMarkedLater_throughACapturedContext() throws Exception {
        AtomicReference<IdempotencyContext> captured = new AtomicReference<>();
        CompletableFuture<String> work = new CompletableFuture<>();
        CompletionStage<String> stage = receiver.staged(event, () -> {
            captured.set(context().capture());
            return work;
        });

        captured.get().markNotDone();
        work.complete("failure");

        assertThat(resultOf(stage)).isEqualTo("failure");
        assertRedeliveryBooksOnce(
                () -> resultOf(receiver.staged(event, () -> CompletableFuture.completedFuture(book()))));
    }

    @Test
    void stage_thatIsMarkedAfterItsCallersCommit_reportsNoRollback() throws Exception {
        AtomicReference<IdempotencyContext> captured = new AtomicReference<>();
        CompletableFuture<String> work = new CompletableFuture<>();
        CompletionStage<String> stage = inTransaction(() -> receiver.staged(event, () -> {
            captured.set(context().capture());
            return work;
        }));

        captured.get().markNotDone();
        work.complete("failure");

        assertThat(resultOf(stage)).isEqualTo("failure");
    }

    @Test
    void afterTheMethodHasEnded_isAnError() throws Exception {
        AtomicReference<IdempotencyContext> captured = new AtomicReference<>();
        receiver.required(event, () -> {
            captured.set(context().capture());
            return book();
        });

        assertThatIllegalStateException()
                .isThrownBy(captured.get()::markNotDone)
                .withMessageContaining("too late");
        assertThatIllegalStateException().isThrownBy(context()::markNotDone);
    }
}
