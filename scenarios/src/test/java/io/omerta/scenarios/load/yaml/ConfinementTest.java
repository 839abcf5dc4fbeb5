package io.omerta.scenarios.load.yaml;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfinementTest {
    @TempDir
    private Path folder;

    private Path open;
    private Confinement confinement;

    @BeforeEach
    void openAFolderWithTheResultsInIt() throws IOException {
        open = Files.createDirectory(folder.resolve("open"));
        confinement = new Confinement(List.of(open), open.resolve("out"));
    }

    @Test
    void aPathCountsByWhereItLeads() throws IOException {
        Path closed = Files.createDirectory(folder.resolve("open-not"));
        Files.writeString(closed.resolve("key"), "secret");
        Files.createSymbolicLink(open.resolve("away"), closed);
        Files.createSymbolicLink(closed.resolve("back"), open);
        for (String path : List.of("../open-not/key", "away/key", "away/missing", "away/../key", "missing/../../key")) {
            assertFalse(confinement.reads(open.resolve(path)), path);
        }
        assertTrue(confinement.reads(open.resolve("missing/study.yaml")));
        assertTrue(confinement.reads(closed.resolve("back/study.yaml")));
    }

    @Test
    void nothingThatAnAgentCanHaveWrittenIsRun() {
        assertTrue(confinement.runs(open.resolve("Model.java")));
        assertTrue(confinement.reads(open.resolve("out/written.yaml")));
        assertFalse(confinement.runs(open.resolve("out/written.yaml")));
        assertFalse(confinement.runs(open), "its results are in it");
        assertFalse(confinement.runs(folder.resolve("Model.java")));
    }
}
