// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import com.sun.management.ThreadMXBean;
import io.idempotent.Idempotent;
import io.idempotent.internal.check.Components;
import io.idempotent.internal.check.InterceptionCheck;
import io.idempotent.internal.check.ScannedArchive;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.SettingsReader;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Searches a WAR as a deployment does, and then as the OpenAPI filter does. After each search, it prints the
 * CPU time in nanoseconds and the allocated bytes so far. {@link StartupPart} runs it in a new JVM for each measurement,
 * because a server runs this code only once.
 */
public final class StartupProbe {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private StartupProbe() {}

    /** Has no scope, so the search must report it. */
    public static class Unscoped {
        @Idempotent(key = "#{order}")
        public void pay(String order) {
            // Nothing calls this method.
        }
    }

    /** Takes the URL of the WAR's {@code WEB-INF/classes}. */
    public static void main(String[] arguments) throws Exception {
        URL classes = URI.create(arguments[0]).toURL();
        Thread.currentThread().setContextClassLoader(new URLClassLoader(new URL[] {classes}));
        List<Problem> warnings = new ArrayList<>();
        Findings findings = new Findings(SettingsReader.read(ConfigProvider.getConfig()), warnings::add);
        long time = THREADS.getCurrentThreadCpuTime();
        long bytes = THREADS.getCurrentThreadAllocatedBytes();

        InterceptionCheck.run(new Components(Set.of(), Set.of(), Set.of(), Set.of()), List.of(), findings);
        printCostSince(time, bytes);
        List<Class<?>> found = new ScannedArchive().idempotentClasses();
        printCostSince(time, bytes);

        if (!warnings.toString().contains("IDEMPOTENT-390 " + Unscoped.class.getName())
                || !found.contains(Unscoped.class)) {
            throw new IllegalStateException("A search has missed the class without a scope: " + warnings + found);
        }
    }

    private static void printCostSince(long time, long bytes) {
        System.out.println(
                (THREADS.getCurrentThreadCpuTime() - time) + " " + (THREADS.getCurrentThreadAllocatedBytes() - bytes));
    }
}
