package io.omerta.cli.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class DevnetIT {
    @Test
    void sevenNodesCompleteASessionAndEachRecordingReplays() {
        Transcript transcript = Transcript.ofFiles();

        int status = Omerta.run(transcript.terminal(), "devnet");

        String said = transcript.out() + transcript.err();
        assertEquals(0, status, said);
        assertTrue(said.contains("all 7 nodes count the payment") && said.contains("02@3="), said);
        assertTrue(said.contains("05 health check: all 5 peers of node-1 answer"), said);
        assertEquals(
                7,
                said.lines()
                        .filter(line -> line.contains("replays to the same state"))
                        .count(),
                said);
    }
}
