package io.omerta.scenarios.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.live.ModelServer;
import io.omerta.scenarios.load.ModelLoader;
import io.omerta.scenarios.load.V2Challenges;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.agents.llm.ChatPort;
import io.omerta.sim.agents.llm.ChatReply;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.llm.Recording;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.CampaignPrompt;
import io.omerta.sim.agents.redteam.ChallengeLanguage;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.network.plan.Challenge;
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
            "users' cassettes hash this text: restore it, or add a prompt version and keep this one for them";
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
                V2Challenges.load(challenge),
                List.of(),
                AttackerKind.LLM,
                new CampaignSettings(
                        1,
                        2,
                        Long.MAX_VALUE,
                        new CampaignModel(mind, cassette),
                        false,
                        out,
                        "build",
                        context,
                        () -> 0,
                        status -> {}));
    }

    @ParameterizedTest
    @CsvSource({
        "1, bad-provider, openai, 156d6a055262",
        "1, double-spend, openai, 513d6ea3b38d",
        "1, meters, openai, c81f11968fbb",
        "1, offline-node, openai, 2ddb1d5c42af",
        "1, slow-gossip, openai, 0d9e1ddc3295",
        "1, strangers, openai, 167bd132b740",
        "1, unpaid-vm, openai, 4c8a4428cfef",
        "1, witnesses, openai, 2925b0caaa5f",
        "1, witnesses, anthropic, 26f915091ee2",
        "2, night, openai, bb0083e7aba5",
        "3, night, openai, a848d2006a94"
    })
    void theRequestsOfEachPromptVersionKeepTheirCassetteKeys(int version, String challenge, String api, String hash)
            throws Exception {
        // Any line with a version's briefing selects that version.
        String briefing =
                CampaignPrompt.briefing(V2Challenges.load(challenge).challenge().withVersion(version));
        List<String> recorded = List.of(new Recording(
                        new ChatPort.Caller("other", 0, 0),
                        Recording.Origin.SYNTHETIC,
                        Json.object().put("system", briefing),
                        new ChatReply(ChatReply.Ending.TALKED, "", Json.object(), "", 0, 0))
                .toLine());
        Path file = Files.write(out.resolve("cassette.jsonl"), recorded);
        cassette = file;
        try (ModelServer server = new ModelServer(question -> WAIT)) {
            campaign(challenge, api, server, new CancellationToken());
            List<String> keys = Files.readAllLines(file).stream()
                    .skip(recorded.size())
                    .map(line -> Recording.ofLine(line).key())
                    .toList();

            assertEquals(2, keys.size());
            assertEquals(hash, Json.sha256(keys.toString()).substring(0, 12), NEW_VERSION);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, ed33fbb91c9a", "2, e88a3c91c118", "3, b8e3e5db05b9"})
    void theFeedbackOfEachPromptVersionKeepsItsWording(int version, String hash) {
        String feedback = feedback(
                        version,
                        "witnesses",
                        """
        [{'type':'identity','at':0,'name':'sybil'}, {'type':'delay','at':0,'lag':60},
         {'type':'lock','at':180,'name':'a','by':'thief','to':'mule','amount':1,'witnesses':['node_1','node_2','node_3','mule','ally']},
         {'type':'lock','at':400,'name':'b','by':'thief','after':'a','to':'mule','amount':60},
         {'type':'countersign','at':500,'lock':'b'}, {'type':'claim','at':500,'lock':'a'},
         {'type':'rent','at':500,'name':'c','by':'sybil','to':'node_0','amount':1}, {'type':'wait','at':600}]""")
                + feedback(
                        version,
                        "unpaid-vm",
                        """
        [{'type':'rent','at':180,'name':'a','by':'thief','to':'node_0','amount':6}, {'type':'withhold','at':600,'lock':'a'}]""")
                + feedback(
                        version,
                        "meters",
                        """
        [{'type':'answer','at':0,'as':'juror','says':'all'}, {'type':'serve','at':180,'by':'host','to':'node_0','outage':60},
         {'type':'serve','at':180,'by':'host','to':'node_1','rate':60}]""")
                + feedback(
                        version,
                        "meters",
                        """
        [{'type':'wait','at':9}, {'type':'wait','at':0}, {'type':'wait'}, {'type':'lock'}, {'type':'serve','at':9,'by':'node_0'}]""")
                + feedback(version, "meters", "[{'type':'wiat'}]");

        assertEquals(hash, Json.sha256(feedback).substring(0, 12), NEW_VERSION + "\n" + feedback);
    }

    private static String feedback(int version, String challenge, String plan) {
        Challenge rules = V2Challenges.load(challenge).challenge().withVersion(version);
        return CampaignPrompt.feedback(
                        Referee.of(rules).judge(1, new ChallengeLanguage(rules).parse(plan.replace('\'', '"'), "")))
                + "\n";
    }

    @Test
    void anInterruptedRequestLeavesAReportAndTheSamePromptVersionResumes() throws Exception {
        try (ModelServer server = new ModelServer(question -> WAIT)) {
            server.failNext(ModelServer.Fault.SLOW);
            Reported stopped = campaign("meters", "openai", server, new CancellationToken(() -> !server.seen()
                    .isEmpty()));

            assertEquals(RunResult.Completion.INTERRUPTED, stopped.result().completion());
            assertTrue(Files.readString(stopped.folder().resolve("index.html"))
                    .contains("interrupted while a language model was asked"));
            assertTrue(campaign("meters", "openai", server, new CancellationToken())
                    .text()
                    .contains("prompt version 3"));

            Path log = stopped.folder().resolve(Campaign.LOG);
            Files.writeString(log, Files.readString(log).replace("\"prompt_version\":3", "\"prompt_version\":7"));
            Exception refusal = assertThrows(
                    InvalidInputException.class, () -> campaign("meters", "openai", server, new CancellationToken()));
            assertTrue(String.valueOf(refusal.getMessage()).contains("uses prompt version 7"));
        }
    }
}
