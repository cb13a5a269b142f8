// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired;
import io.agroal.api.AgroalDataSource;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.testing.ChangedProduct;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** An application whose interceptors are missing or misplaced does not start. */
class InterceptorOrderTest {
    private static final Class<?> TRANSACTION = TransactionalInterceptorRequired.class;

    private static List<String> problems(Class<?>... resolved) {
        return InterceptorOrder.problems(Stream.concat(Stream.of(resolved), Stream.of(MethodInterceptor.class))
                        .toList())
                .stream()
                .map(Problem::toString)
                .toList();
    }

    @Test
    void both_aroundTheTransaction_orWithoutOne() {
        assertThat(problems(OutsideInterceptor.class, TRANSACTION, InsideInterceptor.class))
                .isEmpty();
        assertThat(problems(OutsideInterceptor.class, InsideInterceptor.class)).isEmpty();
    }

    /** Payara, for example, binds an interceptor of its own to the same annotation, and runs it further inside. */
    @Test
    void whatElseAServerRuns_isNoneOfOurs() {
        assertThat(problems(OutsideInterceptor.class, TRANSACTION, InsideInterceptor.class, String.class))
                .isEmpty();
        assertThat(problems(String.class, OutsideInterceptor.class, TRANSACTION, InsideInterceptor.class))
                .isEmpty();
    }

    static class TransactionLogger {}

    @Test
    void applicationsInterceptorWithASimilarName_mayRunAnywhere() {
        assertThat(problems(OutsideInterceptor.class, TRANSACTION, InsideInterceptor.class, TransactionLogger.class))
                .isEmpty();
    }

    /** An application with Hibernate Reactive and no JDBC driver has only this interceptor for the annotation. */
    @Test
    void reactiveTransaction_mayRunInside(@TempDir Path classes) throws Exception {
        String packageName = "io.quarkus.reactive.transaction.runtime";
        ChangedProduct.compile(classes, packageName + ": class TransactionalInterceptorRequired {}");
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            Class<?> reactive = loader.loadClass(packageName + ".TransactionalInterceptorRequired");

            assertThat(problems(OutsideInterceptor.class, InsideInterceptor.class, reactive))
                    .isEmpty();
            assertThat(problems(TRANSACTION, OutsideInterceptor.class, reactive, InsideInterceptor.class))
                    .hasSize(1);
        }
    }

    @Test
    void transactionThatIsNotBetween() {
        assertThat(problems(TRANSACTION, OutsideInterceptor.class, InsideInterceptor.class))
                .containsExactly("IDEMPOTENT-206 interceptors: the @Transactional interceptor must run between"
                        + " OutsideInterceptor and InsideInterceptor, but the order is"
                        + " [TransactionalInterceptorRequired, OutsideInterceptor, InsideInterceptor,"
                        + " MethodInterceptor]; leave the priorities of @Transactional and of this library as they"
                        + " are");
        assertThat(problems(OutsideInterceptor.class, InsideInterceptor.class, TRANSACTION))
                .hasSize(1);
        assertThat(problems(InsideInterceptor.class, TRANSACTION, OutsideInterceptor.class))
                .hasSize(1);
    }

    @Test
    void missingInterceptor_keepsTheApplicationFromStarting() {
        AgroalDataSource source = JtaServer.pool(TestDatabase.H2.newUrl(), 10);
        try {
            Class<?>[] incomplete = Stream.of(Beans.classes())
                    .filter(bean -> bean != InsideInterceptor.class)
                    .toArray(Class<?>[]::new);
            assertThatThrownBy(() -> {
                        try (WeldContainer container = JtaServer.weld(source)
                                .addBeanClasses(incomplete)
                                .initialize()) {
                            container
                                    .select(IdempotencyRuntime.class)
                                    .get()
                                    .library()
                                    .started();
                        }
                    })
                    .hasMessageContaining(
                            "IDEMPOTENT-205 interceptors: " + InsideInterceptor.class.getName() + " is not enabled");
        } finally {
            ConfigProviderResolver.instance()
                    .releaseConfig(ConfigProviderResolver.instance().getConfig());
            source.close();
        }
    }
}
