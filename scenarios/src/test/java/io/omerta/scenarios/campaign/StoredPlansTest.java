package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.agents.llm.ChatReply;
import io.omerta.sim.agents.llm.ChatRequest;
import io.omerta.sim.agents.llm.ChatTool;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.ChallengeLanguage;
import io.omerta.sim.agents.redteam.LlmAttacker;
import io.omerta.sim.agents.redteam.legal.WholePlan;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.run.PlanSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The schemas must not be legal by leaving the attacks out. */
class StoredPlansTest {
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

    @Test
    void eachPlanOfTheSuiteCanBeEntered() throws IOException {
        Set<Plan> seen = new LinkedHashSet<>();
        try (Stream<Path> files = Files.list(Path.of("attacks-v3"))) {
            for (Path file : files.sorted().toList()) {
                if (file.toString().endsWith(".yaml") && Files.readString(file).contains("type: plan")) {
                    plansOf(ScenarioLoader.load(file, List.of()))
                            .filter(spec -> seen.add(spec.plan()))
                            .forEach(spec -> requireExpressible(spec.challenge(), spec.plan()));
                }
            }
        }
        assertTrue(seen.size() >= 30, "only " + seen.size() + " plans");
    }

    private static Stream<PlanSpec> plansOf(Scenario scenario) {
        return Stream.concat(Stream.of(scenario), scenario.variants().stream().map(variant -> variant.alone()))
                .flatMap(each -> each.subject() instanceof Subject.Mesh mesh && mesh.workload() instanceof PlanSpec spec
                        ? Stream.of(spec)
                        : Stream.empty())
                .filter(spec -> !spec.plan().moves().isEmpty());
    }

    @Test
    void theWinAgainstEachFlawOfV3CanBeEntered() throws IOException {
        JsonNode wins;
        try (InputStream in = StoredPlansTest.class.getResourceAsStream("v3-wins.json")) {
            wins = Json.read(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
        int entered = 0;
        for (String name : ChallengeLoader.shippedNames()) {
            Challenge challenge = ChallengeLoader.load(name).challenge();
            for (Flaw flaw : challenge.flaws()) {
                String json = wins.required(flaw.word()).toString();
                requireExpressible(
                        challenge,
                        new ChallengeLanguage(challenge).parse(json, "").plan());
                entered++;
            }
        }
        assertEquals(wins.size(), entered);
    }

    private static void requireExpressible(Challenge challenge, Plan plan) {
        ChallengeLanguage language = new ChallengeLanguage(challenge.withTimedOutcomes(true));
        List<Move> wanted = spelledOut(challenge, plan);

        Plan entered = new LlmAttacker(language, LegalPlansIT.MIND, (caller, request) -> enter(wanted, request))
                .propose()
                .plan();

        assertEquals(wanted, spelledOut(challenge, entered));
        requireInstance(WholePlan.schema(language.legalMoves().orElseThrow()), Json.tree(new Plan(wanted).toData()));
    }

    /** With the names that a model is given, and with defaults in place of lists and flags that are left out. */
    private static List<Move> spelledOut(Challenge challenge, Plan plan) {
        Map<Object, Object> entries = new HashMap<>();
        Map<Object, Object> identities = new HashMap<>();
        List<Move> moves = new ArrayList<>();
        for (Move move : plan.moves()) {
            for (Field field : move.kind().fields()) {
                Object value = move.values().get(field.name());
                boolean isImplied = move.kind() == MoveKind.CLAIM;
                move = move.with(
                        field.name(),
                        switch (field.type()) {
                            case NEW_LOCK -> entries.computeIfAbsent(value, any -> "entry_" + (entries.size() + 1));
                            case NEW_IDENTITY ->
                                identities.computeIfAbsent(value, any -> "sybil_" + (identities.size() + 1));
                            case LOCK -> entries.get(value);
                            case OWN, MEMBER -> identities.getOrDefault(value, value);
                            case HONEST_SET -> move.names(field.name(), challenge.honest());
                            case FLAG -> isImplied ? null : move.flag(field.name());
                            default -> value;
                        });
            }
            moves.add(move);
        }
        return moves;
    }

    /** Answers as a model would that has a plan in mind, and checks each answer against the schema that it was sent. */
    private static ChatReply enter(List<Move> plan, ChatRequest request) {
        String question = request.user();
        int done = (int) question.lines().filter(line -> line.startsWith("  {")).count();
        String action = question.contains("Write your notes")
                ? "notes"
                : done == plan.size() ? "run_plan" : plan.get(done).kind().word();
        ChatTool tool = request.tools().stream()
                .filter(offered -> offered.name().equals(action))
                .findFirst()
                .orElseThrow(() -> new AssertionError(action + " is not offered: " + question));
        ObjectNode answer = Json.object();
        tool.schema().get("properties").fieldNames().forEachRemaining(field -> {
            JsonNode move = Json.tree(plan.get(done).toData());
            JsonNode value = move.path(field);
            if (value.isArray() || value.isBoolean()) {
                answer.set(field, value);
            } else {
                answer.put(field, value.asText("default"));
            }
        });
        requireInstance(tool.schema(), answer);
        return new ChatReply(ChatReply.Ending.CHOSE, action, answer, "", 0, 0);
    }

    private static void requireInstance(JsonNode schema, JsonNode instance) {
        assertEquals(List.of(), SCHEMAS.getSchema(schema).validate(instance), instance::toString);
    }
}
