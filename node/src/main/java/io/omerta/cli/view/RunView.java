package io.omerta.cli.view;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.results.RecordedRun;
import io.omerta.cli.terminal.Terminal;
import io.omerta.reports.RunReport;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.ReplicationRecord;
import io.omerta.scenarios.run.view.ReplicationView;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shows one replication of a recorded run.
 *
 * @param run directory of the run
 * @param variant "" for any
 * @param replication number of it, or -1 for the one in which something was violated first
 */
public record RunView(Path run, String variant, int replication) {
    /** How evidence names a replication. */
    private static final Pattern REPLICATION = Pattern.compile("replication (\\d+)");

    /** Runs it again, writes the page into a folder, and a trace beside it if that is wished for. */
    public void write(Path folder, Showing showing) throws Exception {
        Terminal terminal = showing.terminal();
        RecordedRun recorded = RecordedRun.open(run);
        ReplicationRecord shown = chosen(recorded.recorded().traces());
        String name = (shown.variant().isEmpty() ? "" : shown.variant() + "-")
                + shown.trace().index();
        String subtitle = recorded.scenario().name()
                + (shown.variant().isEmpty() ? "" : ", variant " + shown.variant())
                + ", replication " + shown.trace().index() + ", seed "
                + shown.trace().seed();
        terminal.err().println("running " + subtitle + " again ...");
        ReplicationView.Seen seen = showing.record(
                recorded.scenario().variant(shown.variant()), shown.trace().seed(), subtitle);
        if (!seen.trace().equals(shown.trace().sha256())) {
            List<String> changes = recorded.changes(BuildInfo.ofProcess());
            seen.recording()
                    .warn(Warnings.note("this playback differs from the recorded run: "
                            + (changes.isEmpty() ? "the run is not reproducible" : String.join("; ", changes))));
            terminal.err().println(seen.recording().warning());
        }
        new ViewFile(folder, name).write(seen.recording(), showing);
    }

    ReplicationRecord chosen(List<ReplicationRecord> records) throws IOException {
        Optional<Verdict> violated = replication >= 0 ? Optional.empty() : violated();
        String from = violated.isEmpty() ? variant : subject(violated.get());
        int wanted = violated.map(RunView::place).orElse(Math.max(0, replication));
        return records.stream()
                .filter(record -> from.isEmpty() || record.variant().equals(from))
                .filter(record -> record.trace().index() == wanted)
                .findFirst()
                .orElseThrow(() -> new InvalidInputException(run + " has no replication " + wanted
                        + (from.isEmpty() ? "" : " of a variant " + from) + "; it has "
                        + String.join(
                                ", ",
                                records.stream()
                                        .map(record -> (record.variant() + " "
                                                        + record.trace().index())
                                                .strip())
                                        .limit(20)
                                        .toList())));
    }

    private Optional<Verdict> violated() throws IOException {
        try {
            return RunReport.read(run).verdicts().stream()
                    .filter(verdict -> verdict.outcome() == Outcome.VIOLATED)
                    .filter(verdict -> variant.isEmpty() || subject(verdict).equals(variant))
                    .filter(verdict -> REPLICATION.matcher(verdict.evidence()).find())
                    .findFirst();
        } catch (IllegalArgumentException damaged) {
            return Optional.empty(); // a run whose result is gone can still be repeated
        }
    }

    private static String subject(Verdict verdict) {
        int slash = verdict.id().lastIndexOf('/');
        return slash < 0 ? "" : verdict.id().substring(0, slash);
    }

    private static int place(Verdict verdict) {
        Matcher replication = REPLICATION.matcher(verdict.evidence());
        return replication.find() ? Integer.parseInt(replication.group(1)) : 0;
    }
}
