// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards connections to a port on loopback, and can break them. */
final class Relay implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> clients = new ArrayList<>();
    private boolean isBroken;

    Relay(int target) throws IOException {
        threads.submit(() -> {
            while (true) {
                forward(listener.accept(), target);
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Closes all connections, and each new one until {@link #repair}. */
    synchronized void breakConnections() throws IOException {
        isBroken = true;
        for (Socket client : clients) {
            client.close();
        }
    }

    synchronized void repair() {
        isBroken = false;
    }

    private synchronized void forward(Socket client, int target) throws IOException {
        if (isBroken) {
            client.close();
            return;
        }
        clients.add(client);
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        threads.submit(() -> copy(client, server));
        threads.submit(() -> copy(server, client));
    }

    private static long copy(Socket from, Socket to) throws IOException {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            return from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        breakConnections();
        threads.shutdown();
    }
}
