// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.util.Optional;

import jakarta.enterprise.inject.spi.DeploymentException;
import jakarta.inject.Inject;

import io.idempotent.internal.cdi.IdempotencyRuntime;
import io.idempotent.internal.cdi.runtime.AddOn;
import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.internal.feature.datasource.Datasource;
import io.idempotent.internal.server.NamingContext;
import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.junit.IdempotentTest;
import io.idempotent.outbox.DeploymentTest.OfPlaced;
import io.idempotent.outbox.internal.OutboxRuntime;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** A second application starts on the table of the shop, whose handler is {@link Subscriber}. */
@IdempotentTest(settings = "quarkus.application.name=shop")
class SharedTableTest {
    @Inject
    IdempotencyRuntime library;

    @Test
    void otherApplicationWithAnotherHandler_isRejected() {
        assertThatExceptionOfType(DeploymentException.class)
                .isThrownBy(() -> start("billing", OfPlaced.class))
                .withMessageContaining("another handler for the messages of io.idempotent.outbox.Shop$Placed");
    }

    @Test
    void workerAndRenamedHandler_start() {
        assertThatNoException().isThrownBy(() -> start("worker", Subscriber.class));
        assertThatNoException().isThrownBy(() -> start("shop", OfPlaced.class));
    }

    private void start(String application, Class<?> handler) {
        var databases =
                library.deployedLibrary().stores().datasources().ofSetting().map(Datasource::databases);
        var settings = SettingsReader.read(_ -> Optional.empty());
        try (WeldContainer beans =
                new Weld(application).disableDiscovery().addBeanClass(handler).initialize()) {
            CdiLookup server = new CdiLookup(beans, beans.getBeanManager());
            try (Background background = Background.of(server, NamingContext.NONE);
                    AddOn.Running outbox = new OutboxRuntime()
                            .start(new AddOn.Host(Optional.of(application), settings, databases, server, background))) {
                outbox.applicationStarted();
            }
        }
    }
}
