package io.omerta.node.container;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;

/** The body of a response. It reports an early end, which HttpURLConnection passes over, and any break as worth a retry. */
final class ResponseBody extends InputStream {
    private final HttpURLConnection response;
    private final InputStream in;
    private long bytes;

    ResponseBody(HttpURLConnection response) throws IOException {
        this.response = response;
        this.in = response.getInputStream();
    }

    /** Whether the server has honoured a Range header. */
    boolean isPartial() throws IOException {
        return response.getResponseCode() == HttpURLConnection.HTTP_PARTIAL;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        try {
            int count = in.read(buffer, offset, length);
            if (count < 0 && bytes < response.getContentLengthLong()) {
                throw new EOFException();
            }
            bytes += Math.max(0, count);
            return count;
        } catch (IOException e) {
            throw new Retries.TransientException(
                    "the connection to " + response.getURL().getAuthority() + " broke; pull again to resume", -1, e);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
