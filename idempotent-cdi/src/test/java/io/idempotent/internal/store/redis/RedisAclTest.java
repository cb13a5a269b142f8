// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Transition;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** The ACL of the manual is enough, and the probe names a command that is missing from it. */
class RedisAclTest {
    private static final RedisProcess REDIS = RedisProcess.started();

    @AfterAll
    static void stop() {
        REDIS.close();
    }

    /** A client whose user has the ACL of the manual, and then these rules. */
    private static RedisBackend client(String... rules) throws IOException {
        String documented = Files.readAllLines(Path.of("../docs/operations/redis.md")).stream()
                .filter(line -> line.startsWith("ACL SETUSER idempotent "))
                .findFirst()
                .orElseThrow();
        List<String> command = new ArrayList<>(List.of(documented.split(" ")));
        command.addAll(List.of(rules));
        REDIS.command("ACL", "DELUSER", "idempotent");
        assertThat(REDIS.command(command.toArray(String[]::new))).containsExactly("OK");
        return Samples.backend("redis://idempotent:PASSWORD@127.0.0.1:" + REDIS.port() + "/1");
    }

    @Test
    void documentedAcl_allowsEveryStep() throws IOException {
        REDIS.command("ACL", "LOG", "RESET");
        try (LogBook log = LogBook.open();
                RedisBackend backend = client()) {
            backend.probe().ask();
            RedisStore store = backend.store();
            REDIS.repeatUntilScriptless(Samples.PATIENCE, () -> store.acquire(Samples.reservation(Samples.hold())));
            Hold hold = Samples.hold();

            assertThat(store.acquire(Samples.reservation(hold))).isInstanceOf(Acquisition.Acquired.class);
            assertThat(store.renew(List.of(Samples.renewal(hold)))).containsExactly(Renewal.Answer.CONFIRMED);
            assertThat(List.of(
                            store.complete(hold, Samples.KEEP),
                            store.amendApart(hold, Bytes.empty()),
                            store.evict(hold),
                            store.release(hold)))
                    .containsOnly(Transition.APPLIED);
            assertThat(log.warnings()).isEmpty();
            // Redisson is denied one key of its own and works without it, so only denied commands count.
            assertThat(REDIS.command("ACL", "LOG")).as("reasons for denials").doesNotContain("command");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET", "GET", "PTTL", "PEXPIRE", "DEL"})
    @Tag("slow")
    void missingCommand_failsTheProbe_whichNamesIt(String command) throws IOException {
        try (RedisBackend backend = client("-" + command)) {
            assertThatIllegalStateException()
                    .isThrownBy(backend.probe()::ask)
                    .withMessageContaining(
                            "may not run " + command + "; grant the ACL of docs/operations/redis.md#redis-acl");
        }
    }

    @Test
    void evictionPolicyThatCannotBeRead_isAWarning() throws IOException {
        try (LogBook log = LogBook.open();
                RedisBackend backend = client("-@dangerous")) {
            backend.probe().ask();

            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .contains("maxmemory-policy", "could not be read")
                    .containsPattern("INFO failed with: .*(ERR|NOPERM) .*user");
        }
    }
}
