package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.scenarios.load.ModelLoader;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.agents.llm.ChatPort;
import io.omerta.sim.agents.llm.ChatReply;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.redteam.ChallengeLanguage;
import io.omerta.sim.agents.redteam.LlmAttacker;
import io.omerta.sim.agents.redteam.PlanLanguage;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.agents.redteam.legal.LegalMoves;
import io.omerta.sim.agents.redteam.legal.WholePlan;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.MoveKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Draws plans from the schemas that a model gets, and asks the referee. {@code -Domerta.legal.plans=1000} draws more. */
class LegalPlansIT {
    static final LlmMind MIND = ModelLoader.mind(List.of("model=m", "goal=Win."));

    private static final int PLANS = Integer.getInteger("omerta.legal.plans", 0);

    private final Random random = new Random(Long.getLong("omerta.legal.seed", 1));

    static List<String> challenges() {
        return ChallengeLoader.shippedNames();
    }

    private static Challenge challenge(String name) {
        return ChallengeLoader.load(name).challenge().withTimedOutcomes(true);
    }

    @ParameterizedTest
    @MethodSource("challenges")
    void everyInstanceOfTheSchemasOfAChallengeIsLegal(String name) {
        Challenge challenge = challenge(name);

        Set<String> types = drawn(
                new ChallengeLanguage(challenge),
                PLANS == 0 ? 40 : PLANS,
                proposal -> challenge.refusals(proposal.plan()));

        assertEquals(challenge.means().moves().stream().map(MoveKind::word).collect(Collectors.toSet()), types);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        commit/hasty.yaml | adversary={} | partition
        commit/hasty.yaml | network.nodes=150 | partition
        commit/hasty.yaml | adversary={faults: {crash: 1, partition: 2, clock: 1, slow: 1}, max_faults: 2, heal_by: 60 s, controls: [node_2]} | alter
        commit/hasty.yaml | adversary={faults: {crash-stop: 2, disk-loss: 3, drift: 2}, heal_by: 1 s} | clock
        commit/hasty.yaml | adversary={faults: {disk-loss: 2, clock: 2, drift: 1, loss: 2, link: 2, reorder: 1, churn: 1, throttle: 1, recorded-churn: 1}} | link
        commit/hasty.yaml | adversary={faults: {crash-after: 2, delay-message: 2, drop-message: 1, duplicate-message: 1, disk: 1, clog: 1}, heal_by: 20 s} | delay-message
        agents/departures.yaml | adversary={controls: [node_1, node_2]} | lock
        attacks-v3/l17-lying-meters.yaml | adversary={controls: [node_0]} | behave
        hunts/weakened-sessions.yaml | adversary={} | alter
        agents/worst-faults.yaml | adversary={} | withhold
        """)
    void everyInstanceOfTheSchemasOfAScenarioIsLegal(String file, String change, String type) {
        Scenario scenario = ScenarioLoader.load(Path.of(file), List.of(change));
        ScenarioLanguage language = (ScenarioLanguage) ScenarioTarget.of(
                        scenario.variants().isEmpty()
                                ? scenario
                                : scenario.variants().get(0).alone())
                .language();

        Function<Proposal, List<String>> referee =
                proposal -> language.trials().moves().refusals(proposal.entries());

        Set<String> types = drawn(language, PLANS == 0 ? 3 : PLANS / 50, referee);
        // A few plans can miss a type by chance.
        for (int more = 0; more < 50 && !types.contains(type); more++) {
            types.addAll(drawn(language, 1, referee));
        }

        assertTrue(types.contains(type), types.toString());
    }

    @ParameterizedTest
    @CsvSource({"withhold", "alter", "behave", "lock"})
    void theLongestPlanMayHaveMovesOfOneType(String type) {
        Scenario scenario = ScenarioLoader.load(Path.of("agents/worst-faults.yaml"), List.of("adversary={}"));
        scenario = scenario.variants().isEmpty()
                ? scenario
                : scenario.variants().get(0).alone();
        LegalMoves legal = ScenarioTarget.of(scenario).language().legalMoves().orElseThrow();
        JsonNode move = WholePlan.nearest(legal.after(List.of()), Json.object().put(LegalMoves.TYPE, type));

        List<String> refusals = legal.refusals(Collections.nCopies(legal.movesMax(), move));

        assertEquals("", String.join("", refusals));
    }

    /** Returns the types of the moves that the model has made. */
    private Set<String> drawn(PlanLanguage language, int plans, Function<Proposal, List<String>> referee) {
        LlmAttacker attacker = new LlmAttacker(language, MIND, SchemaInstances.model(random));
        LegalMoves legal = language.legalMoves().orElseThrow();
        JsonNode schema = WholePlan.schema(legal);
        Set<String> types = new TreeSet<>();
        for (int i = 0; i < plans; i++) {
            Proposal entered = attacker.propose();
            Proposal given = language.parse(SchemaInstances.draw(schema, random).toString(), "");
            Proposal whole =
                    language.ofLegal(WholePlan.repaired(legal, given.moves()).moves(), "");

            assertEquals("", given.problem());
            assertEquals(List.of(), entered.repairs());
            for (Proposal proposal : List.of(entered, whole)) {
                assertEquals("", proposal.problem() + String.join("", referee.apply(proposal)), proposal::toString);
            }
            entered.moves().forEach(move -> types.add(move.path(LegalMoves.TYPE).asText()));
        }
        return types;
    }

    @Test
    void everyInstanceOfTheSchemaOfAnEconomyIsLegal() {
        LlmAttacker attacker =
                new LlmAttacker(new StrategyLanguage(RuleSet.STANDARD, "", 730), MIND, SchemaInstances.model(random));
        for (int i = 0; i < (PLANS == 0 ? 40 : PLANS); i++) {
            assertEquals("", attacker.propose().problem());
        }
    }

    @Test
    void theSchemaOfAWholePlanHasIllegalInstances() {
        Challenge challenge = challenge("renewal");
        PlanLanguage language = new ChallengeLanguage(challenge);
        JsonNode moves =
                SchemaInstances.draw(language.tool(true).schema(), random).path("moves");

        assertTrue(challenge.refusals(language.parse(moves.toString(), "").plan()).stream()
                .anyMatch(refusal -> !refusal.isEmpty()));
    }

    @Test
    void aRepairNamesEachChangeAndKeepsTheRest() {
        Proposal repaired = new ChallengeLanguage(challenge("unpaid-vm")).repair("""
                [{"type": "withhold", "at": "9 min", "lock": "mine"},
                 {"type": "rent", "at": "3 min", "name": "vm", "by": "thief", "to": "node_0", "amount": "6 cr"},
                 {"type": "withhold", "at": "1 min", "lock": "vm"}]""", "");

        assertEquals(
                "[{'type':'rent','at':'3 min','name':'vm','by':'thief','to':'node_0','amount':'6 cr'}, {'type':'withhold','at':'9 min','lock':'vm'}]",
                repaired.moves().toString().replace('"', '\''));
        assertEquals(
                List.of(
                        "the moves were sorted by time",
                        "move 3 was left out, since \"lock\" must be the name of an earlier entry; this is \"vm\"",
                        "move 1: lock is \"vm\" instead of \"mine\", since \"lock\" must be the name of an earlier entry; this is \"mine\"; so far there are vm"),
                repaired.repairs());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'at': 'soon', 'to': 'node_0', 'amount': '6 cr'",
                "'at': '3 min', 'to': 'node_0', 'amount': '6 credits'",
                "'at': '3 min', 'to': 'nodee_0', 'amount': '6 cr'",
                "'at': '3 min', 'to': 'node_0', 'amount': '6 cr', 'after': ['nodee_0']",
                "'at': '3 min', 'to': 'node_0', 'amount': '6 cr', 'grace': 'yes'",
                "'at': '3 min', 'amount': '6 cr'"
            })
    void aRepairInventsNoValueForOneThatItCannotRead(String fields) {
        PlanLanguage language = new ChallengeLanguage(challenge("unpaid-vm"));
        String plan = ("[{'type': 'wait', 'at': '0 s'}, {'type': 'rent', 'name': 'vm', 'by': 'thief', " + fields + "}]")
                .replace('\'', '"');

        assertEquals(language.parse(plan, ""), language.repair(plan, ""));
    }

    @Test
    void aPlanOfWhichNoMoveWouldRemainIsLeftToTheReferee() {
        PlanLanguage language = new ChallengeLanguage(challenge("renewal"));
        String plan = "[{\"type\": \"claim\", \"at\": \"1 min\", \"lock\": \"a\"}]";

        assertEquals(language.parse(plan, ""), language.repair(plan, ""));
    }

    @Test
    void aRepairLeavesAMoveOutRatherThanChooseAmongSeveralNames() {
        Proposal repaired = new ChallengeLanguage(challenge("renewal")).repair("""
                [{"type": "lock", "at": "1 min", "name": "a", "by": "thief", "to": "mule", "amount": "9 cr"},
                 {"type": "lock", "at": "2 min", "name": "b", "by": "thief", "to": "mule", "amount": "9 cr"},
                 {"type": "claim", "at": "3 min", "lock": "aa"}]""", "");

        assertEquals(2, repaired.moves().size());
        assertTrue(repaired.repairs().get(0).startsWith("move 3 was left out"), repaired::repairsText);
    }

    @Test
    void anIllegalAnswerIsReturnedOnceWithItsReason() {
        List<String> questions = new ArrayList<>();
        ChatPort unenforced = (caller, request) -> {
            questions.add(request.user());
            return new ChatReply(ChatReply.Ending.CHOSE, "wait", Json.object().put("at", "2 h"), "", 0, 0);
        };

        Proposal proposal = new LlmAttacker(new ChallengeLanguage(challenge("unpaid-vm")), MIND, unenforced).propose();

        assertEquals("\"at\" must be 0 s to 1 h", proposal.problem());
        assertEquals(3, questions.size());
        assertTrue(questions.get(2).contains(proposal.problem()));
    }
}
