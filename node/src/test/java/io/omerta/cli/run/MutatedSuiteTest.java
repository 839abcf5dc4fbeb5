package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code suite --mutate} on a user's own protocol. */
class MutatedSuiteTest {
    private static final String PROTOCOL = """
            transaction bank "Bank" "Pays small amounts"
            imports limits
            parameters (
                RETRY = 1 seconds "When a client asks again"
            )
            message WITHDRAW from Client to [Bank] (
                amount uint
            )
            actor Client (
                store (
                    tries uint
                )
                trigger ask(bank peer_id, amount uint) in [IDLE]
                state IDLE initial idle
                state COUNTING
                state WAITING
                state DONE terminal
                IDLE -> COUNTING on ask (
                    tries = 0
                    SEND(bank, WITHDRAW { amount amount })
                )
                COUNTING -> COUNTING auto when tries < 2 (
                    tries = tries + 1
                ) else -> WAITING
                WAITING -> WAITING on timeout(RETRY) when tries < 4 (
                    tries = tries + 1
                ) else -> DONE
            )
            actor Bank (
                store (
                    paid uint
                )
                state OPEN initial idle
                state PAID terminal
                state REFUSED terminal
                OPEN -> PAID on WITHDRAW when IS_ALLOWED(message.amount)
                        and message.sender != peer_id (
                    paid = message.amount
                ) else -> REFUSED (
                    paid = 0
                )
            )
            actor Auditor (
                trigger look(depth uint) in [IDLE]
                state IDLE initial idle
                state DONE terminal
                IDLE -> DONE on look when depth > 0
            )
            invariant Covered ( ALL(Bank, b => b.paid == null or b.paid <= 100) )
            """;
    private static final String LIMITS = """
            function IS_ALLOWED(amount uint) -> bool (
                RETURN amount <= 100 # what the bank has
                    and amount != 13
            )
            """;
    private static final String ATTACK = """
            schema_version: 3
            name: overdraw
            replications: 1
            duration: 3 d
            network: {preset: omerta, nodes: 4, loss: off}
            workload:
              type: protocol
              file: ../bank.omt
              sessions: 1
              calls: ["Client.ask(Bank, 500)"]
              count: {asked: WITHDRAW}
            attack:
              id: B1
              attacker: a client
              idea: It asks for too much.
              defence: The bank has a limit.
              happened: [{metric: protocol.asked, over: every, at_least: 1}]
              resisted: [{property: protocol.Covered}]
              controls: [{variant: no-limit, without: limit}]
            variants:
              - {name: too-much}
              - {name: unlucky, set: {workload.calls: ["Client.ask(Bank, 13)"]}}
              - {name: no-limit, set: {workload.file: ../flawed.omt}}
            """;

    private static final String SENDER = "../bank.omt Bank.OPEN -> PAID on WITHDRAW: message.sender != peer_id";
    private static final String ALLOWED = "../bank.omt Bank.OPEN -> PAID on WITHDRAW: IS_ALLOWED(message.amount)";
    private static final String RETRIES = "../bank.omt Client.WAITING -> WAITING on timeout(RETRY): tries < 4";
    private static final String UNLUCKY = "../limits.omt IS_ALLOWED: amount != 13";

    @TempDir
    private Path folder;

    private Transcript transcript = Transcript.ofFiles();

    @BeforeEach
    void writeSuite() throws IOException {
        Files.createDirectory(folder.resolve("attacks"));
        Files.writeString(folder.resolve("bank.omt"), PROTOCOL);
        Files.writeString(folder.resolve("limits.omt"), LIMITS);
        Files.writeString(folder.resolve("flawed.omt"), PROTOCOL.replace("IS_ALLOWED(message.amount)", "true"));
        Files.writeString(folder.resolve("attacks/overdraw.yaml"), ATTACK);
    }

