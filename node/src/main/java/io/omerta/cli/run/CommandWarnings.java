package io.omerta.cli.run;

import io.omerta.reports.RunReport;
import io.omerta.reports.chart.Fonts;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The warnings that a command prints on standard error while it works. They are about the command or the computer, so they are no notes
 * of its result, but programs get them with it. Safe for use by several threads.
 */
final class CommandWarnings {
    private final Set<Warning> shown = new LinkedHashSet<>();

    /** Forgets those of an earlier command, and starts with those from loading the scenario. */
    synchronized void begin(List<Warning> ofLoading) {
        shown.clear();
        shown.addAll(ofLoading);
    }

    synchronized void add(Warning warning) {
        shown.add(warning);
    }

    /** @param pictures whether the charts of the result are to be drawn */
    synchronized RunResult addedTo(RunResult result, boolean pictures) {
        List<Warning> all = new ArrayList<>(shown);
        if (pictures && !result.charts().isEmpty() && !Fonts.areThere()) {
            all.add(new Warning(WarningId.NO_FONT, RunReport.NO_PICTURES));
        }
        return result.withUnnoted(all);
    }
}
