package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.decision.UndecidedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/** Lets a language model pick the next point of a search; asks once more if its answer is not one of the allowed values. */
@API(status = API.Status.STABLE)
public final class Adviser {
    private static final int ATTEMPTS = 2;
    private static final String TOOL = "run";

    private final LlmMind mind;
    private final ChatPort model;
    private long asked;

    Adviser(LlmMind mind, ChatPort model) {
        this.mind = mind;
        this.model = model;
    }

    /**
     * The next point: for each setting, the index of a value.
     *
     * @param choices the values of each setting, by its key
     * @param results the objective at each point so far
     * @throws UndecidedException if the model gives no such point
     */
    public List<Integer> propose(String aim, Map<String, List<String>> choices, Map<List<Integer>, Double> results) {
        String system =
                "You choose the settings of the next run of a simulated peer-to-peer market for computing time. Choose a combination that has not been run yet.\n\nYour goal: "
                        + mind.goal();
        List<List<String>> values = List.copyOf(choices.values());
        String heading = aim + ". Runs so far, with the values of " + choices.keySet() + ":";
        List<String> runs = new ArrayList<>();
        results.forEach((point, result) -> runs.add(String.format(
                Locale.ROOT,
                "%s gave %.6g",
                IntStream.range(0, values.size())
                        .mapToObj(i -> values.get(i).get(point.get(i)))
                        .toList(),
                result)));
        List<ChatTool> tools = List.of(tool(choices));
        system += "\n\n" + ToolText.of(tools);
        String situation = runs.isEmpty()
                ? heading
                : heading + "\n" + ContextWindow.fit(mind.settings(), system + heading, runs, -1, "");
        long ordinal = asked++;
        String problem = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            String said = attempt == 0 ? situation : Prompt.again(situation, problem);
            ChatReply answer = model.ask(
                    new ChatPort.Caller("adviser", ordinal, attempt),
                    new ChatRequest(mind.settings(), system, said, tools));
            ChatReply reply = LetterCase.corrected(answer, tools);
            List<Integer> point = IntStream.range(0, values.size())
                    .mapToObj(i -> values.get(i)
                            .indexOf(reply.arguments().path(name(i)).asText()))
                    .toList();
            int wrong = point.indexOf(-1);
            if (wrong < 0) {
                return point;
            }
            problem = reply.ending() == ChatReply.Ending.CHOSE
                    ? name(wrong) + " must be one of " + values.get(wrong)
                    : "the model " + reply.ending().words();
        }
        throw new UndecidedException("the adviser of the search gave no usable answer: " + problem);
    }

    /** Servers refuse the brackets of a dotted key in the name of a parameter. */
    private static String name(int setting) {
        return "setting_" + (setting + 1);
    }

    private ChatTool tool(Map<String, List<String>> choices) {
        ObjectNode schema = Json.object().put("type", "object").put("additionalProperties", false);
        ObjectNode properties = schema.putObject("properties");
        ArrayNode required = schema.putArray("required");
        choices.forEach((key, values) -> {
            String name = name(required.size());
            ArrayNode allowed = properties
                    .putObject(name)
                    .put("type", "string")
                    .put("description", key + ", one of " + String.join(", ", values))
                    .putArray("enum");
            values.forEach(allowed::add);
            required.add(name);
        });
        return new ChatTool(TOOL, "Run the simulation with these values", schema);
    }
}
