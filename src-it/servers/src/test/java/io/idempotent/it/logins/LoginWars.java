// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.idempotent.it.scenarios.logins.OrderResource;
import io.idempotent.it.server.Deployment;
import io.idempotent.testing.archive.Libraries;
import io.idempotent.testing.archive.TestArchives;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Packs the application for Jakarta EE servers. A WAR can have only one of the server's logins. */
final class LoginWars {
    /** RESTEasy ignores {@code @RolesAllowed} without its parameter. */
    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <context-param>
                <param-name>resteasy.role.based.security</param-name>
                <param-value>true</param-value>
              </context-param>
              <data-source>
                <name>java:app/jdbc/shop</name>
                <class-name>org.h2.jdbcx.JdbcDataSource</class-name>
                <url>jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1</url>
                <user>sa</user>
                <password>sa</password>
                <isolation-level>TRANSACTION_READ_COMMITTED</isolation-level>
              </data-source>
            </web-app>
            """;

    private LoginWars() {}

    static Deployment withBasic(Map<String, String> settings, List<Class<?>> moreBeans) {
        return write("basic", settings, moreBeans, BasicApplication.class, Passwords.class);
    }

    static Deployment withJwt(Map<String, String> settings, List<Class<?>> moreBeans) {
        return write("bearer", settings, moreBeans, JwtApplication.class);
    }

    private static Deployment write(
            String name, Map<String, String> settings, List<Class<?>> moreBeans, Class<?>... login) {
        String lines = settings.entrySet().stream()
                .map(setting -> setting.toString().replace("\n", "\\n"))
                .collect(Collectors.joining("\n"));
        WebArchive war = TestArchives.war(Libraries.own(), lines, "idempotent.datasource=java:app/jdbc/shop")
                .addPackage(OrderResource.class.getPackage())
                .addClasses(login)
                .addClasses(moreBeans.toArray(Class<?>[]::new))
                .addClass(InvoiceServlet.class)
                .setWebXML(new StringAsset(WEB_XML.formatted(name)))
                // WildFly shows an application its H2 only on request.
                .setManifest(new StringAsset("Manifest-Version: 1.0\nDependencies: com.h2database.h2\n"));
        return Deployment.of(name, war, LoginsIT.READY);
    }
}
