// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.tenants;

import java.util.Map;

import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.LogBook;
import io.idempotent.testing.RoutedTenants;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.idempotent.testing.RoutedTenants.as;
import static org.assertj.core.api.Assertions.assertThat;

/** For a replication URL, MySQL's driver reports another URL for each connection. That is no second database. */
@Tag("slow")
@Tag("mariadb")
class ReplicationUrlTest {
    private static final Map<String, String> SETTINGS = Map.of("idempotent.datasource", "default");

    /** Lets one server be both the primary and the replica. */
    private static String withReplica(String url) {
        return url.replaceFirst("jdbc:\\w+://([^/]+)", "jdbc:mysql:replication://$1,$1");
    }

    private static String export(Application application, String result) throws Exception {
        return application.bean(TenantOffice.class).export("E-1", () -> result);
    }

    /** The tenant "same" has a pool of its own, so its connections are opened at another time than the first. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneDatabase_raisesNoAlarm_butASecondOneDoes(boolean hasSameName) throws Exception {
        String first = TestDatabase.MARIADB.newUrl();
        String north = withReplica(
                hasSameName ? TestDatabase.newNamesakeOnUnsharedMariaDb(first) : TestDatabase.MARIADB.newUrl());
        Application.start(TestDatabase.MARIADB, JtaServer.pool(north, 10), SETTINGS, TenantOffice.beansWith())
                .close();
        String url = withReplica(first);
        RoutedTenants tenants = new RoutedTenants();
        tenants.withoutTenant(JtaServer.pool(url, 10))
                .add("same", JtaServer.pool(url, 10))
                .add("north", JtaServer.pool(north, 10));

        try (LogBook log = LogBook.open();
                Application application = Application.start(
                        TestDatabase.MARIADB, tenants.dataSource(), SETTINGS, TenantOffice.beansWith())) {
            assertThat(export(application, "first")).isEqualTo("first");
            assertThat(as("same", () -> export(application, "again"))).isEqualTo("first");
            assertThat(log.warnings()).noneMatch(warning -> warning.contains("IDEMPOTENT-253"));

            assertThat(as("north", () -> export(application, "other"))).isEqualTo("other");
            assertThat(log.warnings()).anyMatch(warning -> warning.contains("IDEMPOTENT-253"));
        }
    }
}
