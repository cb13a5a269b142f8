// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it;

import java.util.List;

/** The options of a server that lives for minutes, and so spends most of its time on starting. */
public final class ServerJvm {

    static final String ONE_COMPILER = "-XX:TieredStopAtLevel=1";

    public static final List<String> OPTIONS = List.of(
            "-Xms768m",
            "-Xmx768m",
            "-XX:+UseSerialGC",
            "-XX:MetaspaceSize=384m",
            ONE_COMPILER,
            // Without the second compiler the default is 48 MB, which a few deployments fill.
            "-XX:ReservedCodeCacheSize=240m",
            // As the manual advises: Netty would keep each undeployed application in memory.
            "-Dio.netty.jfr.enabled=false",
            // Only Linux knows the option after this one.
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseTransparentHugePages");

    private ServerJvm() {}

    /** Returns the options as an environment variable takes them. */
    public static String line() {
        return String.join(" ", OPTIONS);
    }
}
