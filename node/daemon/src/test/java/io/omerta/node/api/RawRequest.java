package io.omerta.node.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A connection to a node's socket that sends whatever a test wants. */
public final class RawRequest implements Closeable {
    private static final JsonMapper JSON = new JsonMapper();

    private static final int PIECE_CHARS = 1 << 16;

    private final SocketChannel channel;

    public RawRequest(Path socket) throws IOException {
        this.channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
    }

    /** The first line of the answer to a line. */
    public static JsonNode ask(Path socket, Object line) throws IOException {
        try (RawRequest request = new RawRequest(socket)) {
            return request.send(line + "\n").answer();
        }
    }

    public RawRequest send(String text) throws IOException {
        for (int at = 0; at < text.length(); at += PIECE_CHARS) {
            String piece = text.substring(at, Math.min(text.length(), at + PIECE_CHARS));
            channel.write(ByteBuffer.wrap(piece.getBytes(StandardCharsets.UTF_8)));
        }
        return this;
    }

    public JsonNode answer() throws IOException {
        return JSON.readTree(new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8)).readLine());
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
