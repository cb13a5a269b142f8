// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

class WildFlyIT extends ServerCases {
    @Override
    void start(Server server, Map<String, Path> wars) throws IOException {
        server.startWildFly(wars);
    }
}
