package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.scenarios.suite.AttackRecord;
import io.omerta.scenarios.suite.AttackResult;
import io.omerta.sim.record.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a user does with an attack on protocol v3 that succeeds. */
class V3SuiteCommandsIT {
    private static final String SUITE = "../scenarios/attacks-v3";

    @TempDir
    private Path folder;

    private final Transcript transcript = Transcript.ofFiles();

    @Test
    void aMissingDefenceFailsTheSuiteAndIsNamedInItsReports() throws IOException {
        assertEquals(
                1, run("suite", SUITE, "--only", "L2", "--set", "workload.without=[two-thirds]"), transcript.err());

        for (String report : new String[] {"junit.xml", "results.sarif", "index.html"}) {
            String text = Files.readString(folder.resolve("latest").resolve(report));
            assertTrue(text.contains("a firm payment has lost 30 cr"), report);
        }
    }

    @Test
    void aWinIsMinimisedAndReplays() throws IOException {
        Path smallest = folder.resolve("smallest.yaml");

        int status = omerta(
                "minimize",
                SUITE + "/l06-old-slots.yaml",
                "--variant",
                "without-seal",
                "--runs",
                "60",
                "--to",
                smallest.toString());

        assertEquals(1, status, transcript.err());
        assertFalse(Files.readString(smallest).contains("type: testify"), "the seal alone wins");
        assertEquals(1, run("run", smallest.toString()), transcript.err());
        assertEquals(0, omerta("replay", folder.resolve("latest").toString()), transcript.out() + transcript.err());
    }

    @Test
    void theSuiteFindsThatAChangedProviderNeverCloses() throws IOException {
        String text = ShippedTransactions.CLOSING_V3.source().text();
        Path changed = Files.writeString(
                folder.resolve("02_settlement.omt"),
                text.replace("closing != null and hear_closing(closing)", "false and hear_closing(closing)"));

        assertEquals(1, run("suite", SUITE, "--only", "L16", "--protocol", changed.toString()), transcript.err());
        assertTrue(transcript.out().contains("node_1 lost"), transcript.out());
    }

    /** A lock's price, amount, end and meters, the offer's signature, the rate limit, the senders of stops, and the bound on a count. */
    @Test
    void theSuiteFailsWithoutNineGuardsOfLocksAndMetering() throws IOException {
        String lock = without(
                ShippedTransactions.MONEY_LOCK,
                "and lock.rate == offer.rate",
                "and lock.amount == offer.amount",
                "and END(lock) == offer.serve_until",
                "and lock.meters == offer.meters",
                "and within_rate(message.sender, \"lock\", REQUESTS, RATE_PERIOD)",
                "and VERIFY(provider, quote.signature, \"offer\", HASH(quote.offer))");
        String metering = without(
                        ShippedTransactions.METERING,
                        " and count <= waited + COUNT_SLACK and count <= most + COUNT_SLACK")
                .replace("on STOP when message.sender == consumer", "on STOP")
                .replace("on STOPPED when message.sender == provider", "on STOPPED");

        int status = run(
                "suite",
                SUITE,
                "--only",
                "G1,G2,G4,G5",
                "--no-pictures",
                "--protocol",
                Files.writeString(folder.resolve("00.omt"), lock).toString(),
                "--protocol",
                Files.writeString(folder.resolve("01.omt"), metering).toString());

        assertEquals(1, status, transcript.err());
        for (AttackResult attack : AttackRecord.read(folder.resolve("latest")).attacks()) {
            assertTrue(
                    attack.trials().stream()
                            .anyMatch(trial -> trial.without().isEmpty() && trial.outcome() == Outcome.VIOLATED),
                    attack::toString);
        }
    }

    private static String without(ShippedTransactions transaction, String... guards) {
        String text = transaction.source().text();
        for (String guard : guards) {
            assertTrue(text.contains(guard), guard);
            text = text.replace(guard, "");
        }
        return text;
    }

    @Test
    void anErrorInAChangedTransactionIsNamed() throws IOException {
        String text = ShippedTransactions.CLOSING_V3.source().text();
        Path changed = Files.writeString(folder.resolve("02_settlement.omt"), text + "\nnonsense\n");

        assertEquals(3, run("suite", SUITE, "--only", "L16", "--protocol", changed.toString()));
        assertTrue(transcript.err().contains("transaction 02@3 has an error"), transcript.err());
    }

    @Test
    void aChangedTransactionThatV3DoesNotRunIsRefused() throws IOException {
        String text = ShippedTransactions.CLOSING_V3
                .source()
                .text()
                .replace("transaction 02 version 3", "transaction 02 version 2");
        Path changed = Files.writeString(folder.resolve("02_settlement.omt"), text + "\n");

        assertEquals(3, run("suite", SUITE, "--only", "L16", "--protocol", changed.toString()));
        assertTrue(transcript.err().contains("02@2"), transcript.err());
    }

    private int run(String... arguments) {
        return omerta(Stream.concat(Stream.of(arguments), Stream.of("--threads", "1", "--out", folder.toString()))
                .toArray(String[]::new));
    }

    private int omerta(String... arguments) {
        return Omerta.run(transcript.terminal(), arguments);
    }
}
