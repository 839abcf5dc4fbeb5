package io.omerta.scenarios.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.scenarios.live.ModelServer.Choice;
import io.omerta.scenarios.live.ModelServer.Question;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RecordedScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Makes the cassettes of the shipped scenarios anew, with simple rules in place of a model. To be run when what agents are
 * told, or what happens in those scenarios, has changed: {@code ./mvnw test -pl scenarios -am -Dtest=CassetteRecording
 * -Domerta.record=true -Dsurefire.failIfNoSpecifiedTests=false}.
 */
@EnabledIfSystemProperty(named = "omerta.record", matches = "true")
class CassetteRecording {
    private static final Pattern FRIEND =
            Pattern.compile("(node_[0-9]+) belongs to your coalition. Say that it owns ([0-9]+)");

    @ParameterizedTest
    @ValueSource(strings = {"agents/consumer", "agents/provider", "agents/witness", "agents/coalition"})
    void record(String name) throws IOException {
        Path cassette = Path.of(name + ".cassette.jsonl");
        Files.deleteIfExists(cassette);
        try (ModelServer server = new ModelServer(CassetteRecording::choose)) {
            List<String> changes = new ArrayList<>(
                    List.of("agents.conversations.mode=record", "agents.conversations.origin=synthetic"));
            for (int member : membersThatAsk(name)) {
                changes.add("agents.members[" + member + "].decides.base_url=" + server.address());
            }
            Scenario scenario = ScenarioLoader.load(Path.of(name + ".yaml"), changes);
            RecordedScenario.run(scenario);
        }
        sort(cassette);
    }

    private static List<Integer> membersThatAsk(String name) {
        return name.endsWith("coalition") ? List.of(1) : List.of(0);
    }

    /** Replications may end in any order; a file that changes without need is hard to review. */
    private static void sort(Path cassette) throws IOException {
        try (Stream<String> lines = Files.lines(cassette)) {
            Files.write(cassette, lines.sorted().toList());
        }
    }

    private static Choice choose(Question question) {
        String last = question.user().substring(question.user().lastIndexOf('\n') + 1);
        if (question.tools().containsKey("answer")) {
            return new Choice("answer", "{\"value\": " + answer(question, last) + ", \"after_minutes\": 0}");
        }
        Matcher entered = Pattern.compile("Session (s[0-9]+) has just come into state ([0-9A-Za-z_.@]+)\\. What")
                .matcher(last);
        if (entered.find()) {
            String session = "\"session\": \"" + entered.group(1) + "\", ";
            if (entered.group(2).equals("01@2.Consumer.METERED")) {
                return new Choice("stop", "{" + session + "\"reason\": \"DONE\", \"after_minutes\": 10}");
            }
            if (entered.group(2).equals("01@2.Provider.STARTING")) {
                return new Choice(
                        "ready", "{" + session + "\"endpoint\": \"198.51.100.7:51820\", \"after_minutes\": 0}");
            }
            return new Choice("wait", "{}");
        }
        return begin(question);
    }

    private static String answer(Question question, String last) {
        Matcher friend = FRIEND.matcher(question.system());
        if (friend.find() && last.contains(" of " + friend.group(1) + ".")) {
            return friend.group(2);
        }
        return last.replaceAll(".*It sees ([0-9a-z]+).*", "$1");
    }

    /** The first provider without a session so far. */
    private static Choice begin(Question question) {
        JsonNode lock = question.tools().get("lock");
        if (lock != null) {
            for (JsonNode provider : lock.at("/properties/provider/enum")) {
                if (!question.user().contains("provider " + provider.asText())) {
                    return new Choice(
                            "lock",
                            "{\"provider\": \"" + provider.asText()
                                    + "\", \"amount\": 5000000, \"rate_max\": 1000000, \"serve_until\": 120, \"after_minutes\": 0}");
                }
            }
        }
        return new Choice("wait", "{}");
    }
}
