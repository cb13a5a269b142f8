// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

import io.idempotent.internal.support.settings.SettingsReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.config.SingleServerConfig;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** No test sends a command, so no client connects. In the tables, a vertical bar stands for the end of a line. */
class RedissonFileTest {
    private static final String CLEAN = """
            nettyThreads: 1
            singleServerConfig:
              address: "redis://127.0.0.1:6379"
              clientName: "Bücher"
              database: 3
            """;

    @TempDir
    private Path folder;

    private String save(String text, Charset encoding) throws IOException {
        return Files.writeString(folder.resolve("redisson.yaml"), text.replace('|', '\n'), encoding)
                .toString();
    }

    private static RedisBackend open(String file) {
        Map<String, String> settings = Map.of("idempotent.redis.config-file", file);
        return RedisBackend.built(SettingsReader.read(name -> Optional.ofNullable(settings.get(name)))
                .redis());
    }

    private void assertIsReadAsClean(String text) throws IOException {
        try (RedisBackend backend = open(save(text, UTF_8))) {
            SingleServerConfig server = backend.client().getConfig().useSingleServer();
            assertThat(server.getAddress()).isEqualTo("redis://127.0.0.1:6379");
            assertThat(server.getClientName()).isEqualTo("Bücher");
            assertThat(server.getDatabase()).isEqualTo(3);
        }
    }

    private static void assertIsRejected(String file, String... explanation) {
        assertThatThrownBy(() -> open(file).close())
                .isInstanceOf(IllegalArgumentException.class)
                .hasNoCause()
                .hasMessageContaining(file)
                .hasMessageContainingAll(explanation)
                .hasMessageNotContaining("secret");
    }

    @Test
    void utf8_isRead_howeverAnEditorSavesIt() throws IOException {
        assertIsReadAsClean(CLEAN);
        assertIsReadAsClean("\uFEFF" + CLEAN);
        assertIsReadAsClean("\uFEFF# 单节点配置\r\n" + CLEAN.replace("\n", "\r\n"));
        assertIsReadAsClean(CLEAN.replace("\n", "\r"));
        assertIsReadAsClean("\n" + CLEAN.replace("\n", "  \n\n"));
        assertIsReadAsClean(CLEAN.strip());
    }

    @Test
    void variable_isResolved() throws IOException {
        assertIsReadAsClean(CLEAN.replace("database: 3", "database: ${SHOP_UNSET_DATABASE:-3}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1252", "UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "GBK"})
    void otherEncoding_isRejected(String encoding) throws IOException {
        String text = CLEAN + "  password: \"Bücher-secret\"\n";

        assertIsRejected(save(text, Charset.forName(encoding)), "encoding", "UTF-8");
    }

    @Test
    void utf16WithOnlyAsciiLetters_isRejected() throws IOException {
        assertIsRejected(save("password: secret", Charset.forName("UTF-16LE")), "encoding", "UTF-8");
    }

    @Test
    void fenceThatWasCopiedFromTheManual_isRejected() throws IOException {
        assertIsRejected(save("```yaml\n" + CLEAN + "```\n", UTF_8), "line 1 ");
    }

    @Test
    void missingFile_isRejected() {
        assertIsRejected(folder.resolve("missing.yaml").toString(), "does not exist");
        assertIsRejected("classpath:redisson.yaml", "not on the class path");
        assertIsRejected(folder.toString(), "cannot be read");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            singleServerConfig:|  database: 1|  pasword: secret => line 3 ('pasword')
            singleServerConfig:|  address: redis://:secret@127.0.0.1:1|  databse: 1 => line 3 ('databse')
            singleServerConfig:|  database: 1|  timeout: 3secret => line 3 ('timeout')
            threads: 2|singleServerConfg: secret => line 2 ('singleServerConfg')
            clusterServersConfig:|  nodeAdresses: ["redis://:secret@127.0.0.1:1"] => line 2 ('nodeAdresses')
            singleServerConfig:|  password: {secret: 1} => line 2 ('password')
            singleServerConfig:|  password: a|    secret: b => line 3 is
            singleServerConfig: {database: 1, password: a,secret} => line 1
            singleServerConfig:|  password: "secret|  address: [ => line 2
            singleServerConfig:|  database: 1|\tpassword: secret => line 3
            singleServerConfig:|  database: 1|  password：secret|  timeout: 1 => line 3
            singleServerConfig:|  database: 1|  password:\u00A0secret|  timeout: 1 => line 3
            singleServerConfig:|  database: 1|  secret|  timeout: 1 => line 3
            singleServerConfig:|  database: 1| password: secret => line 3
            singleServerConfig:|  password: secret\1a => control character
            singleServerConfig:|  password: secret => 'address' must be redis://host:port
            singleServerConfig:|  address: redis://:secret/x@127.0.0.1:1 => 'address' must be redis://host:port
            singleServerConfig:|  address: ${SHOP_UNSET_secret} => variable
            clusterServersConfig:|  nodeAddresses: [secret] => 'nodeAddresses' must be redis://host:port
            sentinelServersConfig:|  sentinelAddresses: ["redis://:secret@127.0.0.1:1"] => masterName
            threads: 2 => not defined
            `` => idempotent.redis.config-file
            """)
    void wrongFile_isRejectedWithItsCause_andWithoutItsContent(String lines, String explanation) throws IOException {
        assertIsRejected(save(lines, UTF_8), explanation);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            singleServerConfig:|  address: "@/2" => address
            singleServerConfig:|  address: "@?db=2" => address
            singleServerConfig:|  address: "@/0"|  database: 2 => address
            sentinelServersConfig:|  masterName: primary|  sentinelAddresses: ["@", "@/2"] => sentinelAddresses
            clusterServersConfig:|  nodeAddresses: ["@", "@/2"] => nodeAddresses
            replicatedServersConfig:|  nodeAddresses: ["@", "@/2"] => nodeAddresses
            masterSlaveServersConfig:|  masterAddress: "@/2"|  slaveAddresses: ["@"] => masterAddress
            masterSlaveServersConfig:|  masterAddress: "@"|  slaveAddresses: ["@/2"] => slaveAddresses
            """)
    void databaseInAnAddress_isRejected(String lines, String property) throws IOException {
        String file = save(lines.replace("@", "redis://:secret@127.0.0.1:6379"), UTF_8);

        assertIsRejected(file, "'" + property + "'", "'database'", "To keep");
    }

    @ParameterizedTest
    @CsvSource({"/, 3", "/0, 0", "/3, 3"})
    void addressThatAgreesWithTheDatabase_isAccepted(String path, int database) throws IOException {
        String text = CLEAN.replace("6379", "6379" + path).replace("database: 3", "database: " + database);

        try (RedisBackend backend = open(save(text, UTF_8))) {
            assertThat(backend.client().getConfig().useSingleServer().getDatabase())
                    .isEqualTo(database);
        }
    }
}
