package io.omerta.cli.agent;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a host's lines in bounded memory. Of a line beyond the limit it keeps the ids of the requests, so that they can be refused. */
final class HostLines {
    static final int CHARACTERS_MAX = 16 << 20;
    static final int BATCH_MAX = 1_000;

    private static final int ID_CHARACTERS_MAX = 10_000;
    private static final JsonFactory SKIMMER = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(ID_CHARACTERS_MAX)
                    .build())
            .build();

    sealed interface Line {}

    record Whole(String text) implements Line {}

    record TooLong(boolean isBatch, List<Object> ids) implements Line {}

    private final Reader in;
    private final char[] buffer = new char[8 << 10];
    private int position;
    private int end;
    private boolean isLineOver;

    HostLines(InputStream in) {
        this.in = new InputStreamReader(in, StandardCharsets.UTF_8);
    }

    /** Null at the end of the input. */
    @Nullable
    Line next() throws IOException {
        if (!fill()) {
            return null;
        }
        isLineOver = false;
        StringBuilder text = new StringBuilder();
        char[] piece = new char[buffer.length];
        for (int count = readOfLine(piece, 0, piece.length); count >= 0; count = readOfLine(piece, 0, piece.length)) {
            text.append(piece, 0, count);
            if (text.length() > CHARACTERS_MAX) {
                TooLong line = skim(text);
                while (readOfLine(piece, 0, piece.length) >= 0) {
                    // The next message starts after this line.
                }
                return line;
            }
        }
        return new Whole(text.toString());
    }

    private boolean fill() throws IOException {
        if (position == end) {
            position = 0;
            end = Math.max(0, in.read(buffer));
        }
        return position < end;
    }

    private int readOfLine(char[] into, int offset, int length) throws IOException {
        if (isLineOver || !fill()) {
            return -1;
        }
        int count = 0;
        while (count < length && position < end && !isLineOver) {
            char next = buffer[position++];
            isLineOver = next == '\n';
            if (!isLineOver) {
                into[offset + count++] = next;
            }
        }
        return count == 0 ? -1 : count;
    }

    /** Some hosts write the id after the parameters, so the whole line is parsed, without storing its values. */
    private TooLong skim(StringBuilder start) throws IOException {
        List<Object> ids = new ArrayList<>();
        boolean isBatch = false;
        try (JsonParser parser = SKIMMER.createParser(new ResumedLine(start))) {
            isBatch = parser.nextToken() == JsonToken.START_ARRAY;
            if (isBatch) {
                while (ids.size() < BATCH_MAX && parser.nextToken() != JsonToken.END_ARRAY) {
                    collectId(parser, ids);
                }
            } else {
                collectId(parser, ids);
            }
        } catch (JsonProcessingException malformed) {
            // The ids before the flaw are still worth an answer.
        }
        return new TooLong(isBatch, ids);
    }

    private static void collectId(JsonParser parser, List<Object> ids) throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            parser.skipChildren();
            return;
        }
        boolean isFound = false;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            boolean isId = !isFound && parser.currentName().equals("id");
            JsonToken value = parser.nextToken();
            if (isId && (value == JsonToken.VALUE_STRING || value.isNumeric())) {
                ids.add(value.isNumeric() ? parser.getNumberValue() : parser.getText());
                isFound = true;
            }
            parser.skipChildren();
        }
    }

    /** What has been read of the line, and then the rest of it. */
    private final class ResumedLine extends Reader {
        private final StringBuilder start;
        private int given;

        ResumedLine(StringBuilder start) {
            this.start = start;
        }

        @Override
        public int read(char[] into, int offset, int length) throws IOException {
            if (given == start.length()) {
                return readOfLine(into, offset, length);
            }
            int count = Math.min(length, start.length() - given);
            start.getChars(given, given + count, into, offset);
            given += count;
            return count;
        }

        @Override
        public void close() {
            // The host's stream stays open.
        }
    }
}
