package io.omerta.node.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Whoever has sent a request. It gets lines with {@code say} while that takes its time, and one with {@code done} or {@code error}. */
public record Client(SocketChannel channel) {
    private static final JsonMapper JSON = new JsonMapper();

    /** Reports progress. */
    public void line(String text) throws IOException {
        write(JSON.createObjectNode().put("say", text));
    }

    public void done(JsonNode answer) throws IOException {
        write(JSON.createObjectNode().set("done", answer));
    }

    /**
     * Sends the last line, unless the client has gone.
     *
     * @param kind for programs; may be empty
     */
    void fail(String kind, String why) {
        ObjectNode error = JSON.createObjectNode().put("error", why);
        try {
            write(kind.isEmpty() ? error : error.put("kind", kind));
        } catch (IOException gone) {
            // Nobody is left to tell.
        }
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
                "owner's client");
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

    public void hangUp() {
        try {
            channel.close();
        } catch (IOException e) {
            // It is gone in any case.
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
}
