package io.omerta.cli.results;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.folder.TraceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonPageTest {
    @Test
    void aComparisonNeverReplacesTheReportOfARun(@TempDir Path run) throws IOException {
        ComparisonPage.requireNoRun(run);
        Files.createFile(run.resolve(TraceFile.NAME));

        assertThrows(InvalidInputException.class, () -> ComparisonPage.requireNoRun(run));
    }
}
