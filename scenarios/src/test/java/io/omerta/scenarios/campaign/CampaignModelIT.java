package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.live.ModelServer;
import io.omerta.scenarios.load.ModelLoader;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.llm.Recording;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a campaign sends to a model, and what is kept when it is interrupted. */
class CampaignModelIT {
    private static final String NEW_VERSION =
            "users' cassettes hash this text: restore it, or raise the prompt version";
    private static final ModelServer.Choice WAIT =
            new ModelServer.Choice("plan", "{\"moves\": [{\"type\": \"wait\", \"at\": \"7 h\"}], \"notes\": \"idea\"}");

    @TempDir
    Path out;

    private @Nullable Path cassette;

    private Reported campaign(String challenge, String api, ModelServer server, CancellationToken token)
            throws Exception {
        LlmMind mind = ModelLoader.mind(List.of(
                "model=m",
                "goal=Win.",
                "input_usd=1", // a model with prices writes whole plans
                "api=" + api,
                "base_url=" + server.address() + (api.equals("openai") ? "/v1" : "")));
        RunContext context = new RunContext(
                1,
                new RunCommandLine(List.of("redteam"), "", "", List.of()),
                "build",
                false,
                Clock.systemUTC(),
                (variant, completed, total, events) -> {},
                token,
                variant -> ScenarioReplication.UNWATCHED);
        return Campaign.run(
                ChallengeTarget.of(ChallengeLoader.load(challenge), List.of()).timed(),
                AttackerKind.LLM,
                new CampaignSettings(
                        1,
                        2,
                        Long.MAX_VALUE,
                        new CampaignModel(mind, cassette, false),
                        false,
                        out,
                        "build",
                        context,
                        () -> 0,
                        status -> {}));
    }

    @ParameterizedTest
    @CsvSource({
        "bad-provider, openai, f441dd4a8537",
        "v3-everything, openai, 3d898c4247dd",
        "v3-everything, anthropic, d5681a94c05e"
    })
    void theRequestsKeepTheirCassetteKeys(String challenge, String api, String hash) throws Exception {
        Path file = out.resolve("cassette.jsonl");
        cassette = file;
        try (ModelServer server = new ModelServer(question -> WAIT)) {
            campaign(challenge, api, server, new CancellationToken());
            List<String> keys = Files.readAllLines(file).stream()
                    .map(line -> Recording.ofLine(line).key())
                    .toList();
            assertEquals(2, keys.size());
            assertEquals(hash, Json.sha256(keys.toString()).substring(0, 12), NEW_VERSION);
        }
    }

    @Test
    void anInterruptedRequestLeavesAReportAndTheSamePromptVersionResumes() throws Exception {
        try (ModelServer server = new ModelServer(question -> WAIT)) {
            server.failNext(ModelServer.Fault.SLOW);
            Reported stopped = campaign(
                    "meters",
                    "openai",
                    server,
                    new CancellationToken(() -> !server.seen().isEmpty()));

            assertEquals(RunResult.Completion.INTERRUPTED, stopped.result().completion());
            assertTrue(Files.readString(stopped.folder().resolve("index.html"))
                    .contains("interrupted while a language model was asked"));
            assertTrue(campaign("meters", "openai", server, new CancellationToken())
                    .text()
                    .contains("prompt version 5"));

            Path log = stopped.folder().resolve(Campaign.LOG);
            Files.writeString(log, Files.readString(log).replace("\"prompt_version\":5", "\"prompt_version\":7"));
            Exception refusal = assertThrows(
                    InvalidInputException.class, () -> campaign("meters", "openai", server, new CancellationToken()));
            assertTrue(String.valueOf(refusal.getMessage()).contains("uses prompt version 7"));
        }
    }
}
