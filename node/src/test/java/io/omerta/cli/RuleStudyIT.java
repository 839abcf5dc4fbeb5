package io.omerta.cli;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the guide from a question about a rule to a check in CI. */
class RuleStudyIT {
    @Test
    void commandsPrintWhatTheGuideShows(@TempDir Path folder) throws IOException {
        new Guide(folder).follow("rule-study.md");
    }
}
