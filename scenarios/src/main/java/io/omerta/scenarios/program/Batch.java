package io.omerta.scenarios.program;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The event {@code batch} and its answer as lines. */
final class Batch {
    private static final byte[] HEAD = "{\"event\":\"batch\",\"events\":[".getBytes(StandardCharsets.UTF_8);
    private static final byte[] TAIL = "]}\n".getBytes(StandardCharsets.UTF_8);

    /** Leaves the limits to {@link Effect#parse}. */
    private static final JsonFactory JSON = Effect.JSON
            .rebuild()
            .streamReadConstraints(Effect.JSON
                    .streamReadConstraints()
                    .rebuild()
                    .maxNestingDepth(Effect.JSON.streamReadConstraints().getMaxNestingDepth() + 1)
                    .build())
            .build();

    private Batch() {}

    /** @param events each with its line end */
    static byte[] line(List<byte[]> events) {
        int length = HEAD.length + TAIL.length - 1;
        for (byte[] event : events) {
            length += event.length;
        }
        ByteBuffer line = ByteBuffer.allocate(length).put(HEAD);
        for (byte[] event : events) {
            line.put(event, 0, event.length - 1).put((byte) ',');
        }
        return line.position(line.position() - 1).put(TAIL).array();
    }

    /**
     * The answers to the first events, at least one.
     *
     * @throws InvalidAnswer if the line holds anything else
     */
    static List<byte[]> answers(byte[] line, int events) {
        List<byte[]> answers = new ArrayList<>(events);
        try (JsonParser parser = JSON.createParser(line)) {
            if (parser.nextToken() != JsonToken.START_ARRAY
                    || parser.currentLocation().getByteOffset() < 0) {
                throw notAnswers(events);
            }
            while (parser.nextToken() == JsonToken.START_ARRAY && answers.size() < events) {
                int from = (int) parser.currentTokenLocation().getByteOffset();
                answers.add(Arrays.copyOfRange(line, from, (int)
                        parser.skipChildren().currentLocation().getByteOffset()));
            }
            if (answers.isEmpty() || parser.currentToken() != JsonToken.END_ARRAY || parser.nextToken() != null) {
                throw notAnswers(events);
            }
            return answers;
        } catch (IOException notJson) {
            throw notAnswers(events);
        }
    }

    private static InvalidAnswer notAnswers(int events) {
        return new InvalidAnswer("the line is not a JSON array of 1 to " + events + " arrays of effects");
    }
}
