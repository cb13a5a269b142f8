// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.Hashtable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NoInitialContextException;
import javax.naming.spi.InitialContextFactory;

import io.idempotent.Idempotent;

/**
 * Fails each JNDI lookup as the JDK would, and reports those of the application. An application may catch that failure
 * and skip an effect that it has on a server. Libraries look names up only to learn whether there is a server.
 */
public final class MissingJndi implements InitialContextFactory {
    private static volatile Consumer<Class<?>> onLookup = caller -> {};

    /** JNDI calls this constructor. */
    public MissingJndi() {
        // The state is static, because JNDI creates its own instances.
    }

    /** Returns the action that undoes this. A JNDI provider of the project stays in place. */
    static Runnable install(List<Class<?>> beans, UnsupportedUses unsupported) {
        if (System.getProperty(Context.INITIAL_CONTEXT_FACTORY) != null
                || Thread.currentThread().getContextClassLoader().getResource("jndi.properties") != null) {
            return () -> {};
        }
        Set<String> modules =
                beans.stream().map(MissingJndi::findModule).collect(Collectors.toCollection(TreeSet::new));
        // In a build with the library's sources, its classes are in a folder, too.
        modules.remove(findModule(Idempotent.class));
        onLookup = caller -> {
            if (modules.contains(findModule(caller))) {
                unsupported.addFeature(caller, "a JNDI lookup");
            }
        };
        System.setProperty(Context.INITIAL_CONTEXT_FACTORY, MissingJndi.class.getName());
        return () -> {
            System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
            onLookup = caller -> {};
        };
    }

    @Override
    public Context getInitialContext(Hashtable<?, ?> environment) {
        return Proxies.handling(Context.class, (self, method, arguments) -> {
            if (method.getName().equals("close")) {
                return null;
            }
            findCaller().ifPresent(onLookup);
            throw new NoInitialContextException("@IdempotentTest has no JNDI");
        });
    }

    private static Optional<Class<?>> findCaller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                        .dropWhile(type -> type != InitialContext.class)
                        .filter(type -> type != InitialContext.class)
                        .findFirst());
    }

    private static String findModule(Class<?> type) {
        return String.valueOf(type.getProtectionDomain().getCodeSource());
    }
}
