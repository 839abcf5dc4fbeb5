package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.omerta.protocol.explore.Report;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Explores transactions 00, 01 and 05 with liars, or with two lost messages, as far as a number of
 * states allows, and writes how far that is. By hand, since it takes long:
 *
 * <pre>mvn -q -pl protocol test -Dtest=ExplorationReport -Domerta.exploration=300000</pre>
 *
 * <p>With {@code -Domerta.exploration.of=01@2} only those whose name contains this.
 */
class ExplorationReport {
    private static final Path FILE = Path.of("target", "exploration-report.txt");

    @Test
    @EnabledIfSystemProperty(named = "omerta.exploration", matches = "[0-9]+")
    void noRunViolatesAnything() throws IOException {
        int states = Integer.getInteger("omerta.exploration", 1);
        String wanted = System.getProperty("omerta.exploration.of", "");
        List<String> lines = new ArrayList<>();
        for (Map.Entry<String, Exploration> each : MoneyExplorations.all().entrySet()) {
            if (!each.getKey().contains(wanted)) {
                continue;
            }
            long begun = System.nanoTime();
            Report report = each.getValue().exploreInDepth(states);
            long seconds = Math.max(1, (System.nanoTime() - begun) / 1_000_000_000);
            lines.add("    " + each.getValue().command());
            lines.add("| " + each.getKey() + " | " + report.verdict() + " | " + report.states() + " | " + report.depth()
                    + " | " + report.states() / seconds + " |");
            lines.add("    never reached: " + report.unreached());
            Files.createDirectories(FILE.getParent());
            Files.write(FILE, lines, StandardCharsets.UTF_8);
            assertNotEquals(
                    Report.Verdict.VIOLATED, report.verdict(), () -> each.getKey() + ": " + report.counterexample());
        }
    }
}
