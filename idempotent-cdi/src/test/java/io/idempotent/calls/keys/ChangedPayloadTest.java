// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.keys;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;
import io.idempotent.calls.StoreKind;
import io.idempotent.testing.OtherThread;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A retry whose payload has the shape of the application's next release, on every store. */
@ParameterizedClass
@EnumSource(StoreKind.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ChangedPayloadTest {
    record Line(String article, int count) {}

    record Order(String number, List<?> lines) {}

    record NextLine(int count, String article, String note) {}

    record NextOrder(String coupon, List<?> lines, String number) {}

    private static final Order OLD = new Order("O-1", List.of(new Line("tea", 2)));
    private static final NextOrder NEXT = new NextOrder(null, List.of(new NextLine(2, "tea", null)), "O-1");
    private static final NextOrder DIFFERENT = new NextOrder(null, List.of(new NextLine(2, "tea", "gift")), "O-1");

    @ApplicationScoped
    static class Shop {
        private final AtomicInteger runs = new AtomicInteger();

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "order", key = "#{id}", payload = "#{order}")
        int order(String id, Object order, Runnable meanwhile) {
            meanwhile.run();
            return runs.incrementAndGet();
        }
    }

    @Parameter
    StoreKind store;

    private StoreKind.Deployed deployed;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void deploy() {
        // The classes stand for two releases, which one application takes for payloads that look alike.
        deployed = store.deploy(Map.of("idempotent.suppress-checks", "*:320"), Shop.class);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void undeploy() {
        deployed.close();
    }

    private int order(String id, Object order) {
        return deployed.bean(Shop.class).order(id, order, () -> {});
    }

    private static String id() {
        return UUID.randomUUID().toString();
    }

    @Test
    void reorderedAndExtendedPayload_isReplayedInBothDirections() {
        String first = id();
        String second = id();
        int one = order(first, OLD);
        int other = order(second, NEXT);

        assertThat(List.of(order(first, NEXT), order(first, OLD), order(first, NEXT)))
                .containsOnly(one);
        assertThat(order(second, OLD)).isEqualTo(other);
    }

    @Test
    void differentPayload_isRejectedEveryTime() {
        String id = id();
        int result = order(id, OLD);

        assertThatThrownBy(() -> order(id, DIFFERENT)).isInstanceOf(KeyReusedException.class);
        assertThatThrownBy(() -> order(id, DIFFERENT)).isInstanceOf(KeyReusedException.class);
        assertThat(order(id, NEXT)).isEqualTo(result);
    }

    @Test
    void payloadOfAFailedCall_doesNotMatchTheNextOwnersRecord() {
        String id = id();
        assertThatThrownBy(() -> deployed.bean(Shop.class).order(id, OLD, () -> {
                    throw new IllegalStateException("declined");
                }))
                .hasMessage("declined");
        int result = order(id, new Order("O-2", List.of()));

        assertThatThrownBy(() -> order(id, NEXT)).isInstanceOf(KeyReusedException.class);
        assertThat(order(id, new NextOrder(null, List.of(), "O-2"))).isEqualTo(result);
    }

    @Test
    void retryWhileTheFirstCallRuns_isInProgress() throws Exception {
        String id = id();
        try (OtherThread other = new OtherThread()) {
            deployed.bean(Shop.class).order(id, OLD, () -> {
                Future<Integer> retry = other.begins(() -> order(id, NEXT));
                assertThatThrownBy(retry::get).hasCauseInstanceOf(OperationInProgressException.class);
            });
        }
    }

    @Test
    void payloadThatIsAddedOrRemoved_matches_andValuesCountByPosition() throws Exception {
        IdempotentOperation<String> operation = deployed.bean(Idempotency.class)
                .operation("programmatic", String.class)
                .build();
        String without = id();
        String with = id();
        operation.key(without).call(() -> "first");
        operation.key(with).payload("a").call(() -> "first");

        assertThat(operation.key(without).payload(OLD).call(() -> "again")).isEqualTo("first");
        assertThat(operation.key(without).payload(DIFFERENT).call(() -> "again"))
                .isEqualTo("first");
        assertThat(operation.key(with).call(() -> "again")).isEqualTo("first");
        assertThat(operation.key(with).payload("a", null).call(() -> "again")).isEqualTo("first");
        assertThatThrownBy(() -> operation.key(with).payload(null, "a").call(() -> "again"))
                .isInstanceOf(KeyReusedException.class);
    }
}
