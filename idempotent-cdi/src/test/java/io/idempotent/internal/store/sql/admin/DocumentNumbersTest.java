// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;

import io.agroal.api.AgroalDataSource;
import io.idempotent.DocumentNumbers;
import io.idempotent.IdempotencyException;
import io.idempotent.Refusal;
import io.idempotent.internal.store.sql.AbstractSqlTest;
import io.idempotent.internal.store.sql.Backoff;
import io.idempotent.internal.store.sql.SqlDatabase;
import io.idempotent.internal.store.sql.SqlFixture;
import io.idempotent.testing.ConcurrentCalls;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

@Tag("slow")
@OnDatabases
class DocumentNumbersTest extends AbstractSqlTest {
    private static final int THREADS = 16;
    private static final Duration BOUND = Duration.ofMinutes(10);

    private final AtomicReference<Optional<String>> tenant = new AtomicReference<>(Optional.empty());

    private DocumentNumbers numbers(int block) {
        return numbers(server().dataSource(), block);
    }

    private DocumentNumbers numbers(DataSource source, int block) {
        return new SqlDocumentNumbers(
                new SqlDatabase(
                        source,
                        server().newTransaction(),
                        server().registry(),
                        fixture.dialect(),
                        SqlFixture.LONG_TIMEOUTS,
                        Backoff::pause),
                tenant::get,
                block);
    }

    private static String anySeries() {
        return UUID.randomUUID().toString();
    }

    @Test
    void numbers_beginAtOneAndGrow() {
        DocumentNumbers numbers = numbers(1);
        String series = anySeries();

        assertThat(List.of(numbers.next(series), numbers.next(series), numbers.next(series)))
                .containsExactly(1L, 2L, 3L);
    }

    @Test
    void aBlock_isGivenInOrder_andTheNextNodeBeginsAfterIt() {
        DocumentNumbers numbers = numbers(3);
        String series = anySeries();

        assertThat(List.of(numbers.next(series), numbers.next(series))).containsExactly(1L, 2L);
        assertThat(numbers(3).next(series)).isEqualTo(4);
        assertThat(List.of(numbers.next(series), numbers.next(series))).containsExactly(3L, 7L);
    }

    @Test
    void tenantsAndNames_areSeparateSeries_underAnyCollation() {
        DocumentNumbers numbers = numbers(1);
        String series = anySeries() + "a";
        for (String name : List.of(series, series.toUpperCase(java.util.Locale.ROOT), series + " ")) {
            assertThat(numbers.next(name)).isOne();
        }
        for (String name : List.of("t", "T", "-")) {
            tenant.set(Optional.of(name));
            assertThat(numbers.next(series)).isOne();
        }
        tenant.set(Optional.empty());
        assertThat(numbers.next(series)).isEqualTo(2);
    }

    @Test
    void aNumber_isSpent_alsoWhenTheCallerRollsBack() throws Exception {
        DocumentNumbers numbers = numbers(1);
        String series = anySeries();

        server().inTransactionThatRollsBack(
                        () -> assertThat(numbers.next(series)).isOne());

        assertThat(numbers.next(series)).isEqualTo(2);
    }

    @Test
    void invalidSeriesName_isRejected() {
        for (String name : List.of("", " ", "x".repeat(101))) {
            assertThatIllegalArgumentException().isThrownBy(() -> numbers(1).next(name));
        }
        assertThat(numbers(1).next("\u00e4".repeat(100))).isOne();
    }

    @Test
    void unusedSeries_areEvicted_andTheirBlocksDiscarded() {
        DocumentNumbers numbers = remembering(2, 10);
        String forgotten = anySeries();
        String remembered = anySeries();
        numbers.next(forgotten);
        numbers.next(anySeries());
        numbers.next(remembered);

        assertThat(numbers.next(remembered)).isEqualTo(2);
        assertThat(numbers.next(forgotten)).isEqualTo(11);
    }

