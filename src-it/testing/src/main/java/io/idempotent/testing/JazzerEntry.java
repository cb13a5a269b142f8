// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.File;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The class that Jazzer calls. Jazzer reads every class on its class path twice before it starts, so only this class is
 * there, and it loads the {@link FuzzTarget} with a class loader of its own. It must therefore use only the JDK.
 */
public final class JazzerEntry {
    /** The system property with the class path of the target. */
    static final String CLASS_PATH = "fuzz.class.path";

    private static volatile @Nullable MethodHandle check;

    private JazzerEntry() {}

    /**
     * Called by Jazzer once.
     *
     * @param arguments the name of the target's class
     * @throws Exception if the target cannot be made
     */
    public static void fuzzerInitialize(String[] arguments) throws Exception {
        List<URL> entries = new ArrayList<>();
        for (String entry : System.getProperty(CLASS_PATH).split(File.pathSeparator, -1)) {
            entries.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader loader = new URLClassLoader(entries.toArray(URL[]::new));
        Thread.currentThread().setContextClassLoader(loader);
        Class<?> type = loader.loadClass(arguments[0]);
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        Object target = constructor.newInstance();
        type.getMethod("warmUp").invoke(target);
        check = MethodHandles.lookup()
                .unreflect(type.getMethod("checkBounded", byte[].class))
                .bindTo(target);
    }

    /**
     * Called by Jazzer for each input.
     *
     * @param input any bytes
     * @throws Throwable if the parser has a bug
     */
    public static void fuzzerTestOneInput(byte[] input) throws Throwable {
        Objects.requireNonNull(check).invoke(input);
    }
}
