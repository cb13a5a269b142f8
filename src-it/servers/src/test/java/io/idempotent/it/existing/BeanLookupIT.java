// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.idempotent.it.lookup.LookupCheck;
import io.idempotent.it.lookup.Selection;
import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.QuarkusServer;
import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** On Quarkus, the library calls the bean that the container selects. {@code BeanLookupTest} tests Weld. */
@Tag("slow")
class BeanLookupIT {
    @ParameterizedTest
    @MethodSource("io.idempotent.it.lookup.Selection#onQuarkus")
    void quarkus(Selection selection) {
        String module = selection.choosesAlternative() ? "lookup-alternatives" : "lookup";
        try (RedisProcess redis = RedisProcess.started();
                ServerProcess server = new QuarkusServer("Quarkus lookup " + selection, module)) {
            Map<String, String> settings = new HashMap<>(LookupCheck.settings(redis));
            settings.put("SELECTION", selection.name());
            settings.put("PROVIDER", "live");
            Deployment program = new Deployment("", Path.of(""), "desk/live");
            server.start(settings, List.of(program));

            new LookupCheck(server.address(program), selection).assertOnlyTheChosenBeansAreCalled();
        }
    }
}
