// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.StoreUnavailableException;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.FaultProxy;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.TestDatabase;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** An outage of the database takes two lines in the log, however many calls and scans fail. */
@Tag("slow")
class DatabaseOutageLogTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The words depend on whether the first error, which may be the pool's own, has an SQLState. */
    private static final Pattern END_OF_OUTAGE = Pattern.compile("(responds|succeed) again");

    private volatile boolean isDown;

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void outage_logsItsCauseOnce_andItsEnd(TestDatabase database) {
        String url = database.newUrl();
        try (FaultProxy proxy = FaultProxy.before(url, BreakableLink::new);
                Application application = Application.start(
                        database,
                        JtaServer.pool(proxy.url(url), 4),
                        Map.of("idempotent.datasource", "default", "idempotent.reconcile.interval", "1s"));
                LogBook log = LogBook.open()) {
            IdempotentOperation<String> book = application
                    .bean(Idempotency.class)
                    .operation("book", String.class)
                    .build();
            ThrowingCallable call = () -> book.key(UUID.randomUUID().toString()).call(() -> "booked");
            assertThat(catchThrowable(call)).isNull();

            isDown = true;
            // The scans report the outage even without a call.
            Eventually.holds(TIMEOUT, () -> log.warnings().toString().contains("IDEMPOTENT-385"));
            for (int i = 0; i < 5; i++) {
                assertThatThrownBy(call).isInstanceOf(StoreUnavailableException.class);
                Eventually.pause(Duration.ofMillis(500));
            }
            assertThat(log.said()).noneMatch(END_OF_OUTAGE.asPredicate());
            isDown = false;
            Eventually.holds(TIMEOUT, () -> catchThrowable(call) == null);

            assertThat(log.warnings())
                    .doesNotHaveDuplicates()
                    .filteredOn(line -> line.startsWith("IDEMPOTENT-385"))
                    .singleElement()
                    .asString()
                    .containsAnyOf("SQLState 08", "unable to connect");
            assertThat(log.messages()).as("warnings with their stack traces").isEqualTo(log.warnings());
            assertThat(log.said()).filteredOn(END_OF_OUTAGE.asPredicate()).hasSize(1);
        }
    }

    private final class BreakableLink implements FaultProxy.Link {
        @Override
        public byte[] request(InputStream client) throws IOException {
            byte[] request = FaultProxy.chunk(client);
            if (isDown) {
                throw new FaultProxy.Reset();
            }
            return request;
        }
    }
}
