package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.LongSimulation;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.scenarios.suite.AttackRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The built-in attack suite, run as a user's CI would run it. */
class ShippedAttacksIT {
    private static final Path ATTACKS = Path.of("..", "scenarios", "attacks");
    private static final Path BASELINE = ATTACKS.resolve("baseline.json");

    @TempDir
    private Path folder;

    private final Transcript transcript = Transcript.ofFiles();

    /** Status 0 rules out inconclusive results. The baseline holds no trace hashes. */
    @Test
    void everyAttackHoldsAndNoneOfTheBaselineIsMissing() throws Exception {
        String out = LongSimulation.output(
                folder, "suite", ATTACKS.toString(), "--no-pictures", "--out=" + folder, "--baseline=" + BASELINE);

        assertEquals(trials(BASELINE), trials(folder.resolve("latest")), "renew the baseline; see docs/ci.md");
        assertTrue(out.contains("retired and not run (the report says why): A1"), out);
    }

    @Test
    void aRemovedDefenceFailsTheSuite() {
        assertEquals(1, suite("--only", "P5", "--set", "workload.without=[recheck]"), transcript.err());
    }

    @Test
    void aWeakenedProtocolFileFailsPlansAndSessions() throws IOException {
        String text = ShippedTransactions.METERING.source().text();
        Path file =
                Files.writeString(folder.resolve("my copy.omt"), text.replace("receipt.lock == lock_hash and ", ""));

        assertEquals(
                1,
                suite("--only", "P5,P6,S31", "--replications", "1", "--protocol", file.toString()),
                transcript.err());
        assertEquals(
                List.of("P5 HELD", "P6 VIOLATED", "S31 VIOLATED"),
                AttackRecord.read(folder.resolve("latest")).attacks().stream()
                        .map(attack -> attack.id() + " " + attack.outcome())
                        .toList());
    }

    @Test
    void aProtocolFileThatCannotBeUsedIsRefused() throws IOException {
        String text = ShippedTransactions.METERING.source().text();

        assertRefused(ShippedTransactions.SETTLEMENT.source().text(), "P6", "is not a file of protocol v2");
        assertRefused(text.substring(0, text.length() / 2), "P6", "has an error");
        assertRefused(text, "S10", "has no attack \"S10\" that runs protocol files");
    }

    private void assertRefused(String text, String only, String message) throws IOException {
        assertEquals(
                3,
                suite(
                        "--only",
                        only,
                        "--protocol",
                        Files.writeString(folder.resolve("changed.omt"), text).toString()));
        assertTrue(transcript.err().contains(message), transcript.err());
    }

    private static List<String> trials(Path results) {
        return AttackRecord.read(results).attacks().stream()
                .flatMap(attack -> attack.trials().stream()
                        .map(trial ->
                                attack.id() + " " + trial.variant() + " " + trial.without() + " " + trial.outcome()))
                .toList();
    }

    private int suite(String... arguments) {
        return Omerta.run(
                transcript.terminal(),
                Stream.concat(
                                Stream.of("suite", ATTACKS.toString(), "--no-pictures", "--out", folder.toString()),
                                Stream.of(arguments))
                        .toArray(String[]::new));
    }
}
