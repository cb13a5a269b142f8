// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.async;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;

import jakarta.ejb.Asynchronous;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.internal.check.BeanClassCheck;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.internal.value.result.JsonbResultCodec;
import io.reactivex.rxjava3.core.Single;
import kotlin.coroutines.Continuation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the detection of methods that may return to their caller before they have run. */
class AsynchronousMethodsTest {
    static class Stage {
        @Transactional
        @Idempotent(key = "constant")
        CompletionStage<String> withoutRecovery() {
            return CompletableFuture.completedFuture("");
        }

        @Idempotent(key = "constant", recovery = Recovery.RETRY)
        CompletableFuture<String> withRecovery() {
            return CompletableFuture.completedFuture("");
        }

        @Idempotent(key = "constant", recovery = Recovery.RETRY)
        CompletionStage<?> ofAnything() {
            return CompletableFuture.completedFuture("");
        }
    }

    static class Other {
        @Idempotent(key = "constant", recovery = Recovery.RETRY)
        Future<String> future() {
            return CompletableFuture.completedFuture("");
        }

        @Idempotent(key = "constant", recovery = Recovery.RETRY)
        List<CompletionStage<String>> stages() {
            return List.of();
        }

        @Idempotent(key = "constant", recovery = Recovery.RETRY)
        Flow.Publisher<String> publisher() {
            return subscriber -> {};
        }

        @Idempotent(key = "constant", recovery = Recovery.RETRY)
        Single<String> single() {
            return Single.just("later");
        }

        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        Object suspending(Continuation<String> continuation) {
            return continuation;
        }

        @Asynchronous
        @Idempotent(key = "constant", recovery = Recovery.RETRY)
        void later() {}

        @org.eclipse.microprofile.faulttolerance.Asynchronous
        @Idempotent(key = "constant", recovery = Recovery.RETRY)
        void laterStill() {}
    }

    @Test
    void stage_mustNameItsRecovery_alsoInATransaction_andAConcreteValue() {
        assertThat(problems(Stage.class))
                .hasSize(2)
                .anyMatch(
                        problem -> problem.startsWith("IDEMPOTENT-114 " + Stage.class.getName() + "#withoutRecovery()")
                                && problem.contains("CompletionStage"))
                .anyMatch(problem -> problem.startsWith("IDEMPOTENT-111 " + Stage.class.getName() + "#ofAnything()"));
    }

    @Test
    void everythingElseThatComesLater_isRejected() {
        assertThat(problems(Other.class))
                .anyMatch(problem -> problem.startsWith("IDEMPOTENT-111 " + Other.class.getName() + "#single()"))
                .anyMatch(problem -> problem.startsWith("IDEMPOTENT-118 " + Other.class.getName()
                        + "#suspending(Continuation): the method returns before it has run (suspend)"))
                .anyMatch(problem -> problem.startsWith("IDEMPOTENT-111 " + Other.class.getName() + "#future()"))
                .anyMatch(problem -> problem.startsWith("IDEMPOTENT-111 " + Other.class.getName() + "#stages()"))
                .anyMatch(problem -> problem.startsWith("IDEMPOTENT-111 " + Other.class.getName() + "#publisher()"))
                .contains(
                        "IDEMPOTENT-118 " + Other.class.getName() + "#later(): the method returns before it has run"
                                + " (@jakarta.ejb.Asynchronous), so its caller never learns that it was rejected or"
                                + " has failed; remove the annotation, and let an asynchronous method of another"
                                + " bean call this one and handle its exceptions",
                        "IDEMPOTENT-118 " + Other.class.getName()
                                + "#laterStill(): the method returns before it has run"
                                + " (@org.eclipse.microprofile.faulttolerance.Asynchronous), so its caller never"
                                + " learns that it was rejected or has failed; return a CompletionStage, or a"
                                + " CompletionStage<Void> if there is no result: return"
                                + " CompletableFuture.completedFuture(null). A durable operation then needs"
                                + " 'recovery'");
    }

    private static List<String> problems(Class<?> bean) {
        Map<String, String> config = Map.of("idempotent.datasource", "default");
        Settings settings = SettingsReader.read(name -> Optional.ofNullable(config.get(name)));
        return new BeanClassCheck(
                        new DeploymentContext(settings, false, Optional.of(new JsonbResultCodec()), false, none -> 0))
                .problems(bean.getName()).stream().map(Problem::toString).toList();
    }
}
