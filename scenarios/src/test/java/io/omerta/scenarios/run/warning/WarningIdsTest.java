package io.omerta.scenarios.run.warning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.record.WarningId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WarningIdsTest {
    private static final Pattern ROW = Pattern.compile("^\\| `(\\w+)` \\| \\S.* \\|$", Pattern.MULTILINE);

    @Test
    void theManualExplainsEveryIdAndNoOther() throws IOException {
        String page = Files.readString(Path.of("docs", "results.md"));
        int table = page.indexOf("| id | meaning |");
        List<String> explained = ROW.matcher(page.substring(table, page.indexOf("\n\n", table)))
                .results()
                .map(row -> row.group(1))
                .toList();

        assertEquals(Stream.of(WarningId.values()).map(WarningId::text).toList(), explained);
    }
}
