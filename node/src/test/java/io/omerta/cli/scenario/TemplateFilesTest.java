package io.omerta.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.cli.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key {@code files} lets a sweep reuse results. Only the author of a program knows whether the list is complete. */
class TemplateFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"scenario", "register", "trader"})
    void aTemplatePromisesNoListOfFiles(String name) throws IOException {
        assertNoPromise(Files.readString(
                Project.ROOT.resolve("node/src/main/resources/io/omerta/cli/scenario/model/python/" + name + ".yaml")));
    }

    @Test
    void norDoesTheScenarioOfAMaelstromNode(@TempDir Path folder) throws IOException {
        Workspace user = new Workspace(folder);
        user.write("node.py", "");
        user.omerta(0, "new maelstrom --to ~/s.yaml ~/node.py -w echo");

        assertNoPromise(user.read("s.yaml"));
    }

    private static void assertNoPromise(String scenario) {
        assertFalse(scenario.replaceAll("#.*", "").contains("files:"), scenario);
    }
}
