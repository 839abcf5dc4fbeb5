package io.omerta.cli.results;

import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.run.compare.RunComparison;
import io.omerta.scenarios.run.compare.TracedEvent;
import org.jspecify.annotations.Nullable;

/** Shows where two runs part. */
final class DivergenceText {
    private final Terminal terminal;

    DivergenceText(Terminal terminal) {
        this.terminal = terminal;
    }

    void print(String one, String two, RunComparison.Divergence divergence) {
        String variant = divergence.variant().isEmpty() ? "" : " of variant " + divergence.variant();
        terminal.out().println("different: first in replication " + divergence.replication() + variant);
        if (divergence.first() == null && divergence.second() == null) {
            terminal.out().println("  both are identical when rerun now: the recorded difference cannot be reproduced");
            return;
        }
        for (TracedEvent event : divergence.common()) {
            terminal.out().println("  both  " + event.text());
        }
        terminal.out().println("  < " + one + "  " + text(divergence.first()));
        terminal.out().println("  > " + two + "  " + text(divergence.second()));
        if (!divergence.numbering().isEmpty()) {
            terminal.out().println(divergence.numbering());
        }
    }

    private static String text(@Nullable TracedEvent event) {
        return event == null ? "no further events" : event.text();
    }
}
