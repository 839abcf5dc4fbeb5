package io.omerta.cli.view;

import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.ShownProgress;
import io.omerta.cli.terminal.Terminal;
import io.omerta.reports.view.Stretch;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.view.ReplicationView;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * How something is to be shown.
 *
 * @param fromNanos where the page begins; null to have it hold the first violation
 * @param perfetto whether a trace for other programs is written beside it
 */
public record Showing(Terminal terminal, @Nullable Long fromNanos, boolean perfetto) {
    ReplicationView.Seen record(Scenario scenario, long seed, String subtitle) throws Exception {
        try (ProgressLine line = new ProgressLine(terminal)) {
            LongConsumer progress = ShownProgress.ofEvents(line);
            return fromNanos == null
                    ? ReplicationView.record(scenario, seed, subtitle, progress)
                    : ReplicationView.record(scenario, seed, subtitle, stretch(), progress);
        }
    }

    Stretch stretch() {
        return Stretch.from(fromNanos == null ? 0 : fromNanos);
    }
}
