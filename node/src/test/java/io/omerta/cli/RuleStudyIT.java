package io.omerta.cli;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the guide to the economy: a first run, and the way from a question about a rule to a check in CI. */
class RuleStudyIT {
    @Test
    void commandsPrintWhatTheGuideShows(@TempDir Path folder) throws IOException {
        new Guide(folder).follow("economy.md#from-a-rule-to-a-check-in-ci");
    }

    @Test
    void theFirstEconomyPrintsWhatThePageShows(@TempDir Path folder) throws IOException {
        new Guide(folder).follow("economy.md#a-first-run");
    }
}
