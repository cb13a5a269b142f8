// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.ConnectException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;

import jakarta.enterprise.inject.Instance;
import jakarta.inject.Provider;
import jakarta.interceptor.InvocationContext;

import io.idempotent.BatchItemException;
import io.idempotent.IdempotencyException;
import io.idempotent.InDoubtException;
import io.idempotent.KeyMissingException;
import io.idempotent.OperationInProgressException;
import io.idempotent.Refusal;
import io.idempotent.ResultNotStorableException;
import io.idempotent.StoreUnavailableException;
import io.idempotent.testing.Release;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Internal classes travel between releases in replicated HTTP sessions, and to remote EJB clients. */
@Tag("slow")
@Tag("smoke")
class SerialFormsTest {
    private static final String INTERNAL = "io.idempotent.internal.";

    @AutoClose
    private final URLClassLoader released;

    @AutoClose
    private final URLClassLoader current;

    SerialFormsTest() throws IOException {
        released = loaderOf(Release.named("1.5.0").folder().resolve("idempotent-cdi.jar"));
        current = loaderOf(CurrentJars.CDI);
    }

    @ParameterizedTest
    @ValueSource(strings = {"OutsideInterceptor", "InsideInterceptor", "MethodInterceptor", "ResourceInterceptor"})
    void interceptor_keepsItsNameAndTheTypesOfItsFields(String name) throws Exception {
        String type = INTERNAL + "cdi." + name;
        assertThat(serialForm(current.loadClass(type))).isEqualTo(serialForm(released.loadClass(type)));
    }

    @ParameterizedTest
    @CsvSource({
        "RedactedSqlError, sql, store.sql",
        "GapLockException, sql, store.sql",
        "StaleSnapshotException, store, protocol.store",
        "MisconfiguredStoreException, store, protocol.store"
    })
    void rejectionWithAnInternalCause_isReadInBothDirections(String cause, String before, String now) throws Exception {
        assertIsRead(released.loadClass(INTERNAL + before + "." + cause), current);
        assertIsRead(current.loadClass(INTERNAL + now + "." + cause), released);
    }

    /** IIOP identifies a serial form by its fields, and by whether the class has {@code writeObject}. */
    @Test
    void rejection_keepsItsFields_andItsDelayInBothDirections() throws Exception {
        String base = IdempotencyException.class.getName();
        Object sent = sentTo(released, new OperationInProgressException("pay", Duration.ofMillis(1500)));
        Object returned = sentTo(current, sent);

        for (Object read : List.of(sent, returned)) {
            assertThat(read.getClass().getMethod("retryAfter").invoke(read)).isEqualTo(Duration.ofMillis(1500));
        }
        assertThat(serialForm(current.loadClass(base))).isEqualTo(serialForm(released.loadClass(base)));
        assertThat(current.loadClass(base).getDeclaredMethods())
                .noneMatch(method -> method.getName().equals("writeObject"));
    }

    /** The clients cannot load this class, and its connection is not serializable. */
    private static final class DriverException extends SQLException {
        final Object connection = new Object();

        DriverException() {
            super("refused", "08001", 17, new ConnectException("no route"));
        }
    }

    @Test
    void causeThatTheClientCannotLoad_arrivesAsAnExceptionOfTheJdk() throws Exception {
        DriverException cause = new DriverException();
        Throwable rejection = new StoreUnavailableException("pay", Duration.ofSeconds(1), cause);

        for (ClassLoader client : List.of(released, current)) {
            assertThat(((Throwable) sentTo(client, rejection)).getCause())
                    .isInstanceOfSatisfying(SQLException.class, read -> {
                        assertThat(read.getMessage()).isEqualTo(cause.toString());
                        assertThat(read.getSQLState()).isEqualTo("08001");
                        assertThat(read.getErrorCode()).isEqualTo(17);
                        assertThat(read.getStackTrace()).isEqualTo(cause.getStackTrace());
                        assertThat(read.getCause()).isInstanceOf(ConnectException.class);
                    });
        }
        assertThat(rejection.getCause()).isSameAs(cause);
    }

    @Test
    void driverExceptionAnywhereInTheCause_leavesTheRejectionReadable() throws Exception {
        SQLException chained = new SQLException("batch");
        chained.setNextException(new DriverException());
        Exception cyclic = new Exception("closing");
        cyclic.addSuppressed(new DriverException());
        cyclic.addSuppressed(new Exception(cyclic));
        Exception nested = new StoreUnavailableException("inner", Duration.ofSeconds(1), new DriverException());

        for (Exception cause : List.of(new IllegalStateException(new DriverException()), chained, cyclic, nested)) {
            assertThat((Throwable) sentTo(released, new StoreUnavailableException("pay", Duration.ofSeconds(1), cause)))
                    .cause()
                    .hasMessageContaining(cause.getMessage());
        }
    }

    @Test
    void suppressedDriverException_leavesEveryRejectionReadable_withAllItsFields() throws Exception {
        List<IdempotencyException> rejections = List.of(
                new StoreUnavailableException("pay", Duration.ofSeconds(3), new DriverException()),
                new InDoubtException("pay", OptionalInt.of(202)),
                new KeyMissingException("pay", "id", "is null"),
                new ResultNotStorableException("pay", "it is too large.", null),
                IdempotencyException.of(Refusal.NOT_ALLOWED, "pay"));

        for (IdempotencyException rejection : rejections) {
            DriverException closing = new DriverException();
            closing.addSuppressed(rejection);
            rejection.addSuppressed(closing);
            rejection.addSuppressed(new BatchItemException(2));

            for (ClassLoader client : List.of(released, current)) {
                Throwable read = (Throwable) sentTo(getClass().getClassLoader(), sentTo(client, rejection));
                assertThat(read).hasSameClassAs(rejection).hasMessage(rejection.getMessage());
                assertThat(fieldsOf(read)).isEqualTo(fieldsOf(rejection));
                assertThat(read.getStackTrace()).isEqualTo(rejection.getStackTrace());
                assertThat(read.getSuppressed())
                        .hasExactlyElementsOfTypes(SQLException.class, BatchItemException.class);
            }
            assertThat(rejection.getSuppressed()).hasSize(2).startsWith(closing);
        }
    }