    @Test
    void eachMutantIsCountedByWhatBecameOfItAndSurvivorsAreInEveryReport() throws IOException {
        assertEquals(1, mutate(), transcript.err());

        assertEquals(
                Map.of(
                        "../bank.omt Client.COUNTING -> COUNTING auto: tries < 2",
                        "does_not_compile 0",
                        RETRIES,
                        "hangs 2",
                        ALLOWED,
                        "noticed",
                        SENDER,
                        "survived 0",
                        "../bank.omt Auditor.IDLE -> DONE on look: depth > 0",
                        "not_run 0",
                        "../limits.omt IS_ALLOWED: amount <= 100",
                        "noticed",
                        UNLUCKY,
                        "survived 1"),
                statuses());
        String out = transcript.out();
        assertTrue(out.contains(folder.resolve("bank.omt") + ":37:17: survived: the condition is never false"), out);
        assertTrue(out.contains("7 mutants: 2 noticed, 2 survived, 1 hung, 1 did not compile, 1 in roles"), out);
        assertTrue(out.contains("mutated files: ../bank.omt, ../limits.omt\nroles that never ran: bank Auditor"), out);
        assertTrue(read("index.html").contains("limits.omt:3"));
        assertFalse(read("index.html").matches("(?s).*\\b0 (replications|completed).*"));
        assertTrue(read("index.html").contains("href=\"mutants.json\""));
        assertTrue(read("junit.xml").contains("failures=\"2\""));
        assertTrue(read("junit.xml").contains("limits.omt:3:13"));
        JsonNode last = json("results.sarif").at("/runs/0/results/2/locations/0/physicalLocation");
        assertTrue(last.at("/artifactLocation/uri").asText().endsWith("limits.omt"), last::toString);
        assertEquals(3, last.at("/region/startLine").asInt());
    }

    @Test
    void anAcceptedSurvivorStaysAcceptedWhenLinesMove() throws IOException {
        accept(SENDER, UNLUCKY);
        Files.writeString(folder.resolve("limits.omt"), "# Limits\n\n" + LIMITS.replace("amount != 13", "amount!=13"));

        assertEquals(0, mutate("--mutants", "Bank.", "--mutants", "limits"), transcript.out() + transcript.err());
        assertTrue(transcript.out().contains("4 mutants: 2 noticed, 0 survived, 2 accepted"), transcript.out());
        assertTrue(read("index.html").contains("Nobody loses money."));
    }

    @Test
    void aMutantThatHangsLeavesTheSuiteInconclusive() {
        assertEquals(2, mutate("--mutants", RETRIES), transcript.out() + transcript.err());
        assertTrue(transcript.out().contains("has no verdict. Add a shorter scenario"), transcript.out());
    }

    @Test
    void anAcceptedMutantThatIsGoneOrNoticedIsNamed() throws IOException {
        accept(SENDER, ALLOWED, SENDER.replace("peer_id", "owner"));

        assertEquals(1, mutate("--mutants", "Bank."), transcript.err());
        String out = transcript.out();
        assertTrue(out.contains("accepted.mutants:4: accepted, but it is noticed now, by overdraw/too-much"), out);
        assertTrue(out.contains("accepted.mutants:5: accepted, but no such mutant exists"), out);
    }

    @Test
    void anEntryWithoutAReasonIsRefused() throws IOException {
        Files.writeString(folder.resolve("attacks/accepted.mutants"), "- mutants: ['" + SENDER + "']\n");

        assertEquals(3, mutate());
        assertTrue(transcript.err().contains("accepted.mutants:1"), transcript.err());
        assertTrue(transcript.err().contains("reason"), transcript.err());
    }

    @Test
    void aSuiteThatFailsWithoutMutantsIsRefusedAlsoForAControl() throws IOException {
        Files.writeString(folder.resolve("flawed.omt"), PROTOCOL);

        assertEquals(3, mutate());
        assertTrue(transcript.err().contains("the suite fails without mutants"), transcript.err());
        assertFalse(Files.exists(folder.resolve("out/latest")));
    }

    @Test
    void aControlThatTheMutantChangesNoticesNothing() throws IOException {
        // Only the control asks for 13, and it succeeds only because the bank refuses that.
        Files.writeString(
                folder.resolve("attacks/overdraw.yaml"),
                ATTACK.replace("{asked: WITHDRAW}", "{asked: WITHDRAW, paid: Bank.PAID}")
                        .replace("{property: protocol.Covered}", "{metric: protocol.paid, over: every, at_least: 1}")
                        .replace("Bank, 500", "Bank, 50")
                        .replace("  - {name: no-limit, set: {workload.file: ../flawed.omt}}\n", "")
                        .replace("variant: no-limit", "variant: unlucky"));

        assertEquals(1, mutate("--mutants", UNLUCKY), transcript.err());
        assertEquals(Map.of(UNLUCKY, "survived 0"), statuses());
    }

