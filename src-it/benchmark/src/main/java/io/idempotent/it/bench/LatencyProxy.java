// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/** Stands before a server on this machine and makes it as far away as a network does: all bytes come later, in their order. */
final class LatencyProxy implements AutoCloseable {
    private static final int CHUNK = 64 * 1024;

    private final URI server;
    private final long nanos;
    private final ServerSocket entrance;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    private LatencyProxy(URI server, Duration oneWay) throws IOException {
        this.server = server;
        this.nanos = oneWay.toNanos();
        this.entrance = new ServerSocket(0, 1024, InetAddress.getLoopbackAddress());
    }

    static LatencyProxy to(URI server, Duration oneWay) throws IOException {
        LatencyProxy distance = new LatencyProxy(server, oneWay);
        inBackground(distance::accept);
        return distance;
    }

    int port() {
        return entrance.getLocalPort();
    }

    private void accept() throws IOException {
        while (true) {
            Socket client = entrance.accept();
            Socket there = new Socket(server.getHost(), server.getPort());
            client.setTcpNoDelay(true);
            there.setTcpNoDelay(true);
            open.add(client);
            open.add(there);
            carry(client, there);
            carry(there, client);
        }
    }

    /** Some bytes, and when they are there; none at the end. */
    private record Bytes(byte[] content, long at) {}

    private void carry(Socket from, Socket to) {
        BlockingQueue<Bytes> underWay = new LinkedBlockingQueue<>();
        inBackground(() -> {
            try (from) {
                InputStream in = from.getInputStream();
                byte[] chunk = new byte[CHUNK];
                for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
                    underWay.add(new Bytes(Arrays.copyOf(chunk, length), System.nanoTime() + nanos));
                }
            } finally {
                underWay.add(new Bytes(new byte[0], 0));
            }
        });
        inBackground(() -> {
            try (to) {
                OutputStream out = to.getOutputStream();
                for (Bytes next = underWay.take(); next.content().length > 0; next = underWay.take()) {
                    for (long left = next.at() - System.nanoTime(); left > 0; left = next.at() - System.nanoTime()) {
                        LockSupport.parkNanos(left);
                    }
                    out.write(next.content());
                }
            }
        });
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private static void inBackground(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException over) {
                // A connection was closed: so ends this thread.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        try {
            entrance.close();
            for (Socket socket : open) {
                socket.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
