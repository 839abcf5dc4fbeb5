package io.omerta.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EffectTest {
    private static final List<String> SCALARS = List.of(
            "0",
            "-1.50e+3",
            "123456789012345678901234567890",
            "true",
            "null",
            "\"\"",
            "\"é\\n\\\"]}\"",
            "\"\\u00e9😀\"");

    private final Random random = new Random(1);

    private String json(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(3)) {
            case 0 -> SCALARS.get(random.nextInt(SCALARS.size()));
            case 1 -> "[" + json(depth - 1) + ", " + json(depth - 1) + "]";
            default -> "{\"body\":" + json(depth - 1) + "}";
        };
    }

    private byte[] send(String body) {
        String blank = " ".repeat(random.nextInt(2));
        List<String> fields =
                new ArrayList<>(List.of("\"do\":\"send\"", "\"to\":1e0", "\"body\":" + blank + body + blank));
        Collections.shuffle(fields, random);
        return ("[{" + String.join(",", fields) + "}]" + (random.nextBoolean() ? "\r" : ""))
                .getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aBodyIsKeptByteForByteInAnyLayout() {
        for (int i = 0; i < 2_000; i++) {
            String body = json(3);
            Effect effect = Effect.parse(send(body)).get(0);
            assertEquals(body, new String(effect.body().json, StandardCharsets.UTF_8));
            assertEquals(1, effect.integer("to", "a node", 1));
            assertTrue(Effect.areAlike(send(body), send(body)));
            assertFalse(Effect.areAlike(send(body), send("7")));
        }
    }

    @Test
    void aHugeBodyIsKeptOrMeetsAStatedLimit() {
        for (String body :
                List.of("9".repeat(5_000_000), "{\"" + "k".repeat(100_000) + "\":0." + "1".repeat(9_000) + "}")) {
            assertEquals(body, new String(Effect.parse(send(body)).get(0).body().json, StandardCharsets.UTF_8));
        }
        assertRefused("more than 1,000 deep", send("[".repeat(1_001) + "]".repeat(1_001)));
        assertRefused("more than 1,000 digits", send("1,\"bytes\":" + "9".repeat(5_000_000)));
    }

    private static void assertRefused(String message, byte[] line) {
        String refusal =
                assertThrows(InvalidAnswer.class, () -> Effect.parse(line)).getMessage();
        assertTrue(refusal.contains(message), refusal);
    }

    @Test
    void anAlteredBodyIsOtherJsonUnlessItHoldsOnlyNull() throws IOException {
        ObjectMapper reference = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        RandomStream stream = new RandomStreams(1).stream("lies");
        for (int i = 0; i < 2_000; i++) {
            String json = json(3);
            Body altered = JsonAlteration.of(new Body(json.getBytes(StandardCharsets.UTF_8)), stream);
            assertEquals(
                    json.matches("(\\{\"body\":)*null}*"),
                    reference.readTree(json).equals(reference.readTree(altered.json)),
                    json);
        }
    }

    @Test
    void aLiarChangesExactlyOneValue() {
        RandomStream stream = new RandomStreams(1).stream("lies");
        Body body = new Body("{\"n\":0,\"v\":[true,\"a\"],\"e\":[]}".getBytes(StandardCharsets.UTF_8));
        assertEquals(
                Set.of(
                        "{\"n\":1,\"v\":[true,\"a\"],\"e\":[]}",
                        "{\"n\":0,\"v\":[false,\"a\"],\"e\":[]}",
                        "{\"n\":0,\"v\":[true,\"a'\"],\"e\":[]}",
                        "{\"n\":0,\"v\":[true],\"e\":[]}"),
                Stream.generate(() -> JsonAlteration.of(body, stream).toString())
                        .limit(100)
                        .collect(Collectors.toSet()));
    }

    @Test
    void aDamagedLineIsRefusedUnlessItIsStillJson() throws IOException {
        ObjectMapper reference = new ObjectMapper();
        for (int i = 0; i < 5_000; i++) {
            byte[] line = send(json(2));
            assertThrows(InvalidAnswer.class, () -> Effect.parse(Arrays.copyOf(line, random.nextInt(line.length - 1))));
            line[random.nextInt(line.length)] = (byte) random.nextInt(128);
            try {
                Body body = Effect.parse(line).get(0).body();
                assertEquals(reference.readTree(line).get(0).get("body"), reference.readTree(body.json));
            } catch (InvalidAnswer refused) {
                assertEquals(1, String.valueOf(refused.getMessage()).lines().count());
            }
        }
    }
}
