package io.omerta.cli.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(900)
class DevnetSoakIT {
    /** Seven are witnesses, and so everybody's neighbours. Four payments cannot connect the six pairs of the others, and rentals add none. */
    @Test
    void aSmallSoakKillsTheStewardAndLosesNothing() {
        Transcript transcript = Transcript.ofFiles();
        String command = "devnet soak --nodes 11 --neighbours 1 --seconds 2 --payments 4 --rentals 4 --kills 1";
        int status = Omerta.run(transcript.terminal(), command.split(" "));
        String said = transcript.out() + transcript.err();
        assertEquals(0, status, said);
        assertTrue(said.contains("kill 1: node-0") && said.contains("payments: 20 of 20 acknowledged"), said);
        // The witnesses' 21 pairs, and their 28 with the others, were connected before the load.
        assertTrue(said.matches("(?s).*; [1-6] of 55 pairs were never seen as neighbours.*"), said);
        assertTrue(said.contains("held: nothing is lost or doubled in 11 histories"), said);
    }
}
