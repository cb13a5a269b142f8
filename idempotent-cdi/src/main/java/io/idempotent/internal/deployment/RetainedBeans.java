// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.deployment;

import java.lang.reflect.ParameterizedType;
import java.security.Principal;
import java.util.stream.Stream;
import javax.sql.DataSource;

import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.DocumentNumbers;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyRecords;
import io.idempotent.internal.platform.Quarkus;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.internal.types.DeclaredTypes;
import io.idempotent.spi.AnswerFormat;
import io.idempotent.spi.Attempts;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Monitoring;
import io.idempotent.spi.PrincipalResolver;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.ResultCodec;
import io.idempotent.spi.TenantDatabases;
import io.idempotent.spi.TenantResolver;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import org.redisson.api.RedissonClient;

/**
 * Declares the types that the library looks up, because Quarkus removes a bean that no injection point matches.
 * {@link DeploymentChecks} makes these classes beans there, unless their optional dependency is absent. Nothing
 * instantiates them.
 */
@SuppressWarnings("UnusedVariable") // The injection points only have to exist.
public interface RetainedBeans {
    /** Whether the application has all types that one of these classes names. */
    static boolean isLoadable(Class<?> declaration) {
        try {
            return declaration.getName().equals(Core.class.getName())
                    || DeclaredTypes.methods(declaration).stream()
                            .flatMap(method -> Stream.of(method.getGenericParameterTypes()))
                            .filter(ParameterizedType.class::isInstance)
                            .map(instance -> ((ParameterizedType) instance).getActualTypeArguments()[0].getTypeName())
                            .noneMatch(Quarkus::isBuildOnly);
        } catch (TypeNotPresentException | LinkageError absent) {
            return false;
        }
    }

    /** These types are always present. */
    class Core implements RetainedBeans {
        @Inject
        void ofLibrary(
                Instance<Attempts> attempts,
                Instance<AnswerFormat> responses,
                Instance<ContainerTransactions> transactions,
                Instance<DocumentNumbers> numbers,
                Instance<Idempotency> idempotency,
                Instance<IdempotencyContext> context,
                Instance<IdempotencyRecords> records,
                Instance<IdempotentClasses> classes,
                Instance<Monitoring> monitoring) {}

        @Inject
        void ofApplication(
                @Any Instance<DataSource> datasources,
                @Any Instance<IdempotencyStore> stores,
                @Any Instance<Principal> principals,
                @Any Instance<PrincipalResolver> callers,
                @Any Instance<Reconciler> reconcilers,
                @Any Instance<RequestContextController> requests,
                @Any Instance<ResultCodec> codecs,
                @Any Instance<TenantDatabases> databases,
                @Any Instance<TenantResolver> tenants) {}
    }

    /** Jakarta Transactions is optional. */
    class Transactions implements RetainedBeans {
        @Inject
        void retain(@Any Instance<TransactionSynchronizationRegistry> beans) {}
    }

    /** Redisson is optional. */
    class Redis implements RetainedBeans {
        @Inject
        void retain(@Any Instance<RedissonClient> beans) {}
    }

    /** OpenTelemetry is optional. */
    class Telemetry implements RetainedBeans {
        @Inject
        void retain(@Any Instance<OpenTelemetry> beans) {}
    }

    /** Micrometer is optional. */
    class Micrometer implements RetainedBeans {
        @Inject
        void retain(@Any Instance<MeterRegistry> beans) {}
    }

    /** Jakarta Servlet is optional. */
    class Servlets implements RetainedBeans {
        @Inject
        void retain(@Any Instance<HttpServletRequest> beans) {}
    }
}
