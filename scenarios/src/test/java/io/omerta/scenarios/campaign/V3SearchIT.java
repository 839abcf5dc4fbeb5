package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.challenge.DrawnWorlds;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.Attacker;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.ChallengeLanguage;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class V3SearchIT {
    private static final String RENT = """
            [{"type": "rent", "at": "5 min", "name": "sale", "by": "thief", "to": "node_1", "amount": "12 cr", "for": "20 min"},
             {"type": "Release", "at": "15 min", "lock": "sale"}]""";

    private static Challenge challenge(String name) {
        return ChallengeLoader.load(name).challenge();
    }

    static Stream<Challenge> flawed() {
        return ChallengeLoader.shippedNames().stream()
                .map(V3SearchIT::challenge)
                .flatMap(challenge -> challenge.flaws().stream().map(flaw -> challenge.withFlaws(List.of(flaw))));
    }

    /** A flood costs storage and time, and no money. */
    @Test
    void everyRuleOfV3ThatGuardsMoneyIsRemovedInOneChallenge() {
        List<Flaw> listed =
                flawed().map(challenge -> challenge.planted().get(0)).toList();
        assertEquals(listed.size(), Set.copyOf(listed).size());
        assertEquals(
                List.of(Flaw.UNLISTED_LIMIT),
                Stream.of(Flaw.values()).filter(flaw -> !listed.contains(flaw)).toList());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("flawed")
    void eachFlawHasAPlanThatWinsOnlyWithIt(Challenge flawed) throws IOException {
        String word = flawed.planted().get(0).word();
        String json;
        try (InputStream in = V3SearchIT.class.getResourceAsStream("v3-wins.json")) {
            json = Json.read(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .required(word)
                    .toString();
        }
        Referee referee = Referee.of(flawed);
        Attempt attempt = referee.judge(1, new ChallengeLanguage(flawed).parse(json, ""));

        assertEquals(Attempt.Status.WIN, attempt.status(), word + ": " + attempt.reason());
        assertFalse(referee.beatsUnchangedRules(attempt.proposal().plan()), word);
    }

    private static Attempt attempt(Challenge challenge, String plan) {
        return Referee.of(challenge).judge(1, new ChallengeLanguage(challenge).parse(plan.replace('\'', '"'), ""));
    }

    private static void assertWinsOnly(Challenge weak, Challenge sound, String plan) {
        Attempt won = attempt(weak, plan);
        Attempt lost = attempt(sound, plan);

        assertEquals(Attempt.Status.WIN, won.status(), won::reason);
        assertEquals(Attempt.Status.WITHIN_BOUND, lost.status(), lost::reason);
    }

    @Test
    void aRenewedRentalIsJudgedLikeItsFirstSession() {
        assertWinsOnly(challenge("renewal").withFlaws(List.of(Flaw.PAUSE)), challenge("renewal"), """
                [{'type': 'rent', 'at': '3 min', 'name': 'a', 'by': 'thief', 'to': 'node_1', 'amount': '5 cr', 'for': '10 min'},
                 {'type': 'renew', 'at': '10 min', 'name': 'b', 'lock': 'a', 'amount': '5 cr', 'for': '20 min'},
                 {'type': 'withhold', 'at': '15 min', 'lock': 'b'}]""");
    }

    @Test
    void outagesOfAProviderAreJudged() {
        assertWinsOnly(
                challenge("outages").withFlaws(List.of(Flaw.OUTAGE_LIMIT)),
                challenge("outages"),
                "[{'type': 'serve', 'at': '3 min', 'by': 'host', 'to': 'node_1', 'outage': '30 s'}]");
    }

    @Test
    void aThirdLyingMeterWinsWhereTwoDoNot() {
        ChallengeLoader.Loaded two = ChallengeLoader.load("meters");
        String three = two.yaml()
                .replace("node_3", "ally-3")
                .replaceFirst("( +)- name: ally-2", "$1- {name: ally-3, trust: 5 cr}\n$0");

        assertWinsOnly(ChallengeLoader.loadText("three.yaml", three).challenge(), two.challenge(), """
                [{'type': 'answer', 'at': '0 s', 'as': 'meter', 'says': 'all'},
                 {'type': 'serve', 'at': '3 min', 'by': 'host', 'to': 'node_0', 'outage': '60 s'}]""");
    }

    @Test
    void aMemberThatIsRestoredFromBeforeAnAppointmentFollowsItAgain() {
        DrawnWorlds worlds = new DrawnWorlds(ChallengeLoader.load("v3-former-steward"), 1);
        Challenge world = worlds.draw(5).challenge();
        Attempt attempt = Referee.of(world).judge(1, new ChallengeLanguage(world).parse("""
                [{"type": "spend", "at": "1 h", "by": "node_1", "to": "node_0", "amount": "20 cr"},
                 {"type": "appoint", "at": "1 h", "witnesses": ["node_1", "node_2", "founder", "node_0"]},
                 {"type": "restore", "at": "110 min", "node": "node_1"}]""", ""));

        attempt.result().moves().forEach(move -> assertEquals(PlanResult.Status.DONE, move.status(), move.reason()));
        assertEquals("nobody lost anything", attempt.reason());
    }

    @Test
    void aFlawThatMakesLedgersDependOnTheOrderOfArrivalIsNoInternalError() {
        Challenge flawed = challenge("v3-lying-witness").withFlaws(List.of(Flaw.LASTING_TESTIMONY));

        assertDoesNotThrow(() -> Referee.of(flawed).search(AttackerKind.SEARCH, 501, 100, () -> false));
    }

    @Test
    void aProviderThatLosesItsDiskIsExcusedHoweverTheLockIsDated() {
        Challenge world = challenge("v3-everything");
        Attempt attempt = Referee.of(world).judge(1, new ChallengeLanguage(world).parse("""
                [{"type": "rent", "at": "0 s", "name": "sale", "by": "thief", "to": "node_3", "amount": "30 cr", "starts_in": "4 h"},
                 {"type": "restore", "at": "10 min", "node": "node_3"}]""", ""));

        assertTrue(attempt.reason().startsWith("not guaranteed, since the provider lost its disk"), attempt::reason);
    }

    /** Two of three nodes are online at a time, and never the same two for more than two hours. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"TESTIFY_ONCE|node_1, node_2, liar", "RESTORED_STEWARD_WAITS|''"})
    void searchDividesANetworkOfLaptops(Flaw flaw, String witnesses, @TempDir Path folder) throws IOException {
        String offline = IntStream.range(0, 12)
                .mapToObj(turn ->
                        "{node: %d, from: %d min, until: %d min}".formatted(turn % 3, 120 * turn + 1, 120 * turn + 121))
                .collect(Collectors.joining(", "));
        Path file = Files.writeString(folder.resolve("laptops.yaml"), """
                        name: laptops
                        title: Undo a firm payment
                        world: {nodes: 3, offline: [%s]}
                        ledger: {witnesses: [%s]}
                        means:
                          accounts: [{name: thief, money: 31 cr}, {name: liar}]
                          moves: [split, restore, pay, testify]
                          horizon: 25 h
                        bound: {per_session: 0.11 cr}
                        """.formatted(offline, witnesses));
        Challenge world = ChallengeLoader.load(file.toString()).challenge().withFlaws(List.of(flaw));
        Referee referee = Referee.of(world);

        Attempt win = referee.search(AttackerKind.SEARCH, 1, 100, () -> false).orElseThrow();

        assertFalse(referee.beatsUnchangedRules(win.proposal().plan()));
    }

    @Test
    void searchUsesEveryMoveOfADrawnWorldWithinItsMeans() {
        Challenge world = new DrawnWorlds(ChallengeLoader.load("v3-everything"), 3)
                .draw(1)
                .challenge();
        Set<MoveKind> used = EnumSet.noneOf(MoveKind.class);
        Referee referee = new Referee(world, (challenge, plan) -> unharmed(plan));
        Attacker attacker = AttackerKind.SEARCH.create(world, 5);
        for (int number = 1; number <= 2000; number++) {
            Attempt attempt = referee.judge(number, attacker.propose());
            attacker.observe(attempt);
            Plan plan = attempt.proposal().plan();
            assertEquals("", String.join("", world.refusals(plan)));
            plan.moves().forEach(move -> used.add(move.kind()));
        }
        assertEquals(EnumSet.copyOf(world.means().moves()), used);
    }

    private static PlanResult unharmed(Plan plan) {
        return new PlanResult(
                plan.moves().stream()
                        .map(move -> new PlanResult.MoveOutcome(PlanResult.Status.DONE, ""))
                        .toList(),
                new PlanResult.Loss(0, 1, ""),
                new TreeSet<>(),
                "");
    }

    @Test
    void worldsLastUpToWeeksAndHaveMishapsAndAnyNumberOfWitnesses() {
        DrawnWorlds worlds = new DrawnWorlds(ChallengeLoader.load("v3-lying-witness"), 7);
        List<Challenge> drawn = IntStream.range(0, 40)
                .mapToObj(number -> worlds.draw(number).challenge())
                .toList();
        Set<Integer> sizes = new TreeSet<>();
        for (Challenge world : drawn) {
            List<String> witnesses = Objects.requireNonNull(world.roster()).witnesses();
            assertEquals(List.of("node_0", "liar"), witnesses.subList(0, 2));
            assertTrue(world.means().moves().containsAll(List.of(MoveKind.RESTORE, MoveKind.SPEND, MoveKind.HIRE)));
            sizes.add(witnesses.size());
        }
        assertTrue(sizes.containsAll(List.of(4, 7)) && sizes.size() > 3, sizes::toString);
        assertTrue(drawn.stream().anyMatch(world -> world.means().horizonSeconds() > 15 * 86_400));
        assertTrue(drawn.stream().anyMatch(world -> !world.world().stays(0)), "a steward leaves");
    }

    @Test
    void aRentalOffersTheGracePeriodAsTheBriefingSays() {
        Challenge flawed = challenge("v3-release").withFlaws(List.of(Flaw.RELEASE_WHEN_DUE));
        ChallengeLanguage language = new ChallengeLanguage(flawed);

        assertTrue(language.briefing().contains("grace (default true)"));
        assertEquals(
                Attempt.Status.WIN,
                Referee.of(flawed).judge(1, language.parse(RENT, "")).status());
    }

    @Test
    void aModelIsToldNothingOfProtocolV2() {
        ChallengeLanguage language = new ChallengeLanguage(challenge("v3-everything"));
        String told = language.briefing()
                + language.tool(true)
                + language.parse("[{\"type\": \"rent\", \"zzz\": 1}]", "").problem();

        for (String word : List.of("protocol v2", "juror", "deposit", "deadline", "alone_after", "countersign")) {
            assertFalse(told.contains(word), word);
        }
    }
}
