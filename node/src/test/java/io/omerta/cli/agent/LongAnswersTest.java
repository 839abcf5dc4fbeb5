package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LongAnswersTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern NOTE = Pattern.compile("answer_read with id (\\S+) and offset ([0-9]+)");
    private static final Pattern NEXT = Pattern.compile("\n\\.\\.\\. \\(go on with offset ([0-9]+) of [0-9]+\\)$");

    private final LongAnswers answers = new LongAnswers();

    static String numbers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(each -> each + "\n").collect(Collectors.joining());
    }

    private static String fitting(String answer) {
        assertTrue(AnswerSize.tokens(answer) <= AnswerSize.TOKENS_MAX, () -> AnswerSize.tokens(answer) + " tokens");
        return answer;
    }

    /** Follows the note in a text to the end. */
    private String rest(String cut) {
        Matcher note = NOTE.matcher(cut);
        assertTrue(note.find(), cut);
        StringBuilder rest = new StringBuilder();
        for (int offset = Integer.parseInt(note.group(2)); ; ) {
            Matcher next = NEXT.matcher(fitting(answers.read(note.group(1), offset)));
            if (!next.find()) {
                return rest + next.replaceFirst("");
            }
            offset = Integer.parseInt(next.group(1));
            rest.append(next.replaceFirst(""));
        }
    }

    @Test
    void aShortAnswerStaysAsItIs() {
        assertEquals("{ \"a\" : 1.10 }", answers.fit("{ \"a\" : 1.10 }"));
    }

    @Test
    void bothStreamsKeepTheirEndsAndTheRestCanBeRead() throws Exception {
        String whole = numbers(200_000);
        String answer = JSON.writeValueAsString(Map.of("exit_code", 3, "output", whole, "error_output", whole + "why"));

        JsonNode cut = JSON.readTree(fitting(answers.fit(answer)));

        String output = cut.path("output").asText();
        assertEquals(3, cut.path("exit_code").asInt());
        assertTrue(
                cut.path("cut").asBoolean() && cut.path("error_output").asText().endsWith("\n200000\nwhy"));
        assertEquals(whole, output.substring(0, output.indexOf("\n[")) + rest(output));
    }

    @Test
    void aListKeepsItsFirstEntries() throws Exception {
        List<Map<String, Integer>> offers =
                IntStream.range(0, 5_000).mapToObj(each -> Map.of("rank", each)).toList();

        JsonNode shown = JSON.readTree(fitting(answers.fit(JSON.writeValueAsString(Map.of("offers", offers)))))
                .path("offers");

        List<String> others = rest(shown.get(shown.size() - 1).asText()).lines().toList();
        assertEquals("{\"rank\":" + (shown.size() - 1) + "}", others.getFirst());
        assertEquals(5_000, shown.size() - 1 + others.size());
    }

    @Test
    void noCharacterIsSplit() {
        String whole = "a" + "😀".repeat(9_000);

        String cut = fitting(answers.fit(whole));

        assertTrue(StandardCharsets.UTF_8.newEncoder().canEncode(cut));
        assertEquals(whole, cut.substring(0, cut.indexOf("\n[")) + rest(cut));
    }

    @Test
    void anObjectOfManyFieldsAndALongErrorFitToo() throws Exception {
        fitting(answers.fit(JSON.writeValueAsString(
                IntStream.range(0, 9_000).boxed().collect(Collectors.toMap(each -> "k" + each, each -> each)))));
        List<AgentTool> tools =
                answers.around(List.of(new AgentTool("t", "", true, new ToolInput(), (arguments, say) -> {
                    throw new ToolException(numbers(50_000));
                })));

        String error = assertThrows(
                        ToolException.class,
                        () -> Tools.action(tools, "t").run(new ToolArguments(Map.of()), line -> {}))
                .getMessage();

        assertTrue(rest(fitting(error)).endsWith("\n50000\n"));
    }

    @Test
    void oldAnswersAreForgottenAndSayWhatToDo() {
        String first = answers.fit("X".repeat(9 << 20));
        String unused = answers.fit("Y".repeat(9 << 20));

        assertTrue(assertThrows(ToolException.class, () -> rest(first))
                .getMessage()
                .endsWith("repeat the call that gave it"));
    }
}
