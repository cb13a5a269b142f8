// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

import io.idempotent.it.lookup.LookupApplication;
import io.idempotent.it.lookup.LookupCheck;
import io.idempotent.it.lookup.Selection;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.WithoutTestBeans;
import io.idempotent.testing.Javac;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** On Weld, the library calls the bean that the container would inject. {@code BeanLookupIT} tests Quarkus. */
@Tag("smoke")
@OneRuntime
class BeanLookupTest {
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "QUARKUS_.*")
    void onlyTheChosenBeansAreCalled(Selection selection, @TempDir Path archive) throws Exception {
        Javac.compile(LookupApplication.forWeld(archive, selection), archive);
        Files.createFile(Files.createDirectory(archive.resolve("META-INF")).resolve("beans.xml"));
        ClassLoader ofTests = Thread.currentThread().getContextClassLoader();
        try (RedisProcess redis = RedisProcess.started();
                URLClassLoader loader = new WithoutTestBeans(archive, ofTests)) {
            Thread.currentThread().setContextClassLoader(loader);
            try (RunningServer server =
                    RunningServer.with(LookupCheck.settings(redis), loader.loadClass("lookup.Desk"))) {
                new LookupCheck(server.address("/"), selection).assertOnlyTheChosenBeansAreCalled();
            }

        } finally {
            Thread.currentThread().setContextClassLoader(ofTests);
        }
    }
}
