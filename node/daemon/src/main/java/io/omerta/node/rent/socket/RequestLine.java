package io.omerta.node.rent.socket;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The first line of a connection, as a stream that ends at a limit: a request is held in the heap several times over. */
final class RequestLine extends InputStream {
    static final int BYTES_MAX = 24 << 20;

    private final InputStream in;
    private long bytes;
    private boolean hasEnded;

    RequestLine(InputStream connection) {
        this.in = new BufferedInputStream(connection);
    }

    @Override
    public int read() throws IOException {
        return bytes > BYTES_MAX ? -1 : next();
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
        int count = 0;
        while (count < length) {
            int octet = read();
            if (octet < 0) {
                return count == 0 ? -1 : count;
            }
            buffer[from + count++] = (byte) octet;
        }
        return count;
    }

    private int next() throws IOException {
        int octet = hasEnded ? -1 : in.read();
        hasEnded = octet < 0 || octet == '\n';
        bytes += hasEnded ? 0 : 1;
        return hasEnded ? -1 : octet;
    }

    /** Skips the rest, without which the client would not get to read an answer. Returns the length of the line. */
    long finish() throws IOException {
        while (next() >= 0) {
            // Only counted.
        }
        return bytes;
    }
}
