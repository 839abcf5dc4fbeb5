package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.cli.terminal.CliExit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times and amounts that cannot be counted are the input's fault, and are told so. */
class LimitsOfRunsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            simblock/propagation-2015 | network.nodes=30;workload.interval=30000 d | a run has 146 years
            economics/double-spend-race | economy.between_regions=400 d | a run has 146 years
            economics/metropolis | economy.money.mint_factor=1e12 | lower economy.money.mint_factor
            economics/metropolis | economy.money={mint_factor: 0, opening_stock: 1e300} | or opening_stock
            commit/commit | workload.parameters.PATIENCE=0 s | make the zero timeout or interval positive
            protocol/happy-path | workload.changes=[{transaction: 01@2, replace: RECEIPT_EVERY = 10, with: RECEIPT_EVERY = 0}] | time stands still
            """)
    void oneMessageNamesTheLimit(String scenario, String changes, String told) {
        List<String> arguments = new ArrayList<>(List.of(
                "run", "../scenarios/" + scenario + ".yaml", "--replications", "1", "--out", folder.toString()));
        for (String change : changes.split(";", -1)) {
            arguments.addAll(List.of("--set", change));
        }
        Transcript transcript = Transcript.ofFiles();

        int exit = Omerta.run(transcript.terminal(), arguments.toArray(String[]::new));

        assertEquals(CliExit.INVALID_INPUT.code(), exit, transcript.err());
        assertTrue(transcript.err().contains(told), transcript.err());
        assertFalse(
                transcript.err().contains("Exception") || transcript.err().contains("stack trace"), transcript.err());
    }
}
