package io.omerta.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.Omerta;
import io.omerta.cli.SmallProtocol;
import io.omerta.cli.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckCommandTest {
    /** The host goes where it has heard something, but has not kept it. */
    private static final String FORGETFUL = SmallProtocol.CLEAN.replace("heard = message.word", "");

    @TempDir
    Path folder;

    private Transcript transcript = Transcript.ofFiles();

    private int check(String... arguments) {
        List<String> all = new ArrayList<>(List.of("check"));
        all.addAll(List.of(arguments));
        transcript = Transcript.ofFiles();
        return Omerta.run(transcript.terminal(), all.toArray(String[]::new));
    }

    @Test
    void aSearchThatComesToItsBoundOfStatesSaysWhatToDo() {
        assertEquals(2, check(file(SmallProtocol.CLEAN), "--states", "1"));
        assertTrue(transcript.err().contains("raise --states"), transcript.err());

        assertEquals(0, check(file(SmallProtocol.CLEAN)));
        assertEquals("", transcript.err());
    }

    private String file(String text) {
        return SmallProtocol.write(folder, "protocol.omt", text).toString();
    }

    @Test
    void aProtocolThatHoldsEndsWithZero() {
        String file = file(SmallProtocol.CLEAN);
        assertEquals(0, check(file));
        assertTrue(transcript.out().startsWith(file + ": held, "), transcript.out());
        assertTrue(transcript.out().contains("held         invariant HeardMeansAWord\n"), transcript.out());
        assertEquals("", transcript.err());
    }

    @Test
    void importsAreLookedForWhereTheLinterWouldAndSoInAReplay() throws IOException {
        String patience = "parameters (\n    PATIENCE = 5 seconds\n)\n";
        Path library = Files.createDirectory(folder.resolve("library"));
        Files.writeString(library.resolve("times.omt"), patience);
        String file = file(FORGETFUL.replace(patience, "imports times\n"));
        Path out = folder.resolve("found");

        assertEquals(3, check(file));
        assertEquals(1, check(file, "--root", library.toString(), "--out", out.toString()), transcript.err());
        assertEquals(1, check("--replay", out.resolve("counterexample.txt").toString()), transcript.err());
    }

    /** Who waits for nothing in particular is done at once, but after the deadline the clock says otherwise. */
    @Test
    void aDeadlineIsNotSaidToHoldWhereNoClockRuns() {
        String file = file(
                """
                transaction 91 "Nap" "A sleeper wakes up."

                parameters (
                    NAP = 9 seconds
                    PATIENCE = 5 seconds
                )

                actor Sleeper (
                    trigger lie_down() in [AWAKE]
                    state AWAKE initial idle
                    state ASLEEP
                    state RESTED terminal
                    AWAKE -> ASLEEP on lie_down
                    ASLEEP -> RESTED on timeout(NAP)
                )

                eventually Up within PATIENCE ( ALL(Sleeper, s => s.state != Sleeper.ASLEEP) )
                """);

        assertEquals(0, check(file));
        assertTrue(transcript.out().contains("not checked  eventually Up: "), transcript.out());
        assertEquals(1, check(file, "--timers", "TICKS"));
        assertTrue(transcript.out().contains("violated     eventually Up"), transcript.out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SEND(peer_id, RESULT { votes [own] }) | 1",
                "APPEND(chain, COUNT_MADE { votes [own] }) | 1",
                "SEND(peer_id, RESULT { votes [] }) SEND(peer_id, VOTE { n 1 }) | 0"
            })
    void aVoteThatWasNeverSignedCannotBePassedOn(String action, int exit) {
        String file = file(
                """
                transaction 92 "Votes" "A voter tells its own vote."
                message VOTE from Voter to [Voter] signed ( n uint )
                message RESULT from Voter to [Voter] ( votes list<VOTE> )
                block COUNT_MADE by [Voter] ( votes list<VOTE> )
                actor Voter (
                    store ( own VOTE )
                    trigger go() in [START]
                    state START initial idle
                    state DONE terminal
                    START -> DONE on go ( own = { n 1 } ACTION )
                )
                """
                        .replace("ACTION", action));

        assertEquals(exit, check(file), transcript.out() + transcript.err());
        assertEquals(exit == 1, transcript.out().contains("holds a VOTE without a signature"), transcript.out());
    }

    @Test
    void theCounterexampleOfAnEarlierCheckIsSaidToBeThat() {
        String out = folder.resolve("out").toString();
        assertEquals(1, check(file(FORGETFUL), "--out", out));

        assertEquals(0, check(file(SmallProtocol.CLEAN), "--out", out));
        assertTrue(transcript.err().contains("counterexample.txt is of an earlier check"), transcript.err());
    }

    @Test
    void aViolationIsShownWithItsMovesAndEndsWithOne() {
        assertEquals(1, check(file(FORGETFUL), "--trigger", "Caller.greet(Host, \"hi\")"));
        assertTrue(transcript.out().contains("violated     invariant HeardMeansAWord\n"), transcript.out());
        assertTrue(
                transcript
                        .out()
                        .contains("   1  call Caller.greet(Host, \"hi\")\n"
                                + "   2  deliver Caller -> Host HELLO {word \"hi\"}\n"),
                transcript.out());
    }

    @Test
    void ofTheFilesPropertiesOnlyThoseAreCheckedThatAreNamed() {
        String file = file(FORGETFUL + "\ninvariant Trivial ( true )\n");
        assertEquals(0, check(file, "--property", "Trivial"), transcript.out());
        assertTrue(transcript.out().contains("held         invariant Trivial\n"), transcript.out());
        assertEquals(1, check(file, "--property", "Trivial", "--property", "HeardMeansAWord"), transcript.out());
    }

    @Test
    void aSearchThatGivesUpEndsWithTwo() {
        assertEquals(2, check(file(SmallProtocol.CLEAN), "--depth", "1"));
        assertTrue(transcript.out().contains("not refuted  no deadlock\n"), transcript.out());
    }

    @Test
    void walksGoOnWhereTheSearchGivesUp() {
        assertEquals(1, check(file(FORGETFUL), "--states", "1", "--walks", "50"), transcript.out());
        assertEquals(2, check(file(FORGETFUL), "--states", "1"));
    }

    @Test
    void whatWasTriedIsATableWithItsOptions() throws IOException {
        String out = folder.resolve("out").toString();
        assertEquals(
                2, check(file(SmallProtocol.CLEAN), "--states", "1", "--walks", "3", "--drops", "2", "--out", out));
        List<String> rows = Files.readAllLines(folder.resolve("out/tries.csv"));
        assertTrue(
                rows.get(0).startsWith("try,seed,outcome,violated,kind,states_found,moves_made,longest_run,file,"),
                rows.get(0));
        assertEquals(5, rows.size());
        assertTrue(rows.get(1).startsWith("0,,inconclusive,,exploration,"), rows.get(1));
        assertTrue(rows.get(4).startsWith("3,1,held,,walk,,"), rows.get(4));
        int drops = List.of(rows.get(0).split(",")).indexOf("drops");
        assertEquals("2", rows.get(4).split(",", -1)[drops]);
    }

    @Test
    void aCounterexampleFindsItsProtocolFromAnotherFolder() throws IOException {
        String protocol = file(FORGETFUL);
        assertEquals(1, check(protocol, "--out", folder.resolve("out").toString(), "--drops", "1"));
        Path written = folder.resolve("out/counterexample.txt");
        Files.writeString(written, Files.readString(written).replace(folder + "/", ""));

        assertEquals(1, check("--replay", written.toString()), transcript.err());
        assertTrue(transcript.err().contains("its protocol is taken to be " + protocol), transcript.err());
    }

    @Test
    void aCounterexampleIsReplayedFromItsFile() throws IOException {
        String out = folder.resolve("out").toString();
        assertEquals(1, check(file(FORGETFUL), "--out", out, "--drops", "1"));
        String written = folder.resolve("out").resolve("counterexample.txt").toString();
        assertEquals(
                "replay with: omerta check --replay " + written,
                transcript.err().strip());
        assertTrue(Files.readString(folder.resolve("out").resolve("counterexample.mmd"))
                .startsWith("sequenceDiagram\n"));

        assertEquals(1, check("--replay", written));
        assertTrue(transcript.out().contains("invariant HeardMeansAWord: it does not hold\n"), transcript.out());
        file(SmallProtocol.CLEAN);
        assertEquals(0, check("--replay", written));
        assertTrue(transcript.out().endsWith("after these moves every property holds\n"), transcript.out());
    }

    @Test
    void aReplayPrintsJsonIfAsked() throws JsonProcessingException {
        assertEquals(1, check(file(FORGETFUL), "--out", folder.toString(), "--json"));
        JsonNode found = new JsonMapper().readTree(transcript.out());
        String written = folder.resolve("counterexample.txt").toString();

        assertEquals(1, check("--replay", written, "--json"));
        JsonNode again = new JsonMapper().readTree(transcript.out());
        for (String field : List.of("verdict", "violated", "detail", "moves", "chart")) {
            assertEquals(found.required(field), again.get(field), field);
        }
        file(SmallProtocol.CLEAN);
        assertEquals(0, check("--replay", written, "--json"));
        assertEquals(
                "{\"verdict\":\"held\"}",
                new JsonMapper().readTree(transcript.out()).toString());
    }

    @Test
    void aFileThatIsNoCounterexampleIsRefused() {
        String file = file(SmallProtocol.CLEAN);
        assertEquals(3, check("--replay", file));
        assertTrue(transcript.err().startsWith(file + ":1:1: error: a line begins with"), transcript.err());
    }

    @Test
    void jsonIsForProgramsAndTheSameEveryTime() throws JsonProcessingException {
        String file = file(FORGETFUL);
        assertEquals(1, check(file, "--json"));
        String first = transcript.out();
        JsonNode report = JsonMapper.builder().build().readTree(first);
        assertEquals("violated", report.get("verdict").asText());
        assertEquals("invariant HeardMeansAWord", report.get("violated").asText());
        assertEquals(3, report.get("moves").size());
        check(file, "--json");
        assertEquals(first, transcript.out());
    }

    @Test
    void searchAndWalksAreOneJsonText() throws JsonProcessingException {
        check(file(FORGETFUL), "--states", "1", "--walks", "50", "--json");
        JsonNode report = JsonMapper.builder().build().readTree(transcript.out());
        assertEquals("violated", report.get("verdict").asText());
        assertEquals(1, transcript.out().split("\"verdict\"", -1).length - 1);
    }

    private void assertRefused(String message, String... arguments) {
        assertEquals(3, check(arguments));
        assertEquals("error: " + message, transcript.err().strip());
        assertEquals("", transcript.out());
    }

    @Test
    void whatDoesNotFitTheFileIsToldInOneLine() {
        String file = file(SmallProtocol.CLEAN);
        assertRefused("there is no role Hots; did you mean Host?", file, "--instances", "Hots=2");
        assertRefused("there is no role Witness; there are Caller, Host", file, "--witnesses", "4");
        assertRefused("there is no parameter PATENCE; did you mean PATIENCE?", file, "--set", "PATENCE=1");
        assertRefused(
                "transaction 90 has no property HeardMeansAWorld: did you mean HeardMeansAWord?",
                file,
                "--property",
                "HeardMeansAWorld");
        assertRefused("--byzantine takes N or ROLE=N, not \"many\"", file, "--byzantine", "many");
        assertRefused("--drops, --duplicates, --crashes and --lies are at least 0", file, "--drops", "-1");
    }

    @Test
    void anOptionThatWouldHaveNoEffectIsRefused() {
        String file = file(SmallProtocol.CLEAN);

        assertRefused("--lies needs --byzantine, which says who may lie", file, "--lies", "2");
        assertRefused(
                "--witnesses 3 and --instances Witness=2 differ; give one of them",
                file,
                "--witnesses=3",
                "--instances=Witness=2");
        assertRefused("--walks is at least 0", file, "--walks=-1");
        assertEquals(0, check(file, "--lies", "0"));
    }

    @Test
    void noWitnessesAreNone() {
        String file = file(
                """
                actor Host ( state DONE initial terminal )
                actor Witness ( state DONE initial terminal )
                invariant Witnessed ( LENGTH(Witness) > 0 )
                """);

        assertEquals(0, check(file));
        assertEquals(1, check(file, "--witnesses", "0"), transcript.out());
    }

    @Test
    void aDirectoryOfSeveralFilesIsNotJudgedByItsFirst() {
        file(SmallProtocol.CLEAN);
        assertEquals(0, check(folder.toString()));
        SmallProtocol.write(folder, "second.omt", FORGETFUL);

        assertEquals(3, check(folder.toString()));

        assertTrue(transcript.err().contains("has 2 protocol files, but one is checked at a time"), transcript.err());
    }

    @Test
    void aRandomRunIsAsLongAsTheDepthThatIsGiven() throws JsonProcessingException {
        String file = file(
                """
                parameters ( BEAT = 1 seconds )
                actor Clock (
                    store ( beats uint )
                    state START initial
                    state TICKING idle
                    START -> TICKING auto ( beats = 0 )
                    TICKING -> TICKING on timeout(BEAT) ( beats = beats + 1 )
                )
                invariant Young ( ALL(Clock, c => c.beats < 1200) )
                """);

        assertEquals(2, check(file, "--states", "1", "--walks", "1"), transcript.out());
        assertEquals(2, check(file, "--states", "1", "--walks", "1", "--depth", "1100", "--json"));

        assertTrue(JsonMapper.builder()
                        .build()
                        .readTree(transcript.out())
                        .get("transitions")
                        .asInt()
                >= 1100);
    }

    @Test
    void aReplayTakesNoOptionsButThoseOfItsFile() {
        assertRefused(
                "--set has no effect on --replay, which takes the options that its file has",
                "--replay",
                "counterexample.txt",
                "--set",
                "PATIENCE=1");
    }

    @Test
    void aCounterexampleIsReplayedThoughSomeOfItsOptionsHadNoEffect() throws IOException {
        assertEquals(1, check(file(FORGETFUL), "--out", folder.toString()));
        Path written = folder.resolve("counterexample.txt");
        Files.writeString(written, Files.readString(written) + "argument --lies=2\nargument --witnesses=0\n");

        assertEquals(1, check("--replay", written.toString()), transcript.err());
    }

    @Test
    void aSignatureThatNobodyHasMadeIsAFault() {
        String file = file(
                """
                message VOTE from Voter to [Voter] signed ( n uint )
                actor Voter (
                    store ( own VOTE right bool )
                    state START initial
                    state DONE terminal
                    START -> DONE auto ( own = { n 1 } right = SIGNED_BY(own, peer_id) )
                )
                """);

        assertEquals(1, check(file), transcript.err());

        assertTrue(transcript.out().contains("this VOTE has no signature"), transcript.out());
    }

    @Test
    void aFileWithErrorsIsRefusedWithTheFirst() {
        String file = file(SmallProtocol.BROKEN);
        assertEquals(3, check(file));
        assertTrue(transcript.err().startsWith("error: " + file + ":24:20: error OMT-S01: "), transcript.err());
        assertEquals(1, transcript.err().lines().count());
        assertTrue(transcript.err().strip().endsWith("see \"omerta omt lint " + file + "\""), transcript.err());
    }

    @Test
    void withoutAFileTheHelpIsNamed() {
        assertEquals(3, check());
        assertTrue(transcript.err().strip().endsWith("try \"omerta check --help\""), transcript.err());
    }
}
