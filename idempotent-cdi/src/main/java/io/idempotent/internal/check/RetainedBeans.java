// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.security.Principal;
import java.util.stream.Stream;
import javax.sql.DataSource;

import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.TransactionSynchronizationRegistry;

import io.idempotent.AfterCommitTasks;
import io.idempotent.DocumentNumbers;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyRecords;
import io.idempotent.internal.bridge.AnswerFormat;
import io.idempotent.internal.cdi.HttpBridge;
import io.idempotent.internal.cdi.runtime.AddOn;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.tx.ContainerTransactions;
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
 * Declares an injection point for each type that the library looks up at run time, because Quarkus removes beans that
 * match no injection point. On Quarkus, {@link DeploymentChecks} makes each nested class a bean, unless the optional
 * dependency that it needs is absent. The classes are never instantiated.
 */
@SuppressWarnings("UnusedVariable") // The parameters are never used, because they only serve as injection points.
public interface RetainedBeans {
    /** Returns whether all types that the given nested class injects are available at run time. */
    static boolean isLoadable(Class<?> declaration) {
        try {
            if (declaration.getName().equals(Core.class.getName())) {
                return true;
            }
            Stream<Type> parameters = DeclaredTypes.methods(declaration).stream()
                    .flatMap(method -> Stream.of(method.getGenericParameterTypes()));
            return parameters
                    .filter(ParameterizedType.class::isInstance)
                    .map(instance -> ((ParameterizedType) instance).getActualTypeArguments()[0].getTypeName())
                    .noneMatch(Quarkus::isBuildOnly);
        } catch (TypeNotPresentException | LinkageError absent) {
            return false;
        }
    }

    /**
     * Keeps Quarkus from removing the beans that the library looks up, for the types that are always on the class path.
     */
    class Core implements RetainedBeans {
        @Inject
        void ofLibrary(
                Instance<AddOn> addOns,
                Instance<AfterCommitTasks> tasks,
                Instance<HttpBridge> bridge,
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

    /**
     * Keeps Quarkus from removing the transaction registry as an unused bean. This is a separate class because Jakarta
     * Transactions is optional.
     */
    class Transactions implements RetainedBeans {
        @Inject
        void retain(@Any Instance<TransactionSynchronizationRegistry> beans) {}
    }

    /**
     * Keeps Quarkus from removing the application's Redis client as an unused bean. This is a separate class because
     * Redisson is optional.
     */
    class Redis implements RetainedBeans {
        @Inject
        void retain(@Any Instance<RedissonClient> beans) {}
    }

    /**
     * Keeps Quarkus from removing the {@code OpenTelemetry} bean as unused. This is a separate class because
     * OpenTelemetry is optional.
     */
    class Telemetry implements RetainedBeans {
        @Inject
        void retain(@Any Instance<OpenTelemetry> beans) {}
    }

    /**
     * Keeps Quarkus from removing the meter registry as an unused bean. This is a separate class because Micrometer is
     * optional.
     */
    class Micrometer implements RetainedBeans {
        @Inject
        void retain(@Any Instance<MeterRegistry> beans) {}
    }

    /**
     * Keeps Quarkus from removing the servlet request as an unused bean. This is a separate class because Jakarta
     * Servlet is optional.
     */
    class Servlets implements RetainedBeans {
        @Inject
        void retain(@Any Instance<HttpServletRequest> beans) {}
    }
}
