package io.omerta.node.machine;

import io.omerta.protocol.wire.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The head of a file in a tar archive (POSIX pax, and GNU's long names), read just far enough to pass it on or leave it out.
 *
 * @param path from the archive's root, which is {@code /}
 * @param linked the earlier file of which this is another name, if it is one
 * @param bytes of the content, which follows
 * @param head as it stood in the archive
 */
record TarEntry(String path, boolean isFolder, @Nullable String linked, long bytes, ByteString head) {
    static final int BLOCK_BYTES = 512;

    private static final int HEAD_BYTES_MAX = 1 << 20;
    private static final int TYPE_AT = 156;
    private static final int MAGIC_AT = 257;

    /** Reads the next one; null at the end. */
    static @Nullable TarEntry read(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        Map<String, String> extended = new HashMap<>();
        try {
            while (true) {
                byte[] block = in.readNBytes(BLOCK_BYTES);
                if (Arrays.equals(block, new byte[block.length])) {
                    return null;
                }
                if (!text(block, MAGIC_AT, 5).equals("ustar")) {
                    throw new IOException("it is no tar archive");
                }
                head.write(block);
                long bytes = Long.parseUnsignedLong(text(block, 124, 12).strip(), 8);
                byte type = block[TYPE_AT];
                if ("xgLK".indexOf(type) < 0) {
                    String prefix = block[MAGIC_AT + 5] == 0 ? text(block, 345, 155) : "";
                    return new TarEntry(
                            absolute(extended.getOrDefault("path", prefix + "/" + text(block, 0, 100))),
                            type == '5',
                            type == '1' ? absolute(extended.getOrDefault("linkpath", text(block, 157, 100))) : null,
                            Long.parseUnsignedLong(extended.getOrDefault("size", Long.toString(bytes))),
                            ByteString.of(head.toByteArray()));
                }
                if (head.size() + bytes > HEAD_BYTES_MAX) {
                    throw new IOException("a file in it has more than 1 MiB of attributes");
                }
                byte[] more = in.readNBytes((int) padded(bytes));
                head.write(more);
                if (type == 'x') {
                    records(new String(more, 0, (int) bytes, StandardCharsets.ISO_8859_1), extended);
                } else if (type != 'g') {
                    extended.put(type == 'L' ? "path" : "linkpath", text(more, 0, more.length));
                }
            }
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException("it is no tar archive, or a damaged one", e);
        }
    }

    /** Each is its own length, a blank, name=value and the end of a line. */
    private static void records(String text, Map<String, String> into) {
        for (int at = 0; at < text.length(); ) {
            int blank = text.indexOf(' ', at);
            int sign = text.indexOf('=', blank);
            at += Integer.parseInt(text.substring(at, blank));
            into.put(text.substring(blank + 1, sign), text.substring(sign + 1, at - 1));
        }
    }

    private static String text(byte[] block, int at, int length) {
        return new String(block, at, length, StandardCharsets.ISO_8859_1).split("\0", 2)[0];
    }

    static String absolute(String name) {
        return Arrays.stream(name.split("/", -1))
                .filter(step -> !step.isEmpty() && !step.equals("."))
                .collect(Collectors.joining("/", "/", ""));
    }

    private static long padded(long bytes) {
        return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    void skip(InputStream in) throws IOException {
        in.skipNBytes(padded(bytes));
    }

    /** Writes it with its content to another archive. */
    void copy(InputStream in, OutputStream out) throws IOException {
        out.write(head.toByteArray());
        for (long left = padded(bytes); left > 0; ) {
            byte[] piece = in.readNBytes((int) Math.min(left, 64 << 10));
            if (piece.length == 0) {
                throw new EOFException();
            }
            out.write(piece);
            left -= piece.length;
        }
    }
}
