// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.util.List;
import java.util.regex.Pattern;

import io.idempotent.it.server.ServerProcess;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.RedisProcess;

/**
 * What of the library is alive in a server.
 *
 * @param loaders class loaders that have loaded it
 * @param threads of it and of Redisson
 * @param clients that Redis has
 */
record LeakReport(long loaders, long threads, long clients) {
    private static final Pattern LOADED = Pattern.compile("io\\.idempotent\\.internal\\.cdi\\.IdempotencyRuntime/0x");
    private static final Pattern CLIENT = Pattern.compile("^id=", Pattern.MULTILINE);
    private static final Pattern THREAD = Pattern.compile("^\"[^\"]*(redisson|idempotent)", Pattern.MULTILINE);

    static LeakReport of(ServerProcess server, RedisProcess redis) {
        List<ProcessHandle> virtualMachines = server.processes().stream()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .toList();
        if (virtualMachines.size() != 1) {
            throw new IllegalStateException("Which of them is the server? " + virtualMachines);
        }
        long pid = virtualMachines.get(0).pid();
        Jdk jdk = server.jdk();
        jdk.jcmd(pid, "GC.run");
        return new LeakReport(
                count(LOADED, jdk.jcmd(pid, "VM.class_hierarchy")),
                count(THREAD, jdk.jcmd(pid, "Thread.print")),
                count(CLIENT, redis.command("CLIENT", "LIST").get(0)));
    }

    boolean isNoMoreThan(LeakReport other) {
        return loaders <= other.loaders && threads <= other.threads && clients <= other.clients;
    }

    private static long count(Pattern pattern, String text) {
        return pattern.matcher(text).results().count();
    }
}
