// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.idempotent.spi.Fingerprint;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FingerprintByNameTest {
    record Payment(String order, int amount) {}

    record Extended(int amount, Object note, String order) {}

    record Renamed(String invoice, int amount) {}

    record Pair(Object left, Object right) {}

    private static final Payment OLD = new Payment("O-1", 10);
    private static final Extended NEW = new Extended(10, null, "O-1");

    private static Fingerprint of(Object payload) {
        return DigestEncoder.fingerprintByName(Map.of("payment", Keys.form(payload)));
    }

    @Test
    void fingerprint_isAsPublished() {
        String published = "f4069719bb7662cd43a4aae8262e6f43";

        assertThat(of(NEW).value().hex()).isEqualTo(published);
        assertThat(Path.of(System.getProperty("basedir", "."), "../docs/internals/digest.md"))
                .content()
                .contains(published);
    }

    @Test
    void orderAndNullComponents_areIgnoredAtAnyDepth() {
        assertThat(of(NEW)).isEqualTo(of(OLD));
        assertThat(of(new Extended(10, Optional.empty(), "O-1"))).isEqualTo(of(OLD));
        assertThat(of(new Pair(List.of(Map.of("a", new Object[] {NEW})), NEW)))
                .isEqualTo(of(new Pair(List.of(Map.of("a", new Object[] {OLD})), OLD)));
    }

    @Test
    void differentPayloads_haveDifferentFingerprints() {
        assertThat(Arrays.asList(
                                OLD,
                                new Payment("O-1", 11),
                                new Extended(10, "", "O-1"),
                                new Extended(10, List.of(), "O-1"),
                                new Extended(10, new Pair(null, null), "O-1"),
                                new Renamed("O-1", 10),
                                new Pair(1, null),
                                new Pair(null, 1),
                                new Pair(null, null),
                                null,
                                List.of(1, 2),
                                List.of(2, 1),
                                List.of(1),
                                Arrays.asList(1, null),
                                Map.of(),
                                Collections.singletonMap("note", null))
                        .stream()
                        .map(FingerprintByNameTest::of))
                .doesNotHaveDuplicates()
                .doesNotContain(Fingerprint.NONE);
    }

    @Test
    void partsOfThePayload_countLikeComponents() {
        Form one = Keys.form(1);
        Form none = Keys.form(null);

        assertThat(DigestEncoder.fingerprintByName(Map.of("a", one, "b", none)))
                .isEqualTo(DigestEncoder.fingerprintByName(Map.of("a", one)))
                .isNotEqualTo(DigestEncoder.fingerprintByName(Map.of("a", none, "b", one)));
        assertThat(DigestEncoder.fingerprintByName(Map.of())).isEqualTo(Fingerprint.NONE);
    }
}
