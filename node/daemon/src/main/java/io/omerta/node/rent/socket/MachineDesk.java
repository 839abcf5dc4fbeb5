package io.omerta.node.rent.socket;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.ops.OwnersSocket;
import io.omerta.node.rent.ProgressListener;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes the owner's commands about machines on a Unix socket: a line of JSON with a {@code command}; then come lines with
 * {@code say}, while it takes its time, and one with {@code done} or {@code error}. Who may open the socket's folder may
 * command the node: nobody but its owner.
 */
public final class MachineDesk implements Closeable {
    /** Carries out commands. */
    public interface Handler {
        /**
         * Gives the answer, or null if the connection is the handler's from now on.
         *
         * @throws Exception whose message is for whoever asked
         */
        @Nullable
        JsonNode answer(JsonNode request, Client client) throws Exception;
    }

    /** Whoever has asked. */
    public record Client(SocketChannel channel) implements ProgressListener {
        @Override
        public void line(String text) throws IOException {
            write(JSON.createObjectNode().put("say", text));
        }

        public void done(JsonNode answer) throws IOException {
            write(JSON.createObjectNode().set("done", answer));
        }

        /** Runs work on this thread, and interrupts it if the client disconnects. */
        public <T> T whileConnected(Callable<T> work) throws Exception {
            FutureTask<T> task = new FutureTask<>(work);
            Thread watcher = new Thread(
                    () -> {
                        try {
                            while (channel.read(ByteBuffer.allocate(1)) >= 0) {
                                // Nothing follows a request.
                            }
                        } catch (IOException closed) {
                            // By either side.
                        }
                        task.cancel(true);
                    },
                    "machine desk client");
            watcher.setDaemon(true);
            watcher.start();
            task.run();
            try {
                return task.get();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof Exception cause ? cause : e;
            }
        }

        /** Writes a stream, since a list of jobs can be larger than the heap. */
        public synchronized void write(JsonNode message) throws IOException {
            OutputStream out = new BufferedOutputStream(new ChannelOutput(channel), 1 << 16);
            JSON.writer()
                    .without(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
                    .without(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM)
                    .writeValue(out, message);
            out.write('\n');
            out.flush();
        }
    }

    /** The stream of {@link Channels} refuses a channel that does not block, such as that of a borrowed VM. */
    private static final class ChannelOutput extends OutputStream {
        private final SocketChannel channel;

        ChannelOutput(SocketChannel channel) {
            this.channel = channel;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
        }
    }

    public static final JsonMapper JSON = new JsonMapper();
    private static final int CLIENTS_MAX = 256;

    private final Path file;
    private final ServerSocketChannel server;
    private final ExecutorService threads =
            new ThreadPoolExecutor(0, CLIENTS_MAX, 30, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                Thread thread = new Thread(task, "machine desk");
                thread.setDaemon(true);
                return thread;
            });

    private MachineDesk(Path file, ServerSocketChannel server) {
        this.file = file;
        this.server = server;
    }

    /**
     * Whoever asks from now on waits until the desk {@link #serves}.
     *
     * @param file see {@link OwnersSocket#open}
     */
    public static MachineDesk open(Path file) throws IOException {
        return new MachineDesk(file, OwnersSocket.open(file));
    }

    public void serves(Handler handler) {
        threads.execute(() -> accept(handler));
    }

    private void accept(Handler handler) {
        OwnersSocket.acceptAll(server, client -> {
            try {
                threads.execute(() -> serve(client, handler));
            } catch (RejectedExecutionException tooMany) {
                closeQuietly(client);
            }
        });
    }

    private static void serve(SocketChannel channel, Handler handler) {
        Client client = new Client(channel);
        boolean kept = false;
        try {
            // Nobody sends more than a line before the answer has come.
            JsonNode request = read(new RequestLine(Channels.newInputStream(channel)), client);
            if (request != null) {
                kept = answer(request, client, handler);
            }
        } catch (IOException gone) {
            // Who asked does not wait any more.
        } finally {
            if (!kept) {
                closeQuietly(channel);
            }
        }
    }

    /** Null if there is none, or if it has been refused. */
    private static @Nullable JsonNode read(RequestLine line, Client client) throws IOException {
        JsonNode request = null;
        String problem = "";
        try {
            request = JSON.readTree(line);
        } catch (JsonProcessingException e) {
            problem = String.valueOf(e.getMessage());
        }
        long bytes = line.finish();
        if (bytes > RequestLine.BYTES_MAX) {
            problem = "a request has at most " + (RequestLine.BYTES_MAX >> 20) + " MiB, and this one has "
                    + ((bytes >> 20) + 1) + "; split the job, or send its data as input files";
        }
        if (!problem.isEmpty()) {
            client.write(JSON.createObjectNode().put("error", problem));
        }
        return problem.isEmpty() && bytes > 0 ? request : null;
    }

    private static boolean answer(JsonNode request, Client client, Handler handler) throws IOException {
        JsonNode answer;
        try {
            answer = handler.answer(request, client);
        } catch (Exception e) {
            client.write(JSON.createObjectNode()
                    .put(
                            "error",
                            e instanceof FileSystemException file
                                    ? FileTrouble.describe(file)
                                    : Objects.requireNonNullElse(e.getMessage(), e.toString())));
            return false;
        }
        if (answer == null) {
            return true;
        }
        client.done(answer);
        return false;
    }

    public static void closeQuietly(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // It is gone in any case.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
        Files.deleteIfExists(file);
    }
}
