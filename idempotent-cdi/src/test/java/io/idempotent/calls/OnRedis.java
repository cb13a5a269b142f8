// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

import io.idempotent.StoreUnavailableException;
import io.idempotent.testing.Application;
import io.idempotent.testing.Eventually;

/** An application whose Redis a test chooses, and the calls that show whether it deduplicates. */
public record OnRedis(Application application) implements AutoCloseable {

    /** Redis at an address, alone. */
    public static OnRedis at(String address, Class<?>... more) {
        return start(Map.of("idempotent.redis.address", address), more);
    }

    /** Redis at an address, in front of the database. */
    public static OnRedis inFrontOfTheDatabase(String address) {
        return start(Map.of("idempotent.redis.address", address, "idempotent.datasource", "default"));
    }

    /** Redis as a file of Redisson's own describes it, alone. */
    public static OnRedis byFile(String yaml) {
        return start(Map.of("idempotent.redis.config-file", file(yaml).toString()));
    }

    public static OnRedis start(Map<String, String> settings, Class<?>... more) {
        Map<String, String> all = new HashMap<>(settings);
        Class<?>[] beans = java.util.stream.Stream.concat(
                        java.util.stream.Stream.of(BookingService.class, Ledger.class, Steps.class, Nesting.class),
                        java.util.stream.Stream.of(more))
                .toArray(Class<?>[]::new);
        Application application = Application.start(all, beans);
        application.execute(Ledger.table(application.database()));
        return new OnRedis(application);
    }

    private static Path file(String yaml) {
        try {
            Path file = Files.writeString(Files.createTempFile("redisson", ".yaml"), yaml);
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public static String anyOrder() {
        return UUID.randomUUID().toString();
    }

    public Receipt book(String order) throws Exception {
        return application.bean(BookingService.class).book(order, BigDecimal.ONE);
    }

    /** Books as soon as the store can decide: on a busy machine a new connection may come too late for the first call. */
    public Receipt bookPatiently(String order) {
        AtomicReference<Receipt> receipt = new AtomicReference<>();
        Eventually.holds(Duration.ofSeconds(60), () -> {
            try {
                receipt.set(book(order));
                return true;
            } catch (StoreUnavailableException notYet) {
                return false;
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
        });
        return receipt.get();
    }

    /** Books, if the store can decide. */
    public boolean books(String order) {
        try {
            return book(order) != null;
        } catch (StoreUnavailableException notYet) {
            return false;
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    public void on(String order, Steps.Step step) {
        application.bean(Steps.class).on(order, step);
    }

    public long rows(String order) throws Exception {
        return application.bean(Ledger.class).rows(order);
    }

    @Override
    public void close() {
        application.close();
    }
}
