// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.outcome;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.internal.support.settings.Configuration;
import io.idempotent.internal.support.settings.EncryptionKeys;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.testing.LogBook;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** An outcome can be decrypted only if it is unchanged, in its own record, and with its own encryption key. */
class OutcomeCipherTest {
    private static final String A = "a:" + "A".repeat(44);
    private static final String B = "b:" + "B".repeat(44);
    private static final Digest RECORD = new Digest(hex("01".repeat(32)));
    private static final KeySecret CLIENT = new KeySecret(RECORD, "the key");
    private static final Bytes GONE = OutcomeKind.GONE.withoutContent();
    private static final Bytes PLAIN = outcome(OutcomeKind.RESULT, Bytes.empty());

    /** Node.js computed this from the description of the format. It must never change. */
    private static final Bytes STORED =
            hex("03010161bb4263113ca361f32c2033fbbc32068b3ee993c5bb0e65e9725a629d288a12160fe3517f");

    private final LogBook log = LogBook.open();

    @AfterEach
    void logHasNoSecret() {
        log.close();
        assertThat(log.said().toString()).doesNotContain("AAAA", "BBBB", "paid");
    }

    @Test
    void format_staysTheSame() {
        assertThat(cipher(A).encrypt(RECORD, PLAIN)).isEqualTo(STORED);
        assertThat(cipher(A).decrypt(RECORD, STORED)).isEqualTo(PLAIN);
        assertThat(STORED.length() - PLAIN.length())
                .isEqualTo(OutcomeCipher.overhead(settings(A).encryption()));
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NOTHING", "GONE", "FAILURE"})
    void outcomeWithData_showsOnlyItsKind(OutcomeKind kind) {
        Bytes traced = outcome(kind, hex("07".repeat(24)));
        Bytes stored = cipher(A).encrypt(RECORD, traced);

        assertThat(stored.toArray()).asString(StandardCharsets.ISO_8859_1).doesNotContain("paid");
        assertThat(stored.toArray(4, 16)).as("the nonce").isNotEqualTo(STORED.toArray(4, 16));
        assertThat(OutcomeKind.of(stored)).isEqualTo(kind);
        assertThat(cipher(A).decrypt(RECORD, stored)).isEqualTo(traced);
    }

    @Test
    void nodesThatAreOneStepApart_readEachOthersOutcomes() {
        List<OutcomeCipher> steps = Stream.of("", "none," + A, A, A + "," + B, B + "," + A, B, "none," + B, "none")
                .map(OutcomeCipherTest::cipher)
                .toList();
        for (int step = 1; step < steps.size(); step++) {
            OutcomeCipher before = steps.get(step - 1);
            OutcomeCipher after = steps.get(step);
            assertThat(after.decrypt(RECORD, before.encrypt(RECORD, PLAIN))).isEqualTo(PLAIN);
            assertThat(before.decrypt(RECORD, after.encrypt(RECORD, PLAIN))).isEqualTo(PLAIN);
        }
    }

    /** Python computed these values from the description of the format. They must never change. */
    @Test
    void hashesOfAClientsKey_stayTheSame() {
        String key = "8e03978e-40d5-43e8-bc93-6894a57f9324";
        KeySecret secret =
                new KeySecret(new Digest(hex("3977071dbaf37fbaa780fb19ff97cc957cf82a66f9d3969999249ca0b92de5c3")), key);

        assertThat(secret.value()).isEqualTo(hex("1639a833e048e58429437f032d89c2f0e3adc9b131976ce6a51f119492cad9e7"));
        assertThat(secret.keyed(new Fingerprint(hex("59a473a6e6a1cd58d8e4ebdff7a6929f")))
                        .value())
                .isEqualTo(hex("c14b455910825583ec7e8fe556696a6a"));
        assertThat(KeySecret.searchHash(key)).isEqualTo("1fac458b08e50d5446f3eca8");
    }

    @Test
    void outcomeUnderAClientsKey_needsThatKey_onAnyNode() {
        Bytes stored = cipher("").encryptingWith(CLIENT).encrypt(RECORD, PLAIN);

        assertThat(stored.length() - PLAIN.length()).isEqualTo(OutcomeCipher.CLIENT_OVERHEAD);
        assertThat(cipher("").decryptingWith(CLIENT).decrypt(RECORD, stored)).isEqualTo(PLAIN);
        assertThat(cipher(A).encryptingWith(CLIENT).decrypt(RECORD, stored)).isEqualTo(PLAIN);
        assertThat(cipher("").encryptingWith(new KeySecret(RECORD, "other")).decrypt(RECORD, stored))
                .isEqualTo(GONE);
        assertThat(cipher("").decryptingWith(CLIENT).encrypt(RECORD, PLAIN)).isEqualTo(PLAIN);
    }

    @Test
    void configuredKey_encryptsInPlaceOfAClientsKey() {
        assertThat(cipher(A).encryptingWith(CLIENT).encrypt(RECORD, PLAIN)).isEqualTo(STORED);
    }

    @Test
    void outcomeUnderAClientsKey_countsAsUnencrypted_becauseTheClientCanForgeIt() {
        EncryptionKeys keys = settings(A).encryption();
        OutcomeCipher strict = new OutcomeCipher(
                new EncryptionKeys(keys.primary(), keys.secrets(), true), new Warnings("pay", List.of()));
        Bytes forged = cipher("").encryptingWith(CLIENT).encrypt(RECORD, PLAIN);

        assertThat(strict.encryptingWith(CLIENT).decrypt(RECORD, forged)).isEqualTo(GONE);
        assertThat(log.warnings()).singleElement().asString().contains(EncryptionKeys.REJECT_UNENCRYPTED);
    }

    @Test
    void missingKey_isNamed() {
        assertThat(cipher(B).decrypt(RECORD, STORED)).isEqualTo(GONE);
        assertThat(cipher("").decrypt(RECORD, STORED)).isEqualTo(GONE);
        assertThat(log.warnings()).hasSize(2).allMatch(line -> line.matches("IDEMPOTENT-580 .*key 'a'.*"));
    }

    @Test
    void otherRecordOrSecret_countsAsAltered() {
        assertThat(cipher(A).decrypt(new Digest(hex("02".repeat(32))), STORED)).isEqualTo(GONE);
        assertThat(cipher(B.replace("b:", "a:")).decrypt(RECORD, STORED)).isEqualTo(GONE);
        assertThat(log.warnings()).hasSize(2).allMatch(line -> line.startsWith("IDEMPOTENT-581"));
    }

    @Test
    void everyFlippedBitAndEveryTruncation_isGoneWithAWarning() {
        List<Bytes> altered = new ArrayList<>();
        for (int index = 0; index < STORED.length(); index++) {
            altered.add(Bytes.of(STORED.toArray(0, index)));
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] flipped = STORED.toArray();
                flipped[index] ^= (byte) (1 << bit);
                altered.add(Bytes.of(flipped));
            }
        }
        OutcomeCipher cipher = cipher(A);

