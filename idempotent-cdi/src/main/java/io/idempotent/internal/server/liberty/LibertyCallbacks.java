// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.liberty;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import io.idempotent.internal.server.Product;
import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Lists the callbacks of the calling thread's transaction on Open Liberty. Jakarta Transactions has no method for that,
 * so this class reads a private field.
 *
 * <p>Products: Open Liberty 26.0. Test: {@code TransactionEndsIT}.
 */
public final class LibertyCallbacks {
    private static final String FACTORY = "com.ibm.tx.jta.TransactionManagerFactory";
    private static final Optional<Class<?>> MANAGERS =
            ServerLookup.findClass(FACTORY, LibertyCallbacks.class.getClassLoader());

    private LibertyCallbacks() {}

    /**
     * Returns empty on another runtime. If the callbacks cannot be read, this method also warns.
     *
     * @param consequence what follows for the application if the callbacks cannot be read, as a clause
     */
    public static Optional<List<?>> list(String consequence) {
        if (MANAGERS.isEmpty()) {
            return Optional.empty();
        }
        try {
            Object manager = MANAGERS.get().getMethod("getTransactionManager").invoke(null);
            Object registered = Product.call(Product.call(manager, "getTransaction"), "getSyncs");
            List<?>[] tiers = (List<?>[]) Product.read(registered, "_syncs");
            return Optional.of(Stream.of(tiers)
                    .filter(Objects::nonNull)
                    .flatMap(List::stream)
                    .toList());
        } catch (ReflectiveOperationException | RuntimeException otherVersion) {
            new Product("Open Liberty", consequence).warnOfMissing("readable callbacks behind " + FACTORY);
            return Optional.empty();
        }
    }
}
