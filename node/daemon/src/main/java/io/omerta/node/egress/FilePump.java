package io.omerta.node.egress;

import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.CompletionHandler;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/** Sends an {@link OfferedFile} as an HTTP response. Another thread reads it, so that a slow disk holds up no tunnel. */
final class FilePump implements Pump, CompletionHandler<Integer, ByteBuffer> {
    private static final int PIECE_BYTES = 256 << 10;

    private final Stream stream;
    private final LongConsumer sent;
    private final Executor loop;
    private final AsynchronousFileChannel file;
    private final ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
    private long position;
    private boolean isReading;

    /** @param loop runs a step on the tunnels' thread, and then sends what it has written */
    FilePump(Stream stream, OfferedFile offered, Executor loop) throws IOException {
        this.stream = stream;
        this.sent = offered.sent();
        this.loop = loop;
        this.file = AsynchronousFileChannel.open(offered.file());
        piece.put(StandardCharsets.US_ASCII.encode("HTTP/1.0 200 OK\r\nContent-Length: " + file.size() + "\r\n\r\n"))
                .flip();
    }

    @Override
    public void changed() {
        if (!stream.isOpen()) {
            close();
        } else if (!isReading && file.isOpen() && stream.writeWhatFits(piece)) {
            sent.accept(position);
            isReading = true;
            file.read(piece.clear(), position, piece, this);
        }
    }

    @Override
    public void completed(Integer bytes, ByteBuffer read) {
        loop.execute(() -> {
            isReading = false;
            if (bytes < 0 && stream.isOpen()) {
                close();
                stream.end();
            } else {
                position += read.flip().remaining();
                changed();
            }
        });
    }

    @Override
    public void failed(Throwable cause, ByteBuffer read) {
        close();
        loop.execute(() -> stream.reset(Reason.ABORTED));
    }

    @Override
    public void lost(Stream lost, Reason reason) {
        close();
    }

    @Override
    public boolean isOver() {
        return stream.isOver();
    }

    private void close() {
        try {
            file.close();
        } catch (IOException e) {
            // It was only read.
        }
    }
}
