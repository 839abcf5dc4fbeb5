package io.omerta.protocol.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/** The one way from the bytes of a file to its text: strict UTF-8, with or without a byte order mark. */
public final class Utf8 {
    /** Bytes that are not UTF-8. The message says where, and what to do. */
    public static final class MalformedException extends CharacterCodingException {
        private static final long serialVersionUID = 1L;

        private final long line;
        private final int column;
        private final String reason;

        private MalformedException(String before, String cause) {
            line = before.chars().filter(c -> c == '\n').count() + 1;
            column = before.codePointCount(before.lastIndexOf('\n') + 1, before.length()) + 1;
            reason = cause + "; save the file as UTF-8";
        }

        /** Such as ":2:7", to follow the name of the file. */
        public String place() {
            return ":" + line + ":" + column;
        }

        /** The message without the place. */
        public String reason() {
            return reason;
        }

        @Override
        public String getMessage() {
            return "line " + line + ": " + reason;
        }
    }

    private Utf8() {}

    /** The text in the bytes of a file. */
    public static String decode(byte[] bytes) throws MalformedException {
        // Without a mark, ASCII in UTF-16 would pass as UTF-8 with zeros.
        if (bytes.length >= 4 && (bytes[0] == 0) != (bytes[1] == 0) && (bytes[0] == 0 ? bytes[2] : bytes[3]) == 0) {
            throw new MalformedException("", "the encoding is UTF-16" + (bytes[0] == 0 ? "BE" : "LE"));
        }
        int start = start(bytes);
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes, start, bytes.length - start);
        // Checked through a small buffer: one for the whole file would double the memory needed.
        CharBuffer out = CharBuffer.allocate(8192);
        CoderResult result;
        do {
            result = decoder.decode(in, out.clear(), true);
        } while (result.isOverflow());
        String text = new String(bytes, start, in.position() - start, StandardCharsets.UTF_8);
        if (result.isError()) {
            ByteOrderMark mark = mark(bytes, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE);
            throw new MalformedException(
                    text,
                    mark != null
                            ? "the encoding is " + mark.getCharsetName()
                            : "byte 0x" + HexFormat.of().toHexDigits(bytes[in.position()]) + " is not UTF-8");
        }
        return text;
    }

    /** Where the text begins, for a reader that goes on after a malformed byte. */
    public static int start(byte[] bytes) {
        ByteOrderMark mark = mark(bytes, ByteOrderMark.UTF_8);
        return mark == null ? 0 : mark.length();
    }

    private static @Nullable ByteOrderMark mark(byte[] bytes, ByteOrderMark... marks) {
        try (BOMInputStream in = BOMInputStream.builder()
                .setInputStream(new ByteArrayInputStream(bytes))
                .setByteOrderMarks(marks)
                .get()) {
            return in.getBOM();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
