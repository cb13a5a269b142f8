// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.util.Optional;

import io.idempotent.internal.server.payara.GlassFish;
import io.idempotent.internal.server.quarkus.EventLoop;
import io.idempotent.internal.server.quarkus.Quarkus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the server workarounds that can be checked without a server. */
class PlatformTest {
    @ParameterizedTest
    @CsvSource({
        "vfs:/content/shop.war/WEB-INF/lib/a.jar/A.class, vfs:/content/shop.war/",
        "vfs:/content/shop.ear/web.war/WEB-INF/classes/A.class, vfs:/content/shop.ear/",
        "jar:file:/d/applications/shop/WEB-INF/lib/a.jar!/A.class, file:/d/applications/shop/",
        "file:/d/applications/shop/logic_jar/A.class, file:/d/applications/shop/",
        "wsjar:file:/s/dropins/shop.war!/WEB-INF/classes/A.class, wsjar:file:/s/dropins/shop.war!/",
        "wsjar:file:/s/workarea/7/.cache/WEB-INF/lib/a.jar!/A.class, file:/s/workarea/7/.cache/",
        "jar:file:/home/.cache/modules/a.jar!/A.class,"
    })
    void file_leadsToItsApplication(String file, String application) {
        assertThat(ArchiveFiles.applicationOf(file)).isEqualTo(Optional.ofNullable(application));
    }

    @Test
    void otherContainer_getsNoWorkaroundOfQuarkusOrGlassFish() {
        assertThat(new EventLoop().isCurrentThread()).isFalse();
        assertThat(Quarkus.isArc(this)).isFalse();
        assertThat(GlassFish.needsManagedThreads(Thread::new)).isFalse();
    }
}
