// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.testkit;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotency;
import io.idempotent.Idempotent;
import io.idempotent.IdempotentOperation;
import io.idempotent.spi.TenantResolver;
import io.idempotent.testing.Application;
import io.idempotent.testkit.DeployedOperations;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The test kit's comparison of an application's operations with a checked-in file. */
public class DeployedOperationsTest {
    private static final Map<String, String> IN_MEMORY = Map.of("idempotent.store", "memory");

    private static final String CHECKED_IN = """
            operation book
              store: default
              key: 'bank-', #{id} number
              payload: #{payment} {order: text, amount: number, lines: [[{at: instant, kind: enum(CARD|CASH)}]]}
              result: {number: String, parts: map(String -> (recursive)), sum: BigDecimal}
              replays: java.lang.IllegalArgumentException
            """;

    public enum Kind {
        CASH,
        CARD
    }

    public record Line(Instant at, Kind kind) {}

    public record Payment(String order, BigDecimal amount, List<List<Line>> lines) {}

    public record Bill(String number, @JsonbProperty("sum") BigDecimal total, Map<String, Bill> parts) {}

    public record RenamedPayment(String order, long amount, List<Line[]> lines) {}

    public record RenamedBill(BigDecimal sum, Map<String, RenamedBill> parts, String number) {}

    public record BookingId(long value) {}

    @ApplicationScoped
    static class First {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(
                name = "book",
                key = "bank-#{id}",
                payload = "#{payment}",
                replayOn = IllegalArgumentException.class)
        Bill book(int id, Payment payment) {
            throw new AssertionError("not called");
        }
    }

    @ApplicationScoped
    static class Refactored {
        @Idempotent(
                name = "book",
                key = "bank-#{id}",
                payload = "#{payment}",
                replayOn = IllegalArgumentException.class)
        RenamedBill post(RenamedPayment payment, BookingId id) {
            throw new AssertionError("not called");
        }
    }

    @ApplicationScoped
    static class Changed {
        @Idempotent(name = "book", key = "bank-#{text(id)}", payload = "#{payment}")
        String book(UUID id, Line payment) {
            throw new AssertionError("not called");
        }
    }

    @ApplicationScoped
    static class Renamed {
        @Idempotent(name = "booking", key = "#{id}")
        void book(String id) {}
    }

    @ApplicationScoped
    static class Tenants implements TenantResolver {
        @Override
        public Optional<String> tenant() {
            return Optional.of("north");
        }
    }

    private Path file;
    private Path proposal;

    @BeforeEach
    void checkIn(@TempDir Path folder) throws IOException {
        file = Files.writeString(folder.resolve("operations.txt"), CHECKED_IN.replace("\n", "\r\n"));
        proposal = folder.resolve("operations.txt.new");
    }

    private void compare(Map<String, String> settings, Class<?>... beans) {
        Application application = Application.start(settings, beans);
        try {
            DeployedOperations.assertUnchanged(file);
        } finally {
            application.close();
        }
    }

    @Test
    void missingFile_fails_untilTheProposalIsAccepted() throws IOException {
        Files.delete(file);

        assertThatThrownBy(() -> compare(IN_MEMORY, First.class))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(proposal.toString());
        assertThat(file).doesNotExist();
        assertThat(proposal).content().endsWith(CHECKED_IN);
        Files.copy(proposal, file);
        compare(IN_MEMORY, First.class);
        assertThat(proposal).doesNotExist();
    }

    @Test
    void refactoringThatNoRecordDependsOn_passes() {
        compare(IN_MEMORY, Refactored.class);
        assertThat(proposal).doesNotExist();
    }

    @Test
    void changedShapes_areListed() {
        assertThatThrownBy(() -> compare(IN_MEMORY, Changed.class))
                .hasMessageContainingAll(
                        "operation book has changed",
                        "- key: 'bank-', #{id} number",
                        "+ key: 'bank-', #{text(id)} UUID as text",
                        "+ payload: #{payment} {at: instant",
                        "+ result: String",
                        "- replays: java.lang.IllegalArgumentException")
                .hasMessageNotContaining("store:");
    }

    @Test
    void renamedOperation_failsWithTheLineToPaste() {
        assertThatThrownBy(() -> compare(IN_MEMORY, Renamed.class))
                .hasMessageContainingAll("name = \"book\"", "operation booking is new");
    }

    @Test
    void otherStoreAndTenants_areChanges() {
        assertThatThrownBy(() -> compare(Map.of("idempotent.datasource", "default"), First.class, Tenants.class))
                .hasMessageContainingAll("+ store: database", "+ key: tenant, 'bank-'");
    }

    @Test
    void programmaticOperation_countsOnlyIfItIsPassed() {
        try (Application application = Application.start(IN_MEMORY, First.class)) {
            IdempotentOperation<String> imports = application
                    .bean(Idempotency.class)
                    .operation("import", String.class)
                    .build();

            DeployedOperations.assertUnchanged(file);
            assertThatThrownBy(() -> DeployedOperations.assertUnchanged(file, imports))
                    .hasMessageContaining("operation import is new");
            assertThat(proposal).content().contains("operation import\n  store: default\n", "result: String");
        }
    }
}
