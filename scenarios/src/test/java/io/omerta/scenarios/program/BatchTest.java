package io.omerta.scenarios.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BatchTest {
    private static final List<String> ANSWERS = List.of(
            "[]",
            "[ ]",
            "[{\"do\":\"send\",\"body\":\"],[\\\"é\"}]",
            "[{\"do\":\"sync\"} , {\"body\":[[],{\"a\":1e999}]}]",
            "[".repeat(1_000) + "]".repeat(1_000));

    @Test
    void eventsBecomeOneLine() {
        assertEquals(
                "{\"event\":\"batch\",\"events\":[{\"a\":1},{}]}\n",
                new String(Batch.line(List.of("{\"a\":1}\n".getBytes(UTF_8), "{}\n".getBytes(UTF_8))), UTF_8));
    }

    @Test
    void answersComeOutByteForByteAndDamageIsRefusedOrLeftToTheirParser() {
        RandomStream random = new RandomStreams(1).stream("answers");
        for (int i = 0; i < 1_000; i++) {
            List<String> answers = Stream.generate(() -> ANSWERS.get(random.nextInt(ANSWERS.size())))
                    .limit(1 + random.nextInt(4))
                    .toList();
            byte[] line = ("[" + String.join(random.nextBoolean() ? "," : " ,\t", answers) + "]").getBytes(UTF_8);
            assertEquals(
                    answers,
                    Batch.answers(line, 4).stream()
                            .map(answer -> new String(answer, UTF_8))
                            .toList());

            line[random.nextInt(line.length)] = (byte) random.nextInt(128);
            try {
                assertTrue(Batch.answers(line, 4).stream().allMatch(answer -> answer[0] == '['));
            } catch (InvalidAnswer refused) {
                assertEquals("the line is not a JSON array of 1 to 4 arrays of effects", refused.getMessage());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "[[],[],[]]", "[{\"do\":\"sync\"}]", "[[]] []", "[[],1]", "[[]"})
    void aLineWithoutOneOrTwoAnswersIsRefused(String line) {
        assertThrows(InvalidAnswer.class, () -> Batch.answers(line.getBytes(UTF_8), 2));
    }
}
