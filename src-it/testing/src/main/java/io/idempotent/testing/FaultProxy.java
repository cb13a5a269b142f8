// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** A TCP proxy in front of a server on loopback. A {@link Link} decides what passes on each connection. */
public final class FaultProxy implements AutoCloseable {
    private static final Pattern PORT_IN_URL = Pattern.compile("(?<=:)\\d+(?=/)");
    private static final int CHUNK = 8192;

    private final ServerSocket entrance;
    private final int serverPort;
    private final Supplier<? extends Link> links;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    /**
     * One connection. Each method reads from one side and returns the bytes for the other side. An exception closes both sides. Closing
     * the proxy interrupts a method that waits.
     */
    public interface Link {
        default byte[] request(InputStream client) throws IOException, InterruptedException {
            return chunk(client);
        }

        default byte[] reply(InputStream server) throws IOException, InterruptedException {
            return chunk(server);
        }
    }

    /** Thrown by a {@link Link} to end its connection with a TCP reset. */
    public static final class Reset extends IOException {}

    private FaultProxy(int serverPort, Supplier<? extends Link> links) throws IOException {
        this.entrance = new ServerSocket(0, 1024, InetAddress.getLoopbackAddress());
        this.serverPort = serverPort;
        this.links = links;
    }

    public static FaultProxy before(RedisProcess redis, Supplier<? extends Link> links) {
        return before(redis.port(), links);
    }

    public static FaultProxy before(String jdbcUrl, Supplier<? extends Link> links) {
        return before(
                Integer.parseInt(PORT_IN_URL
                        .matcher(jdbcUrl)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group()),
                links);
    }

    public static FaultProxy before(int serverPort, Supplier<? extends Link> links) {
        try {
            FaultProxy proxy = new FaultProxy(serverPort, links);
            proxy.inBackground(proxy::accept);
            return proxy;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public int port() {
        return entrance.getLocalPort();
    }

    /** The address for Redis clients. */
    public String address() {
        return "redis://127.0.0.1:" + entrance.getLocalPort();
    }

    /** The same JDBC URL, through this proxy. */
    public String url(String jdbcUrl) {
        return PORT_IN_URL.matcher(jdbcUrl).replaceFirst(String.valueOf(entrance.getLocalPort()));
    }

    /** Closes the open connections. New ones are still accepted. */
    public void breakConnections() throws IOException {
        for (Socket connection : open) {
            connection.close();
        }
    }

    /** The next bytes that arrive. */
    public static byte[] chunk(InputStream in) throws IOException {
        byte[] chunk = new byte[CHUNK];
        int length = in.read(chunk);
        if (length < 0) {
            throw new EOFException();
        }
        return Arrays.copyOf(chunk, length);
    }

    private void accept() throws IOException {
        while (true) {
            Socket client = entrance.accept();
            inBackground(() -> connect(client));
        }
    }

    private void connect(Socket client) throws IOException, InterruptedException {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            open.add(client);
            open.add(server);
            Link link = links.get();
            inBackground(() -> forward(client, link::request, server));
            forward(server, link::reply, client);
        } finally {
            open.removeIf(Socket::isClosed);
        }
    }

    private interface Direction {
        byte[] next(InputStream in) throws IOException, InterruptedException;
    }

    private static void forward(Socket from, Direction direction, Socket to) throws IOException, InterruptedException {
        try (from;
                to) {
            InputStream in = new BufferedInputStream(from.getInputStream());
            try {
                while (true) {
                    to.getOutputStream().write(direction.next(in));
                }
            } catch (Reset reset) {
                to.setSoLinger(true, 0);
            }
        }
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private void inBackground(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException closed) {
                // A connection or the proxy was closed, which ends this thread.
            } finally {
                threads.remove(Thread.currentThread());
            }
        });
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    @Override
    public void close() {
        try {
            entrance.close();
            breakConnections();
            threads.forEach(Thread::interrupt);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
