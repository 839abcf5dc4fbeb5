package io.omerta.scenarios.program;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.omerta.sim.network.lie.Liars;
import io.omerta.sim.random.RandomStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A liar's body: one value is another of its type, or one array lacks its last item. All other bytes stay. */
final class JsonAlteration {
    /** More digits may not fit a long. */
    private static final int DIGITS_MAX = 18;

    /** Bytes that can be replaced, with the token that ends them. */
    private record Place(JsonToken token, int from, int to) {}

    private JsonAlteration() {}

    static Liars.Message of(Liars.Message message, RandomStream stream) {
        Body body = of((Body) Objects.requireNonNull(message.body()), stream);
        return message.with(body.hash(), body);
    }

    static Body of(Body body, RandomStream stream) {
        byte[] json = body.json;
        Place place = draw(json, stream);
        if (place == null) {
            return body;
        }
        String other =
                other(place.token, new String(json, place.from, place.to - place.from, StandardCharsets.UTF_8), stream);
        ByteArrayOutputStream altered = new ByteArrayOutputStream();
        altered.write(json, 0, place.from);
        altered.writeBytes(other.getBytes(StandardCharsets.UTF_8));
        altered.write(json, place.to, json.length - place.to);
        return new Body(altered.toByteArray());
    }

    /** Each place is equally likely (reservoir sampling); null if there is none. */
    private static @Nullable Place draw(byte[] json, RandomStream stream) {
        // For each open array or object: where its last item but one ends, and where its last ends.
        Deque<int[]> ends = new ArrayDeque<>();
        Place drawn = null;
        int places = 0;
        try (JsonParser parser = Effect.JSON.createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                int from = (int) parser.currentTokenLocation().getByteOffset();
                if (token.isStructStart()) {
                    ends.push(new int[] {from + 1, from + 1});
                } else if (token != JsonToken.FIELD_NAME) {
                    parser.finishToken();
                    int to = (int) parser.currentLocation().getByteOffset();
                    Place place = token == JsonToken.VALUE_NULL ? null : new Place(token, from, to);
                    if (token.isStructEnd()) {
                        int[] last = ends.pop();
                        place = token == JsonToken.END_ARRAY && last[0] < last[1]
                                ? new Place(token, last[0], last[1])
                                : null;
                    }
                    drawn = place != null && stream.nextInt(++places) == 0 ? place : drawn;
                    int[] outer = ends.peek();
                    if (outer != null) {
                        outer[0] = outer[1];
                        outer[1] = to;
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a body that was read once cannot be read again", e);
        }
        return drawn;
    }

    private static String other(JsonToken token, String text, RandomStream stream) {
        return switch (token) {
            case VALUE_TRUE -> "false";
            case VALUE_FALSE -> "true";
            case VALUE_STRING -> text.substring(0, text.length() - 1) + "'\"";
            case VALUE_NUMBER_INT -> {
                if (text.length() > DIGITS_MAX) {
                    yield text.substring(0, text.length() - 1) + (char) (text.charAt(text.length() - 1) ^ 1);
                }
                long number = Long.parseLong(text);
                yield Long.toString(number != 0 && stream.nextBoolean() ? number - 1 : number + 1);
            }
            case VALUE_NUMBER_FLOAT -> {
                double number = Double.parseDouble(text);
                yield Double.toString(Double.isFinite(number) && number != 0 ? number / 2 : 1);
            }
            default -> "";
        };
    }
}
