// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.Test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests what the profile {@code retry-safety} does without an application server. */
class ProfileIT {
    @Test
    void onlyTheCopy_hasTheServletAndTheKit() throws Exception {
        List<String> ofProduction = listFiles(Project.safe().productionWar());
        List<String> ofCopy = listFiles(Project.safe().warWithKit());

        assertThat(ofProduction).containsExactlyInAnyOrderElementsOf(listFiles(Path.of("target/documents.war")));
        assertThat(ofProduction).noneMatch(name -> name.matches(".*(RetrySafety|testkit|junit).*"));
        assertThat(ofCopy).containsAll(ofProduction).hasSize(ofProduction.size() + 3);
    }

    private static List<String> listFiles(Path war) throws IOException {
        try (var files = new ZipFile(war.toFile())) {
            return files.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .toList();
        }
    }

    @Test
    void loginPage_failsTheBuild() throws Exception {
        HttpServer login = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        login.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("Log in to be safe".getBytes(UTF_8));
            }
        });
        login.start();
        try {
            String url = "http://127.0.0.1:" + login.getAddress().getPort();

            Project.safe().askForVerdict(url).assertFailure("Log in");
        } finally {
            login.stop(0);
        }
    }
}
