package io.omerta.node.ops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Answers the owner of a node on a Unix socket: a line of JSON with a {@code command} for a line of JSON, which has an
 * {@code error} if it came to nothing. Who may open the socket's folder may command the node: nobody but its owner.
 */
public final class AdminSocket implements Closeable {
    /** Does what a request says. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Answers a request.
         *
         * @throws Exception whose message is for the person who asks
         */
        JsonNode answer(JsonNode request) throws Exception;
    }

    private static final JsonMapper JSON = new JsonMapper();
    private static final int REQUESTS_AT_ONCE = 4;
    private static final long PATIENCE_MILLIS = 1_000;

    private final Path file;
    private final ServerSocketChannel server;
    private final Handler handler;
    private final ExecutorService threads = Executors.newFixedThreadPool(REQUESTS_AT_ONCE + 1, task -> {
        Thread thread = new Thread(task, "admin");
        thread.setDaemon(true);
        return thread;
    });

    private AdminSocket(Path file, ServerSocketChannel server, Handler handler) {
        this.file = file;
        this.server = server;
        this.handler = handler;
    }

    /**
     * Begins to answer.
     *
     * @param file see {@link OwnersSocket#open}
     */
    public static AdminSocket open(Path file, Handler handler) throws IOException {
        AdminSocket socket = new AdminSocket(file, OwnersSocket.open(file), handler);
        socket.threads.execute(socket::accept);
        return socket;
    }

    private void accept() {
        OwnersSocket.acceptAll(server, client -> threads.execute(() -> serve(client)));
    }

    private void serve(SocketChannel client) {
        try (client) {
            BufferedReader lines = new BufferedReader(Channels.newReader(client, StandardCharsets.UTF_8));
            String request = lines.readLine();
            if (request != null) {
                write(client, answer(request));
            }
        } catch (IOException gone) {
            // Who asked does not wait any more.
        }
    }

    private JsonNode answer(String request) {
        try {
            return handler.answer(JSON.readTree(request));
        } catch (Exception | Error e) {
            ObjectNode error = JSON.createObjectNode();
            return error.put("error", String.valueOf(e.getMessage()));
        }
    }

    private static void write(SocketChannel channel, JsonNode message) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap((JSON.writeValueAsString(message) + "\n").getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /**
     * Asks the node behind a socket.
     *
     * @throws IOException if none answers there
     */
    public static JsonNode ask(Path file, JsonNode request) throws IOException {
        try (ShortPath path = new ShortPath(file);
                SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(path.get()))) {
            write(channel, request);
            String answer = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8)).readLine();
            if (answer == null) {
                throw new IOException("the node has closed the connection");
            }
            return JSON.readTree(answer);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdown();
        try {
            // Who asked the node to stop is still to be told that it does.
            if (!threads.awaitTermination(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
        Files.deleteIfExists(file);
    }
}
