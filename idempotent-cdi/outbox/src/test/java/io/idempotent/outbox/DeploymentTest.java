// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

import jakarta.enterprise.inject.spi.DeploymentException;

import io.idempotent.internal.cdi.runtime.AddOn;
import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.internal.server.NamingContext;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.outbox.Shop.Placed;
import io.idempotent.outbox.internal.OutboxRuntime;
import io.idempotent.spi.TenantDatabases;
import io.idempotent.spi.TenantResolver;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/** The programs with which the outbox does not start. Their classes are beans only where a test lists them. */
@Isolated("CDI.current() knows one application at a time")
class DeploymentTest {
    @MessageName("io.idempotent.outbox.Shop$Placed")
    record Namesake() {}

    @MessageName(" ")
    record Nameless() {}

    abstract static class Ignoring<T> implements OutboxHandler<T> {
        @Override
        public void deliver(String id, T message) {}
    }

    static class OfPlaced extends Ignoring<Placed> {}

    static class OfNamesake extends Ignoring<Namesake> {}

    static class OfNameless extends Ignoring<Nameless> {}

    static class OfRecords extends Ignoring<Record> {}

    static class OfLists extends Ignoring<List<Placed>> {}

    static class Resolver implements TenantResolver {
        @Override
        public Optional<String> tenant() {
            return Optional.empty();
        }
    }

    static class OwnDatabases implements TenantDatabases {
        @Override
        public Collection<String> tenants() {
            return List.of();
        }

        @Override
        public <T> T callAs(String tenant, Callable<T> task) throws Exception {
            return task.call();
        }
    }

    @Test
    void withoutADatabase() {
        assertThat(rejection(OfPlaced.class).lines())
                .containsExactly(
                        "The outbox cannot start:",
                        "It needs the datasource of your data. Name that in idempotent.datasource");
    }

    @Test
    void handlersThatCouldGetTheWrongMessage() {
        assertThat(rejection(OfPlaced.class, OfNamesake.class)).contains("have the same name");
        assertThat(rejection(OfPlaced.class, OfRecords.class)).contains("both have an OutboxHandler");
        assertThat(rejection(OfNameless.class)).contains("needs a @MessageName of 1 to 255 characters");
        assertThat(rejection(OfLists.class)).contains("Wrap the value in a record");
    }

    @Test
    void tenantsThatCannotBeRestored() {
        assertThat(rejection(OfPlaced.class, Resolver.class)).contains("implements io.idempotent.outbox.TenantSwitch");
        assertThat(rejection(OfPlaced.class, Resolver.class, OwnDatabases.class))
                .contains("TenantDatabases gives each tenant its own");
    }

    private static String rejection(Class<?>... beans) {
        try (WeldContainer container =
                new Weld().disableDiscovery().addBeanClasses(beans).initialize()) {
            CdiLookup server = new CdiLookup(container, container.getBeanManager());
            try (Background background = Background.of(server, NamingContext.NONE)) {
                var host = new AddOn.Host(
                        Optional.empty(),
                        SettingsReader.read(_ -> Optional.empty()),
                        Optional.empty(),
                        server,
                        background);
                return catchThrowableOfType(DeploymentException.class, () -> new OutboxRuntime().start(host))
                        .getMessage();
            }
        }
    }
}
