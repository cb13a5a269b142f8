// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.golden;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

/** Golden records are only added to. */
class GoldenChecksumsTest {
    /** Add an entry for a new directory. Never change or remove one. */
    private static final Map<String, String> CHECKSUMS = Map.ofEntries(
            entry("application", "1cfbd4c0ed8e27ed10fedbb2967507b9d009ac9c3b0e61825030289ee460850c"),
            entry("0.1.0-pre1", "a634a9747a8e1ea49a59479a85573ea46b9458cb203e90bb5f90221ded78bf62"),
            entry("0.1.0-pre2", "51726052d623929af5ecb067a63d3e2980dded0250e110fa692ede1b111b3111"),
            entry("0.1.0-pre3", "c5e1a1fe33bf37804143c6fd5cd8eecdb38ba7adeaac9a11f0e387a3fbc2b4d0"),
            entry("1.0.0", "4cc006abb2e899ac5dd86ac92947988ac07db77051cc0629ab58888f4a99b6da"),
            entry("application-1.1", "2d0abe42163c389cb998392eff6dd44945b7a9879502fdd7a09deec6308aa493"),
            entry("1.1.0", "2cdf2d14839553b5794e5dca4aac6ee6e5ab413a202b9f1ab353bfc380001a41"),
            entry("1.1.0-encrypted", "44faffd0d237ff764b01b314eacadf4f20f6f597815033dfbf9bb00360a58bf9"),
            entry("application-1.2", "9ab4f7bff760fcdd20c255cbcef176f20d5d10f99d166f31f07cd1f6a8c6c234"),
            entry("1.2.0", "bf6ebff991c4139f18309d410a979711946ecdff37f00d48c4a613322688acfb"),
            entry("1.2.0-level-1.2", "272a4bfb78ae5a8ae7df3b336731fcacfbfe2bfcd76105b2109e41098eea7890"),
            entry("1.2.0-encrypted", "fb3a927042b0ad6646310816d37f5c98c25ef3cfcc45defd6c143bb083ff5ee5"),
            entry("application-1.3", "b603c7cd6abd9360fdd473ef3dac3d5caef9e3955c34af1325c44b835e649a9c"),
            entry("1.3.0", "9272f4136ab9b3b9981e49a5251ef31254c74039c29497fe55b3b5097f5846e3"),
            entry("1.3.0-level-1.3", "6178672941ae096512ac15162b7eb4cb948d9cd040ab4cb1da387ce1c5a3c61b"),
            entry("1.3.0-encrypted", "43398118396717e20ee66ba9adeb47f8adcad7d62a3ddf71d3c76ce686c91534"),
            entry("1.4.0", "a425f9a97cbdcec4fc28cee1a6d844211bae811a71ea2fc78db7438d539848c3"),
            entry("1.4.0-level-1.3", "52e29e37547efb3cd85e1a2ba428f3225096af362dc6e1f757bc161dcdc13bf9"),
            entry("1.4.0-encrypted", "9fdea5f699976e9af0c0d33fcec37ad032e26781c2e76a0f09789ae57be6d279"),
            entry("1.5.0", "0effaebb7cdcefd4127d43498d23f587a09bc7f33fe02fdfa8b49525eb4f8e3e"),
            entry("1.5.0-level-1.3", "79bf41d3f64bfd17536bdb1c0e0e401a9d0b29229bd697fbfd5d920703c32e44"),
            entry("1.5.0-encrypted", "cbb49a1e8d62758d19a09a4d51b3aa07a1b205804280120eac18f81f11601121"),
            entry("application-1.6", "06f9a0dc0b5867c2b8cda7cd58203989e395a318809f3495a315562bc8741ca1"),
            entry("1.6.0", "2b5b2bc27dda20b1d86ddeaee4b423cbf4e153820d8924b470ae8921be248aad"),
            entry("1.6.0-level-1.3", "6a73e7425481023a53b9ca7ec406b06be3276fe353b196bbb1c2ac13aff35fe4"),
            entry("1.6.0-encrypted", "c22e7b67802e463f2024cf47dda108a3a5afaad0557f0c0ff621d0394f77c872"),
            entry("1.6.0-drafts", "2cf858249342639f76745ef58b7103f11e9d1f54763bebc9c98b548ea2427922"),
            entry("1.7.0", "094d8ee4d313b8516aec344afe67b7c6b02cd44b0f321e5a5724a49b851e3bbd"),
            entry("1.7.0-level-1.3", "290e11824ed85eb8d502801eec16921cc765c89c60a9e418bf8bd6eb7bf298d1"),
            entry("1.7.0-encrypted", "1a16698d12ce64c548179fb224762e60864925e8c083673009934cd93f2e724c"),
            entry("1.7.0-drafts", "8ed43f58451d31555cd0cb49d7fadf158df590b48c290aa5cde61b122817118c"),
            entry("1.8.0", "67318c28f45fba65938d6a274adcd1a74b594a9bf22ccade59c4ba442b9d6c99"),
            entry("1.8.0-level-1.3", "f8f85d66fdb60540f6c7562a02e64472b6a757a9a51953d0d746f75695477644"),
            entry("1.8.0-encrypted", "040b571f9da1358bdae1650495f72b1a99c217f81d0371218d9c3bf794db9d89"),
            entry("1.8.0-drafts", "ad2d516e45b032a709f6a49e0dc8348e21264f68179b095287da3b331654583b"),
            entry("application-1.9", "f98f68b315985cbb8205d1bf6be760d2cece66e5eaca292f10348f0c51394174"),
            entry("1.9.0", "e2fd836f59dd99ff2352219b267a35112207261935c16ed619d5f456a4844290"),
            entry("1.9.0-level-1.3", "32f8068172abbfd51eb366d928bc586d9ab963028914ab5d3487c7ed6fafbc41"),
            entry("1.9.0-encrypted", "a05a85877491eea5a827ab5ba4e9d040494453391bddf04b0be8369039fdf7a7"),
            entry("1.9.0-drafts", "ffcd10b81b17d91acd83b25aeeda0c30497b60d9c5076ab8f104855e386330da"),
            entry("application-1.9-no-charset", "70e7af8b8d6a5184daec5900b159b25941f1e113ea0148ef191ab52c78af11df"),
            entry("1.9.0-encrypted-no-charset", "91df75c6d0bd173ba8b95bcaced4289a0fc2338a5dad7cf85168adcaa08f532a"),
            entry("1.9.0-drafts-no-charset", "07e819a0a2e166124c8c2e640a29ba2f2782baeab81c88d385c94a05829d159b"),
            entry("1.9.1", "6c19ebe83890fbcce87e518972dd6c5e190a8f4dec6117729820c1cc32b487d8"),
            entry("1.9.1-level-1.3", "3b7a75d2c126b0de100fe94e8be44c7c33925a808e68939e4f1c9c946cf010ec"),
            entry("1.9.1-encrypted", "0858a60d5ece78efa6a8df866d7fac40a28a53d4c38ce52d0f4d9de77f8adeee"),
            entry("1.9.1-drafts", "465f8123242876912fb9252d8ac84ea3db1101b6aebe9fcb5c8729d9b8707398"),
            entry("application-1.9.1", "2ecebc666511d80bbc823d5e41b7cc8d7125253720c05b33c9188071c9d94d82"),
            entry("1.9.1-bodies", "b1a66c7fe8ccfa6d3f6f584d7dad8ac4b4e538cdc8e812aa72a743346e36ef10"),
            entry("application-2.0", "ba589bc3344dd902d7f1378cc4837553a47fe9ba539df93123f69514425d2e21"),
            entry("2.0.0", "71ee58ea2049e0437d642b04282c385be05253614c554f70f9f3ea68fdc169a6"),
            entry("2.0.0-encrypted", "f9d04e5a5b21f7940ef584687b15b7238a0ca861d736bcd71a345098297188f8"),
            entry("2.0.0-drafts", "17b745f00d19d3916daac0db601f9be22af27fd85b45ab5d54fa8d3e957e3bcc"),
            entry("2.0.0-encrypted-xml", "7814308862ee3ab9fba500ad9ac31efe6649661ca54acc5647fcacefade15007"),
            entry("application-3.0", "a0e6d70fc0e0fc3e3fdd6b94ae6502482675eaa57173a72fa9e6775c5c231971"),
            entry("3.0.0", "650ef7af4e7912b265e2597f610f38cc078675ef64329b5bc08d79ddbc6cc6e5"),
            entry("3.0.0-encrypted", "d116587218c750998d63d4493234f256f872108daab4e1908728f2aceb8b4530"),
            entry("3.0.0-drafts", "c76f9635c08b55d39b6a352c3de91f6c4e995ed789b096966ac9f7afb6b94a43"));

    @Test
    void noFile_isChangedOrRemoved() throws Exception {
        Map<String, String> found = new TreeMap<>();
        try (Stream<Path> files = Files.list(GoldenFiles.ROOT)) {
            for (Path directory : files.filter(Files::isDirectory).toList()) {
                found.put(directory.getFileName().toString(), checksum(directory));
            }
        }

        assertThat(found)
                .as("Installations still hold these records: restore the files, and fix the code that reads them")
                .containsExactlyInAnyOrderEntriesOf(CHECKSUMS);
    }

    /** The SHA-256 of what {@code sha256sum} prints for all files, sorted by name. */
    private static String checksum(Path directory) throws IOException, NoSuchAlgorithmException {
        Map<String, String> sums = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sums.put(directory.relativize(file).toString().replace('\\', '/'), sha256(Files.readAllBytes(file)));
            }
        }
        StringBuilder lines = new StringBuilder();
        sums.forEach((name, sum) -> lines.append(sum).append("  ").append(name).append('\n'));
        return sha256(lines.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String sha256(byte[] bytes) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }
}
