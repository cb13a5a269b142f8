// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/** Forwards connections to a port on loopback, as a network that can lose responses and connections. */
final class Relay implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> clients = new ArrayList<>();
    private boolean isDown;
    private volatile boolean losesResponses;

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

    /** Discards what the server sends, until the connections are broken. */
    void loseResponses() {
        losesResponses = true;
    }

    synchronized void breakConnections() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        losesResponses = false;
    }

    /** Breaks all connections, and each new one until {@link #endOutage}. */
    synchronized void beginOutage() throws IOException {
        isDown = true;
        breakConnections();
    }

    synchronized void endOutage() {
        isDown = false;
    }

    private synchronized void forward(Socket client, int target) throws IOException {
        if (isDown) {
            client.close();
            return;
        }
        clients.add(client);
        try {
            Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
            threads.execute(() -> copy(client, server, () -> false));
            threads.execute(() -> copy(server, client, () -> losesResponses));
        } catch (IOException serverIsDown) {
            client.close();
        }
    }

    private static void copy(Socket from, Socket to, BooleanSupplier isLost) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[8192];
            int length;
            while ((length = from.getInputStream().read(buffer)) >= 0) {
                if (!isLost.getAsBoolean()) {
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
        } catch (IOException broken) {
            // Both sockets are closed now, so the other side sees the broken connection too.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        beginOutage();
        threads.shutdown();
    }
}