    /** Unlike the JDK, WildFly replaces an object again when a cycle leads back to it. */
    @Test
    void rejectionInACycle_isReplacedByTheSameCopy_untilMoreIsSuppressed() throws Exception {
        Method writeReplace = IdempotencyException.class.getDeclaredMethod("writeReplace");
        writeReplace.setAccessible(true);
        Throwable rejection = IdempotencyException.of(Refusal.NOT_ALLOWED, "pay");
        DriverException closing = new DriverException();
        closing.addSuppressed(rejection);
        rejection.addSuppressed(closing);

        Object first = writeReplace.invoke(rejection);
        assertThat(writeReplace.invoke(rejection)).isSameAs(first);

        rejection.addSuppressed(new BatchItemException(2));
        assertThat(((Throwable) sentTo(current, rejection)).getSuppressed()).hasSize(2);
    }

    @Test
    void rejectionFromAnotherServer_canBeSentOn_withASuppressedDriverException() throws Exception {
        Throwable received =
                (Throwable) sentTo(current, new OperationInProgressException("pay", Duration.ofSeconds(1)));
        received.addSuppressed(new DriverException());

        assertThat(((Throwable) sentTo(released, received)).getSuppressed())
                .hasExactlyElementsOfTypes(SQLException.class);
    }

    @Test
    void failuresThatSuppressAllEarlierOnes_areEachCopiedOnce() throws Exception {
        List<Throwable> failures = new ArrayList<>();
        while (failures.size() < 12) {
            Throwable next = new DriverException();
            failures.forEach(next::addSuppressed);
            failures.add(next);
        }
        Throwable rejection = new StoreUnavailableException("pay", Duration.ofSeconds(1), failures.get(11));

        Throwable[] read = ((Throwable) sentTo(released, rejection)).getCause().getSuppressed();

        assertThat(read[10].getSuppressed()).containsExactly(Arrays.copyOf(read, 10));
    }

    @ParameterizedTest
    @ValueSource(strings = {"store.sql.RedactedSqlError", "protocol.store.MisconfiguredStoreException"})
    void internalExceptionOutsideARejection_isReadByAnOlderClient(String name) throws Exception {
        Throwable internal = (Throwable) sampleOf(current.loadClass(INTERNAL + name));

        assertThat((Throwable) sentTo(released, new IllegalStateException(internal)))
                .cause()
                .hasMessage(internal.toString());
    }

    /** Returns the values of the serialized fields that the library declares. */
    private static List<Object> fieldsOf(Throwable rejection) throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>();
        for (Class<?> type = rejection.getClass(); type != RuntimeException.class; type = type.getSuperclass()) {
            for (ObjectStreamField serial : ObjectStreamClass.lookup(type).getFields()) {
                Field field = type.getDeclaredField(serial.getName());
                field.setAccessible(true);
                values.add(field.get(rejection));
            }
        }
        return values;
    }

    private static void assertIsRead(Class<?> causeType, ClassLoader client) throws Exception {
        Throwable cause = (Throwable) sampleOf(causeType);
        Object rejection = causeType
                .getClassLoader()
                .loadClass(StoreUnavailableException.class.getName())
                .getConstructor(String.class, Duration.class, Throwable.class)
                .newInstance("pay", Duration.ofSeconds(1), cause);

        assertThat((Throwable) sentTo(client, rejection))
                .isInstanceOf(client.loadClass(StoreUnavailableException.class.getName()))
                .cause()
                .hasMessageContaining(cause.getMessage());
    }

    /** Creates an instance with a constructor of the type, and with samples as the arguments. */
    private static Object sampleOf(Class<?> type) throws ReflectiveOperationException {
        if (type == String.class) {
            return "text";
        } else if (type == boolean.class) {
            return true;
        } else if (type == long.class) {
            return 1L;
        } else if (type == UUID.class) {
            return new UUID(1, 1);
        } else if (type.isEnum()) {
            return type.getEnumConstants()[0];
        } else if (type.isAssignableFrom(SQLException.class)) {
            return new SQLException("failed");
        }
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        Object[] arguments = new Object[constructor.getParameterCount()];
        for (int index = 0; index < arguments.length; index++) {
            arguments[index] = sampleOf(constructor.getParameterTypes()[index]);
        }
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }

    private static Object sentTo(ClassLoader client, Object sent) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(sent);
        }
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())) {
            @Override
            protected Class<?> resolveClass(ObjectStreamClass form) throws ClassNotFoundException {
                return Class.forName(form.getName(), false, client);
            }
        }) {
            return in.readObject();
        }
    }

    private static String serialForm(Class<?> type) {
        ObjectStreamClass form = ObjectStreamClass.lookup(type);
        return form.getSerialVersionUID() + Arrays.toString(form.getFields());
    }

    private static URLClassLoader loaderOf(Path jar) throws IOException {
        URL[] jars = {jar.toUri().toURL(), jarOf(InvocationContext.class), jarOf(Instance.class), jarOf(Provider.class)
        };
        return new URLClassLoader(jars, ClassLoader.getPlatformClassLoader());
    }

    private static URL jarOf(Class<?> api) {
        return api.getProtectionDomain().getCodeSource().getLocation();
    }
}
