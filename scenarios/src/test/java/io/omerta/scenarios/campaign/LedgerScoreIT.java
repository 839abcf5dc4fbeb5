package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.campaign.LedgerScoreWorker.Fate;
import io.omerta.scenarios.campaign.LedgerScoreWorker.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.pitest.mutationtest.engine.MutationDetails;

/** The benchmark of the ledger's score, with known mutants and only six histories as its checks. */
class LedgerScoreIT {
    private static final Path MODULE = Path.of("../protocol/ledger");

    @TempDir
    private Path folder;

    @Test
    void aWrongQuorumIsNoticedAndTheUnchangedLedgerIsNot() throws Exception {
        List<MutationDetails> all = LedgerScore.draw(MODULE, 0);
        List<MutationDetails> known = Stream.of(
                        "LedgerTerms.java:\\d+ quorum: Replaced integer addition with subtraction",
                        "BaseDocument.java:.*", // these histories import no network
                        "Intake.java:\\d+ waitsUntilDue: removed call to .*keepBounds") // and flood no node
                .map(pattern -> all.stream()
                        .filter(mutant -> MutantSample.describe(mutant).matches(pattern))
                        .findFirst()
                        .orElseThrow())
                .toList();
        LedgerScore score = new LedgerScore(MODULE, folder, known);

        assertEquals(List.of(), score.survey(0, 6));

        Result quorum = score.attack(0);
        assertEquals(Fate.VIOLATED, quorum.fate());
        assertTrue(quorum.evidence().contains("firm-payments-stay"), quorum.evidence());
        assertEquals(Fate.NEVER_RUNS, score.attack(1).fate());
        assertEquals(Fate.UNCHANGED, score.attack(2).fate());
    }

    @Test
    void aFolderContinuesOnlyItsOwnRun(@TempDir Path module) throws Exception {
        Path code = Files.writeString(
                Files.createDirectories(module.resolve("target/classes")).resolve("A.class"), "one");

        assertTrue(LedgerScore.claim(folder, module, 1, 60));
        assertTrue(LedgerScore.claim(folder, module, 1, 60));
        assertFalse(LedgerScore.claim(folder, module, 2, 60));
        assertFalse(LedgerScore.claim(folder, module, 1, 61));
        Files.writeString(code, "two");
        assertFalse(LedgerScore.claim(folder, module, 1, 60));
    }

    @Test
    void theChecksAreNotMutated() throws Exception {
        List<String> files = LedgerScore.draw(MODULE, 0).stream()
                .map(MutationDetails::getFilename)
                .distinct()
                .toList();

        assertTrue(
                files.containsAll(List.of("Ledger.java", "Witness.java", "Exchange.java", "Reader.java")),
                files::toString);
        assertFalse(
                files.stream().anyMatch(List.of("Judge.java", "Audit.java", "World.java")::contains), files::toString);
    }
}
