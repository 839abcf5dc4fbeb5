package io.omerta.scenarios.campaign;

import io.omerta.sim.record.RunResult;
import java.nio.file.Path;
import java.util.Locale;
import java.util.StringJoiner;

/** A result whose report is in a folder. Its first table is the summary. */
public record Reported(RunResult result, Path folder) {

    /** For a terminal or an agent. */
    public String text() {
        StringJoiner text = new StringJoiner("\n").add(result.highlights().answer());
        result.tables().get(0).rows().forEach(row -> text.add(line(row.get(0), row.get(1))));
        text.add(line("trace", result.manifest().traceSha256()))
                .add(line("report", folder.resolve("index.html").toString()));
        result.warnings().forEach(text::add);
        return text.toString();
    }

    private static String line(String name, String value) {
        return String.format(Locale.ROOT, "%-11s %s", name, value);
    }
}
