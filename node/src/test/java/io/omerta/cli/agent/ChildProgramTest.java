package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.SmallScenario;
import io.omerta.cli.terminal.CliExit;
import io.omerta.scenarios.load.yaml.Confinement;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildProgramTest {
    @Test
    void aRunWhoseTimeIsOverStillSaysWhatItHas(@TempDir Path folder) throws Exception {
        Path scenario = SmallScenario.write(folder, "small.yaml", SmallScenario.GOSSIP);
        ScenarioTools.Output output = new ChildProgram(new Confinement(List.of(), folder))
                .run(
                        List.of(
                                "run",
                                "--out=" + folder,
                                "--replications=100000",
                                "--threads=1",
                                "--set=network.nodes=400",
                                scenario.toString()),
                        15,
                        line -> {});
        assertTrue(output.tookTooLong());
        assertTrue(output.exitCode() > CliExit.INCONCLUSIVE.code(), output.toString());
        assertTrue(output.results().contains("small: interrupted"), output.toString());
    }
}