    @Test
    void seriesThatForceEachOtherOut_neverGetANumberTwice() throws Exception {
        DocumentNumbers numbers = remembering(1, 5);
        List<String> series = List.of(anySeries(), anySeries(), anySeries());
        Set<String> drawn = ConcurrentHashMap.newKeySet();

        ConcurrentCalls.once(8, BOUND, thread -> {
            for (int i = 0; i < 90; i++) {
                String one = series.get(i % 3);
                assertThat(drawn.add(one + numbers.next(one))).isTrue();
            }
        });

        assertThat(drawn).hasSize(8 * 90);
    }

    /** This happens on the first day of a month, when all users begin the new month's series at once. */
    @Test
    void newSeriesThatManyBeginAtOnce_hasANumberForEach_andNoDeadlock() throws Exception {
        AtomicInteger repeated = new AtomicInteger();
        SqlDatabase database = fixture.database(SqlFixture.LONG_TIMEOUTS, tries -> repeated.incrementAndGet());
        DocumentNumbers numbers = new SqlDocumentNumbers(database, tenant::get, 1, 1);
        Set<Long> drawn = ConcurrentHashMap.newKeySet();
        int series = 30;

        for (int i = 0; i < series; i++) {
            String one = anySeries();
            drawn.clear();
            ConcurrentCalls.once(8, BOUND, thread -> drawn.add(numbers.next(one)));
            assertThat(drawn).containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
        }
        assertThat(repeated).as("deadlocks").hasValue(0);
    }

    private DocumentNumbers remembering(int most, int block) {
        return new SqlDocumentNumbers(fixture.database(SqlFixture.LONG_TIMEOUTS), tenant::get, block, most);
    }

    @Test
    void withoutItsTable_noNumberIsGiven() {
        SqlDatabase broken =
                fixture.wording(AdminStatement.ADVANCE_SERIES, "UPDATE nowhere SET a = :count WHERE b = :digest");

        assertThatExceptionOfType(IdempotencyException.class)
                .isThrownBy(() -> new SqlDocumentNumbers(broken, Optional::empty, 1).next("series"))
                .matches(refused -> refused.refusal() == Refusal.UNAVAILABLE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void twoNodes_neverGiveANumberTwice(int block) throws Exception {
        draw(2_000, block);
    }

    @Test
    @Tag("nightly")
    void twoNodes_underLongLoad_neverGiveANumberTwice() throws Exception {
        draw(Soak.length(4_000, 100_000), 1);
    }

    private void draw(int count, int block) throws Exception {
        String series = anySeries();
        Set<Long> drawn = ConcurrentHashMap.newKeySet();
        try (AgroalDataSource second = JtaServer.pool(server().url(), 20)) {
            List<DocumentNumbers> nodes = List.of(numbers(block), numbers(second, block));
            ConcurrentCalls.once(THREADS, BOUND, thread -> {
                for (int i = 0; i < count / THREADS; i++) {
                    assertThat(drawn.add(allocateBlock(nodes.get(thread % 2), series, i % 4 == 0)))
                            .isTrue();
                }
            });
        }
        assertThat(drawn).hasSize(count / THREADS * THREADS);
        assertWithinTheRow(series, drawn);
    }

    private long allocateBlock(DocumentNumbers node, String series, boolean rollsBack) throws Exception {
        if (!rollsBack) {
            return node.next(series);
        }
        AtomicReference<Long> number = new AtomicReference<>();
        server().inTransactionThatRollsBack(() -> number.set(node.next(series)));
        return number.get();
    }

    /** Asserts that no drawn number exceeds the last number that the row of the series has allocated. */
    private void assertWithinTheRow(String series, Set<Long> drawn) {
        long last = server().number("SELECT last_number FROM idempotency_series WHERE series = ?", series);
        assertThat(drawn).allMatch(number -> number >= 1 && number <= last);
    }
}
