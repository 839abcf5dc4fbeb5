package io.omerta.scenarios.run.warning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.run.verdict.Validity;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WarningIdsTest {
    private static final Pattern ROW = Pattern.compile("^\\| `(\\w+)` \\| \\S.* \\|$", Pattern.MULTILINE);

    @Test
    void theManualExplainsEveryIdAndNoOther() throws IOException {
        String page = Files.readString(Path.of("../docs", "results.md"));
        Map<Boolean, List<String>> ids = Stream.of(WarningId.values())
                .collect(Collectors.partitioningBy(
                        id -> Validity.isVerdict(new Warning(id, "")),
                        Collectors.mapping(WarningId::text, Collectors.toList())));

        assertEquals(ids.get(false), explained(page, "## Warnings"));
        assertEquals(ids.get(true), explained(page, "## Inconclusive runs"));
    }

    private static List<String> explained(String page, String heading) {
        int table = page.indexOf("| id | meaning |", page.indexOf(heading));
        return ROW.matcher(page.substring(table, page.indexOf("\n\n", table)))
                .results()
                .map(row -> row.group(1))
                .toList();
    }
}
