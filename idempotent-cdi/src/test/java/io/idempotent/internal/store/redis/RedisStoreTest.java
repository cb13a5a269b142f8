// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.RedisProcess;
import io.idempotent.testkit.InspectionContract;
import io.idempotent.testkit.SecondFingerprintContract;
import io.idempotent.testkit.StoreFixture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RedisStoreTest extends RedisStoreContract implements StoreFixture {
    private static final RedisProcess REDIS = RedisProcess.started();
    private static final RedisBackend CLIENT = Samples.backend(REDIS.address());

    /** The timeout is generous, because these tests check the replies of Redis and not their speed. */
    private static final Duration AS_LONG_AS_IT_TAKES = Duration.ofMinutes(1);

    RedisStoreTest() {
        super(REDIS, new RedisStore(CLIENT.client(), PREFIX, AS_LONG_AS_IT_TAKES));
    }

    @Nested
    class Inspection extends InspectionContract {
        Inspection() {
            super(RedisStoreTest.this);
        }
    }

    @Nested
    class SecondFingerprint extends SecondFingerprintContract {
        SecondFingerprint() {
            super(RedisStoreTest.this);
        }
    }

    @AfterAll
    static void stop() {
        CLIENT.close();
        REDIS.close();
    }

    private static long ttl(Digest digest) {
        return Long.parseLong(REDIS.command("PTTL", name(digest)).get(0));
    }

    private static void put(Digest digest, String record) {
        REDIS.command("SET", name(digest), record, "PX", "60000");
    }

    private static List<String> get(Digest digest) {
        return REDIS.command("GET", name(digest));
    }

    @Test
    void aLeaseEndsByItself() {
        Digest digest = anyDigest();
        acquired(new Reservation(
                digest,
                fingerprint(1),
                Owner.fresh(),
                Duration.ofMillis(1),
                RETENTION,
                reservation(digest).origin()));

        Eventually.holds(
                Duration.ofSeconds(10), () -> store().acquire(reservation(digest)) instanceof Acquisition.Acquired);
    }

    @Test
    void everyTransition_leavesATtl() {
        Hold hold = acquired(anyDigest());
        assertThat(ttl(hold.digest())).isBetween(1L, LEASE.toMillis());

        store().renew(List.of(new Renewal(hold, LEASE.multipliedBy(2))));
        assertThat(ttl(hold.digest())).isBetween(LEASE.toMillis() + 1, 2 * LEASE.toMillis());

        store().complete(hold, keep("done"));
        assertThat(ttl(hold.digest())).isBetween(2 * LEASE.toMillis() + 1, RETENTION.toMillis());

        Hold late = acquired(anyDigest());
        end(late.digest());
        store().complete(late, keep("late"));
        assertThat(ttl(late.digest())).isBetween(1L, RETENTION.toMillis());
    }

    @Test
    void durationsThatRedisWouldReject_areBroughtIntoRange() {
        Hold hold = acquired(anyDigest());
        Duration forever = Duration.ofSeconds(Long.MAX_VALUE);

        assertThat(store().renew(List.of(new Renewal(hold, forever)))).containsExactly(Renewal.Answer.CONFIRMED);
        assertThat(store().complete(hold, Completion.keep(outcome("done"), forever, Optional.empty())))
                .isEqualTo(Transition.APPLIED);
        assertThat(ttl(hold.digest())).isPositive();
        Hold brief = acquired(anyDigest());
        assertThat(store().renew(List.of(new Renewal(brief, Duration.ofNanos(1)))))
                .containsExactly(Renewal.Answer.CONFIRMED);
    }

    /** A stored format is a promise: whoever changes these bytes must raise the version and read both. */
    @Test
    void record_hasTheseBytes() {
        HexFormat hex = HexFormat.of();
        Fingerprint fingerprint = new Fingerprint(Bytes.of(hex.parseHex("000102030405060708090a0b0c0d0e0f")));
        Owner owner = new Owner(UUID.fromString("10111213-1415-1617-1819-1a1b1c1d1e1f"));
        Hold hold = acquired(reservation(anyDigest(), fingerprint, owner));
        String fixed = "000102030405060708090a0b0c0d0e0f";

        assertThat(hex.formatHex(bytes(get(hold.digest()))))
                .isEqualTo("0101" + fixed + "101112131415161718191a1b1c1d1e1f");
        store().complete(hold, keep("done"));
        assertThat(hex.formatHex(bytes(get(hold.digest())))).isEqualTo("0202" + fixed + "10111213" + "646f6e65");
    }

    private static byte[] bytes(List<String> answer) {
        return answer.get(0).getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void names_arePrefixAndDigest() {
        acquired(anyDigest());

        assertThat(REDIS.command("KEYS", "*"))
                .isNotEmpty()
                .allMatch(name -> name.matches("idempotent:[A-Za-z0-9_-]{32}"));
    }

    /**
     * The names of Redis keys are a stored format, too. A name combines the digest and the database's identity by XOR.
     */
    @Test
    void names_followDigestAndDatabase() {
        Digest one = new Digest(Bytes.of(HexFormat.of().parseHex("00".repeat(32))));
        Digest other = new Digest(Bytes.of(HexFormat.of().parseHex("000000" + "ff".repeat(29))));
        Scripts scripts = Scripts.load(PREFIX);

        assertThat(scripts.name(one)).isEqualTo(PREFIX + "A".repeat(32));
        assertThat(scripts.name(other)).isEqualTo(PREFIX + "AAAA" + "_".repeat(28));
        assertThat(scripts.ofDatabase(other).name(other)).isEqualTo(scripts.name(one));
    }

    @Test
    void anotherPrefix_sharesNoRecords() {
        Hold hold = acquired(anyDigest());
        RedisStore other = new RedisStore(CLIENT.client(), "restored:", AS_LONG_AS_IT_TAKES);

        assertThat(other.acquire(reservation(hold.digest()))).isInstanceOf(Acquisition.Acquired.class);
        REDIS.command("DEL", "restored:" + name(hold.digest()).substring(PREFIX.length()));
    }

    @Test
    void unknownVersion_isNeverOverwrittenAndNeverDeleted() {
        for (String foreign : List.of(
                "\u0002\u0001" + "x".repeat(32),
                "\u0002\u0002" + "x".repeat(19),
                "\u0001\u0003" + "x".repeat(32),
                "\u0003\u0002" + "x".repeat(32),
                "\u0001",
                "")) {
            Hold hold = new Hold(anyDigest(), fingerprint(1), Owner.fresh(), OptionalLong.empty());
            put(hold.digest(), foreign);

            assertThat(store().acquire(reservation(hold.digest()))).matches(Acquisition::isUnavailable);
            assertThat(store().complete(hold, keep("done"))).isEqualTo(Transition.NOT_OWNER);
            assertThat(store().complete(hold, Completion.FREE)).isEqualTo(Transition.NOT_OWNER);
            assertThat(store().release(hold)).isEqualTo(Transition.NOT_OWNER);
            assertThat(store().renew(List.of(renewal(hold)))).containsExactly(Renewal.Answer.LOST);
            assertThat(get(hold.digest())).containsExactly(foreign);
        }
    }

    /** A completed record retains only the first bytes of its owner, which must suffice to tell two owners apart. */
    @Test
    void completionOfAnotherOwner_isNotTakenForOnesOwn() {
        Hold former = acquired(anyDigest());
        end(former.digest());
        Hold present = acquired(former.digest());
        store().complete(present, keep("done"));

        assertThat(store().complete(former, keep("done"))).isEqualTo(Transition.NOT_OWNER);
        assertThat(store().release(former)).isEqualTo(Transition.NOT_OWNER);
        assertThat(store().complete(former, Completion.FREE)).isEqualTo(Transition.NOT_OWNER);
        assertThat(store().complete(present, keep("done"))).isEqualTo(Transition.APPLIED);
    }

    @Test
    void evict_removesAnyOwnersSuccess_andNothingElse() {
        RedisStore cache = (RedisStore) store();
        Hold hold = acquired(anyDigest());

        assertThat(cache.evict(stranger(hold))).isEqualTo(Transition.APPLIED);
        assertThat(store().acquire(reservation(hold.digest()))).isInstanceOf(Acquisition.InProgress.class);

        store().complete(hold, keep("done"));
        assertThat(cache.evict(stranger(hold))).isEqualTo(Transition.APPLIED);
        assertThat(get(hold.digest())).isEmpty();
        assertThat(cache.evict(stranger(hold))).isEqualTo(Transition.APPLIED);
    }

    @Test
    void recordWithoutTtl_isNotTrusted() {
        Hold hold = acquired(anyDigest());
        store().complete(hold, keep("done"));
        REDIS.command("PERSIST", name(hold.digest()));

        assertThat(store().acquire(reservation(hold.digest()))).matches(Acquisition::isUnavailable);
        end(hold.digest());
    }

    @Test
    void anotherTypeOfValue_isUnavailable() {
        Hold hold = new Hold(anyDigest(), fingerprint(1), Owner.fresh(), OptionalLong.empty());
        Hold other = acquired(anyDigest());
        REDIS.command("HSET", name(hold.digest()), "field", "value");

        assertThat(store().acquire(reservation(hold.digest()))).matches(Acquisition::isUnavailable);
        assertThat(store().complete(hold, keep("done"))).matches(Transition::isUnavailable);
        assertThat(store().release(hold)).matches(Transition::isUnavailable);
        assertThat(store().renew(List.of(renewal(hold), renewal(other), renewal(stranger(other)))))
                .containsExactly(Renewal.Answer.UNKNOWN, Renewal.Answer.CONFIRMED, Renewal.Answer.LOST);
        end(hold.digest());
    }

    /** Counts round trips: each reservation sends one PTTL, and each completion runs one script. */
    private static long trips() {
        return REDIS.calls("pttl") + REDIS.scriptCalls();
    }

    @Test
    void firstCall_costsTwoTripsAndADuplicateOne() {
        Eventually.holds(Duration.ofSeconds(30), () -> {
            long scripts = REDIS.scriptCalls();
            acquired(anyDigest());
            return REDIS.scriptCalls() == scripts;
        });
        long before = trips();

        Hold hold = acquired(anyDigest());
        store().complete(hold, keep("done"));
        assertThat(trips() - before).isEqualTo(2);

        assertSucceeded(store().acquire(reservation(hold.digest())), "done");
        assertThat(trips() - before).isEqualTo(3);
    }

    @Test
    void batchOfRenewals_isOneTripPerTwoHundredRecords() {
        List<Hold> holds =
                Stream.generate(() -> acquired(anyDigest())).limit(250).toList();
        List<Renewal> renewals = holds.stream().map(RedisStoreTest::renewal).toList();
        store().renew(renewals);
        long before = REDIS.scriptCalls();

        assertThat(store().renew(renewals)).hasSize(250).containsOnly(Renewal.Answer.CONFIRMED);
        assertThat(REDIS.scriptCalls() - before).isEqualTo(2);
    }
}