        assertThat(altered).map(stored -> cipher.decrypt(RECORD, stored)).containsOnly(GONE);
        assertThat(log.warnings()).hasSameSizeAs(altered);
    }

    @Test
    void unencryptedOutcomeWithData_isGone_ifTheSettingRejectsIt() {
        Map<String, String> strict = Map.of(EncryptionKeys.SETTING, A, EncryptionKeys.REJECT_UNENCRYPTED, "true");
        OutcomeCipher cipher = new OutcomeCipher(
                SettingsReader.read(name -> Optional.ofNullable(strict.get(name)))
                        .encryption(),
                new Warnings("pay", List.of()));
        List<Bytes> withData =
                List.of(PLAIN, OutcomeKind.NOTHING.withoutContent(), OutcomeKind.RESULT.withoutContent());
        List<Bytes> withoutData = List.of(
                GONE,
                OutcomeKind.NOTHING.envelope(new byte[1], Bytes.empty()),
                OutcomeKind.FAILURE.withoutContent(),
                OutcomeKind.REJECTION.withoutContent());

        assertThat(withData).map(stored -> cipher.decrypt(RECORD, stored)).containsOnly(GONE);
        assertThat(withData)
                .map(outcome -> cipher.decrypt(RECORD, cipher(A).encrypt(RECORD, outcome)))
                .isEqualTo(withData);
        assertThat(withoutData).map(stored -> cipher.decrypt(RECORD, stored)).isEqualTo(withoutData);
        assertThat(log.warnings()).hasSameSizeAs(withData).allMatch(line -> line.startsWith("IDEMPOTENT-693"));
    }

    @Test
    void rejectingUnencryptedOutcomes_needsAKeyThatEncrypts() {
        for (String keys : List.of("", "none," + A)) {
            Map<String, String> set = Map.of(EncryptionKeys.SETTING, keys, EncryptionKeys.REJECT_UNENCRYPTED, "true");
            assertThat(SettingsReader.read(name -> Optional.ofNullable(set.get(name)))
                            .problems())
                    .singleElement()
                    .asString()
                    .contains(EncryptionKeys.REJECT_UNENCRYPTED);
        }
    }

    @Test
    void wrongKeys_areRejected_andNoSecretIsShown() {
        for (String wrong : List.of("a:AAAA", "A".repeat(44), A + ",", A + ",none", A + "," + A, A + "!")) {
            assertThat(settings(wrong).problems()).as(wrong).hasSize(1);
            assertThat(settings(wrong).toString()).doesNotContain("AAAA");
        }
    }

    @Test
    void undefinedVariable_isWarnedOf_unlikeAKeyOrNone() {
        assertThat(warning("a:${undefined}")).contains("IDEMPOTENT-582");
        assertThat(warning("")).contains("IDEMPOTENT-582");
        assertThat(warning(A)).isEmpty();
        assertThat(warning("none")).isEmpty();
    }

    private static String warning(String keys) {
        return EncryptionKeys.emptySetting(Configuration.of(new SmallRyeConfigBuilder()
                        .addDefaultInterceptors()
                        .withSources(new PropertiesConfigSource(Map.of(EncryptionKeys.SETTING, keys), "test", 1000))
                        .build()))
                .map(Object::toString)
                .orElse("");
    }

    private static Settings settings(String keys) {
        return SettingsReader.read(name -> Optional.of(keys).filter(any -> name.equals(EncryptionKeys.SETTING)));
    }

    private static OutcomeCipher cipher(String keys) {
        Settings settings = settings(keys);
        assertThat(settings.problems()).isEmpty();
        return new OutcomeCipher(settings.encryption(), new Warnings("pay", List.of()));
    }

    private static Bytes outcome(OutcomeKind kind, Bytes trace) {
        return kind.envelope("\"paid\"".getBytes(StandardCharsets.UTF_8), trace);
    }

    private static Bytes hex(String digits) {
        return Bytes.of(HexFormat.of().parseHex(digits));
    }
}
