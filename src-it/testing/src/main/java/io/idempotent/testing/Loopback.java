// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;

/** Everything that is started here listens on this machine alone. */
public final class Loopback {
    public static final String HOST = "127.0.0.1";

    /** Below the ports that the system gives to clients, also with 10000 added, as Redis Cluster does. Browsers refuse 10080. */
    private static final int FIRST_PORT = 11_000;

    private static final int END_OF_PORTS = 21_000;

    /** The UDP socket with the same number marks a port as given, also for the test processes that run beside this one. */
    private static final Queue<DatagramSocket> GIVEN = new ConcurrentLinkedQueue<>();

    private Loopback() {}

    /** By its bytes, since the machine's own idea of loopback may be IPv6. */
    public static InetAddress address() {
        try {
            return InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** A port that was free a moment ago, and never the same twice: a server may take several, and bind them much later. */
    public static int freePort() {
        return ThreadLocalRandom.current()
                .ints(END_OF_PORTS - FIRST_PORT, FIRST_PORT, END_OF_PORTS)
                .filter(port -> markAsGiven(port) && isFree(port))
                .findFirst()
                .orElseThrow();
    }

    private static boolean markAsGiven(int port) {
        try {
            return GIVEN.add(new DatagramSocket(port, address()));
        } catch (BindException given) {
            return false;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket(port, 1, address())) {
            return probe.isBound();
        } catch (BindException taken) {
            return false;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
