package io.omerta.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.campaign.SchemaInstances;
import io.omerta.scenarios.live.ModelServer.Choice;
import io.omerta.scenarios.load.ModelLoader;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.RecordedScenario;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.LegalAction.Parameter;
import io.omerta.sim.agents.decision.Observation;
import io.omerta.sim.agents.llm.Budget;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.HttpPort;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents whose model answers with random instances of the schemas that Anthropic's server gets. */
class LegalDecisionsTest {
    @ParameterizedTest
    @ValueSource(strings = {"consumer", "provider"})
    void noAnswerIsReturnedAsIllegalAndTheCassetteKeepsItsVersion(String name, @TempDir Path folder)
            throws IOException {
        Random random = new Random(Long.getLong("omerta.legal.seed", 1));
        Path file = Path.of("agents", name + ".yaml");
        Path cassette = folder.resolve("cassette.jsonl");
        String replications = "replications=" + Integer.getInteger("omerta.legal.replications", 2);
        try (ModelServer server = new ModelServer(question -> {
            List<String> tools = List.copyOf(question.tools().keySet());
            String tool = tools.get(random.nextInt(tools.size()));
            return new Choice(
                    tool,
                    SchemaInstances.draw(question.tools().get(tool), random).toString());
        })) {
            RecordedScenario.run(ScenarioLoader.load(
                    file,
                    List.of(
                            replications,
                            "agents.conversations={mode: record, cassette: " + cassette + "}",
                            "agents.members[0].decides={type: llm, model: m, goal: Trade., base_url: '"
                                    + server.address() + "'}",
                            "agents.members[0].may={}",
                            "agents.members[0].turns={every: 5 min, count: 4}")));
            server.seen()
                    .forEach(
                            seen -> assertFalse(seen.body().toString().matches(".*\"(minimum|maximum|maxLength)\".*")));
        }
        List<Recording> answers =
                Files.readAllLines(cassette).stream().map(Recording::ofLine).toList();

        assertFalse(answers.isEmpty());
        for (Recording answer : answers) {
            assertTrue(CommonDialect.isSpokenIn(answer));
            assertEquals(
                    0,
                    answer.caller().attempt(),
                    () -> answer.request().path("user").asText());
        }
        assertEquals(
                CommonDialect.OWNER_PROMPT_VERSION,
                ScenarioLoader.load(file, List.of("agents.conversations.cassette=" + cassette))
                        .mesh()
                        .agents()
                        .conversations()
                        .promptVersion());
    }

    @Test
    void aThousandInstancesOfTheSchemasOfEveryKindOfParameterAreLegal() {
        Random random = new Random(1);
        DecisionRequest request = new DecisionRequest(
                "agent",
                0,
                new Observation(
                        0,
                        new Observation.Occasion.Turn(),
                        "me",
                        1,
                        0,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of()),
                List.of(
                        LegalAction.WAIT,
                        new LegalAction(
                                "lock",
                                "Lock",
                                List.of(
                                        new Parameter("provider", new Domain.Choice(List.of("ada", "bo")), null),
                                        new Parameter("amount", new Domain.Range(1, 9_999_950), null),
                                        new Parameter(
                                                "serve_until",
                                                new Domain.Range(0, Long.MAX_VALUE),
                                                new Argument.Whole(7_200_000)),
                                        new Parameter(
                                                "balance", new Domain.Range(Long.MIN_VALUE, Long.MAX_VALUE), null),
                                        new Parameter("endpoint", new Domain.FreeText(10), null),
                                        new Parameter("witnessed", new Domain.YesOrNo(), null)))));
        AtomicInteger questions = new AtomicInteger();
        Conversations.Outside anthropic = new Conversations.Outside() {
            @Override
            public HttpPort http() {
                return call -> {
                    questions.incrementAndGet();
                    JsonNode schema =
                            assertDoesNotThrow(() -> Json.read(call.body())).at("/output_config/format/schema");
                    ObjectNode answer = Json.object()
                            .put("stop_reason", "end_turn")
                            .put("content", SchemaInstances.draw(schema, random).toString());
                    answer.putObject("usage").put("input_tokens", 0).put("output_tokens", 0);
                    return new HttpPort.Answer(200, "", answer.toString());
                };
            }

            @Override
            public String secret(String variable) {
                return "";
            }

            @Override
            public LongConsumer pause() {
                return millis -> {};
            }

            @Override
            public Consumer<Recording> sink() {
                return recording -> {};
            }
        };
        DecisionModel model = new Conversations(
                        new Conversations.Rules(
                                Conversations.Mode.LIVE, "", List.of(), Recording.Origin.SYNTHETIC, Budget.Limits.NONE),
                        anthropic)
                .model(ModelLoader.mind(List.of("model=m", "goal=Rent.")), "agent", 120L);

        for (int i = 1; i <= 1000; i++) {
            assertNull(request.problem(model.decide(request)));
            assertEquals(i, questions.get());
        }
    }

    @Test
    void aCassetteOfAnotherVersionIsRefused() {
        Exception refusal = assertThrows(
                InvalidInputException.class,
                () -> ScenarioLoader.load(
                        Path.of("agents/consumer.yaml"), List.of("agents.conversations.prompt_version=2")));

        assertTrue(refusal.getMessage().contains("the cassette has prompt version"), refusal.getMessage());
    }
}
