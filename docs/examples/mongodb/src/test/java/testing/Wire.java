// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package testing;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;

/**
 * A SOCKS proxy between one MongoDB client and the servers on loopback. It lists the client's commands, and can pause
 * one of them. So the tests stop a call at an exact step, and the service needs no code for that.
 */
public final class Wire implements AutoCloseable {
    private static final int OP_MSG = 2013;
    private static final int OP_CODE_OFFSET = 12;
    private static final int BODY_OFFSET = 21;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
    private volatile Pause pause;
    private volatile boolean isCut;

    /** A command's main document, and the text of the whole message, which includes inserted documents. */
    public record Command(BsonDocument body, String text) {
        public String name() {
            return body.getFirstKey();
        }

        public BsonValue session() {
            return body.get("lsid");
        }
    }

    public Wire() throws IOException {
        threads.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                threads.execute(() -> serve(client));
            }
        });
    }

    /** Returns the connection string that leads to the cluster through this proxy. */
    public String urlOf(Cluster cluster) {
        return cluster.url() + "&proxyHost=127.0.0.1&proxyPort=" + listener.getLocalPort();
    }

    /** Returns the commands so far, without the driver's monitoring. A test may clear them. */
    public Queue<Command> commands() {
        return commands;
    }

    /** Pauses at this step of the first session that sends the marker, such as the number of an order. */
    public Pause pauseAt(Pause.Step step, String marker) {
        pause = new Pause(step, marker);
        return pause;
    }

    /** While the wire is cut, each message breaks its connection. */
    public void setCut(boolean isCut) {
        this.isCut = isCut;
    }

    private void serve(Socket client) {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), requestedPort(client))) {
            AtomicReference<Pause> ofReply = new AtomicReference<>();
            threads.execute(() -> forward(server, client, reply -> {
                Pause due = ofReply.getAndSet(null);
                return due == null || due.holdMessage();
            }));
            forward(client, server, request -> admit(request, ofReply));
        } catch (IOException serverIsDown) {
            // The client sees its connection close, and reports that.
        }
    }

    /** Accepts the handshake of RFC 1928, for an IPv4 address and without authentication. */
    private static int requestedPort(Socket client) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        in.skipNBytes(1);
        int methods = in.readUnsignedByte();
        in.skipNBytes(methods);
        client.getOutputStream().write(new byte[] {5, 0});
        int headerAndAddress = 8;
        in.skipNBytes(headerAndAddress);
        int port = in.readUnsignedShort();
        client.getOutputStream().write(new byte[] {5, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        return port;
    }

    private boolean admit(byte[] request, AtomicReference<Pause> ofReply) {
        if (intAt(request, OP_CODE_OFFSET) != OP_MSG) {
            return true;
        }
        BsonDocument body = new RawBsonDocument(request, BODY_OFFSET, intAt(request, BODY_OFFSET));
        Command command = new Command(body, new String(request, StandardCharsets.ISO_8859_1));
        if (command.session() == null) {
            return true;
        }
        commands.add(command);
        Pause current = pause;
        if (current == null || !current.isDueAt(command)) {
            return true;
        }
        if (current.holdsReply()) {
            ofReply.set(current);
            return true;
        }
        return current.holdMessage();
    }

    private void forward(Socket from, Socket to, Predicate<byte[]> mayPass) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(from.getInputStream());
            for (byte[] message = read(in); !isCut && mayPass.test(message); message = read(in)) {
                to.getOutputStream().write(message);
            }
        } catch (IOException closed) {
            // One side has closed its connection, and now the other side's is closed, too.
        }
    }

    private static byte[] read(DataInputStream in) throws IOException {
        byte[] length = new byte[Integer.BYTES];
        in.readFully(length);
        byte[] message = Arrays.copyOf(length, intAt(length, 0));
        in.readFully(message, Integer.BYTES, message.length - Integer.BYTES);
        return message;
    }

    private static int intAt(byte[] message, int offset) {
        return ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN).getInt(offset);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
