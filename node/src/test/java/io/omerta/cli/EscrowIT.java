package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples in scenarios/escrow. */
class EscrowIT {
    @TempDir
    Path folder;

    @Test
    void theAttacksAndModelChecksEndAsTheirPageShows() throws IOException {
        new Guide(folder).follow("omt.md#escrow-examples");
    }

    @Test
    void theCheckerFindsAFalseReportIfNoneIsDropped() {
        Transcript transcript = Transcript.ofFiles();

        int status = Omerta.run(
                transcript.terminal(),
                ShellWords.arguments(
                        "omerta check ../scenarios/escrow/attestation.omt --witnesses 2 --set QUORUM=2 --set ROUNDS=1 --set DROPPED=0"
                                + " --byzantine 1 --trigger 'Consumer.rent(Witness, Provider)'"
                                + " --trigger 'Provider.serve(Witness, Consumer)' --trigger 'Witness.watch(Vm, Provider)'"));

        assertEquals(1, status, transcript.out() + transcript.err());
        assertTrue(transcript.out().contains("violated     invariant NotOvercharged"), transcript.out());
    }
}
