package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The whole mutation run of protocol v3. */
@Timeout(3_600)
class V3MutantsIT {
    @Test
    void eachMutantOfARoleThatV3RunsIsNoticedOrAccepted(@TempDir Path folder) {
        Transcript transcript = Transcript.ofFiles();

        int status = Omerta.run(
                transcript.terminal(), "suite", "../scenarios/attacks-v3", "--mutate", "--out", folder.toString());

        assertEquals(0, status, transcript.out() + transcript.err());
        assertTrue(transcript.out().lines().anyMatch("roles that never ran: 05@2 Owner"::equals), transcript.out());
    }
}