    @Test
    void aGuardBeforeAnotherAutomaticTransitionIsTriedUnlessItEndsALoop() throws IOException {
        Files.writeString(
                folder.resolve("bank.omt"),
                PROTOCOL.replace("state PAID terminal", "state PAID terminal state WEIGHING state CAPPING")
                        .replace("OPEN -> PAID on WITHDRAW when IS_ALLOWED(message.amount)", """
                                WEIGHING -> CAPPING auto when paid > 1000
                                WEIGHING -> PAID auto when paid <= 100
                                WEIGHING -> REFUSED auto ( paid = 0 )
                                CAPPING -> WEIGHING auto ( paid = 1000 )
                                OPEN -> WEIGHING on WITHDRAW when message.amount != 13"""));

        assertEquals(0, mutate("--mutants", "Bank.WEIGHING"), transcript.out() + transcript.err());
        assertEquals(
                Map.of(
                        "../bank.omt Bank.WEIGHING -> CAPPING auto: paid > 1000", "does_not_compile 0",
                        "../bank.omt Bank.WEIGHING -> PAID auto: paid <= 100", "noticed"),
                statuses());
    }

    @Test
    void aSuiteWhoseInvariantNothingTouchesIsRefusedWithTheCause() throws IOException {
        Files.writeString(folder.resolve("bank.omt"), PROTOCOL.replace("paid = 0", ""));

        assertEquals(3, mutate(), transcript.out());
        assertTrue(transcript.err().contains("no honest step touched a state or variable"), transcript.err());
    }

    @Test
    void mergedShardsGiveWhatOneRunGives() throws IOException {
        Path suite = Files.writeString(
                folder.resolve("all.yaml"),
                "schema_version: 2\nname: all\ntitle: All\nsuite: [attacks/overdraw.yaml]\n");
        String[] command = {
            "suite", suite.toString(), "--mutate", "--mutants", "Bank.OPEN -> PAID", "--mutants", "limits"
        };
        assertEquals(1, omerta(Stream.of(command)), transcript.err());
        String whole = read("mutants.json");

        assertEquals(0, omerta(Stream.concat(Stream.of(command), Stream.of("--shard", "1/2"))), transcript.err());
        assertTrue(transcript.out().contains("shard 1/2: 2 of 2 mutants"), transcript.out());
        String parts;
        try (Stream<Path> inside = Files.list(folder.resolve("out/all-mutants"))) {
            parts = inside.map(Path::toString)
                    .filter(name -> name.contains("parts-"))
                    .findFirst()
                    .orElseThrow();
        }
        assertEquals(3, omerta(Stream.of("merge", parts)));
        assertTrue(transcript.err().contains("2 of 4 mutants are missing"), transcript.err());
        assertTrue(
                transcript.err().contains("--mutants 'Bank.OPEN -> PAID' --mutants limits --shard 2/2"),
                transcript.err());
        assertEquals(0, omerta(Stream.concat(Stream.of(command), Stream.of("--shard", "2/2"))), transcript.err());
        Files.delete(folder.resolve("out/latest/mutants.json"));

        assertEquals(1, omerta(Stream.of("merge", parts)), transcript.err());
        assertEquals(whole, read("mutants.json"));
    }

    private void accept(String... names) throws IOException {
        StringBuilder text = new StringBuilder("- reason: Nobody loses money.\n  mutants:\n");
        Stream.of(names).forEach(name -> text.append("    - '").append(name).append("'\n"));
        Files.writeString(folder.resolve("attacks/accepted.mutants"), text);
    }

    /** With the number of variants that were tried, unless the first to notice has ended that. */
    private Map<String, String> statuses() throws IOException {
        Map<String, String> statuses = new LinkedHashMap<>();
        for (JsonNode mutant : json("mutants.json").get("mutants")) {
            String status = mutant.get("status").asText();
            statuses.put(
                    mutant.get("name").asText(),
                    status.equals("noticed") ? status : status + " " + mutant.get("tried"));
        }
        return statuses;
    }

    private JsonNode json(String file) throws IOException {
        return JsonMapper.builder().build().readTree(read(file));
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve("out/latest").resolve(file));
    }

    private int mutate(String... options) {
        return omerta(Stream.concat(
                Stream.of("suite", folder.resolve("attacks").toString(), "--mutate"), Stream.of(options)));
    }

    private int omerta(Stream<String> arguments) {
        transcript = Transcript.ofFiles();
        Stream<String> common =
                Stream.of("--threads", "1", "--out", folder.resolve("out").toString());
        return Omerta.run(
                transcript.terminal(), Stream.concat(arguments, common).toArray(String[]::new));
    }
}
