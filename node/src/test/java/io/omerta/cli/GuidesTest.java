package io.omerta.cli;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The getting-started guides. */
class GuidesTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"first-simulation.md", "ci.md", "java.md#your-own-fault"})
    void commandsPrintWhatTheGuideShows(String page) throws IOException {
        new Guide(folder).follow(page);
    }
}
