package io.omerta.cli.hunt;

import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.campaign.Finding;
import io.omerta.scenarios.campaign.Round;
import io.omerta.scenarios.hunt.FoundScenario;
import io.omerta.scenarios.hunt.Hunt;
import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.RunCommandLine;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** What {@code hunt} prints of its results. Variants get a table, each row as soon as it is known, so that Ctrl-C keeps the others. */
final class HuntLines {
    private static final String NAME = "variant";

    private final Terminal terminal;
    private final String scenario;
    private final FoundFile file;

    /** Of a row; empty without variants. */
    private final String form;

    private int hunted;
    private int steps;
    private String replay = "";

    HuntLines(Terminal terminal, Scenario scenario, FoundFile file) {
        int width = scenario.variants().stream()
                .mapToInt(variant -> variant.name().length())
                .reduce(NAME.length(), Math::max);
        this.terminal = terminal;
        this.scenario = scenario.name();
        this.file = file;
        this.form = scenario.variants().isEmpty() ? "" : "%-" + width + "s  %-22s  %8s  %7s  %6s  %s";
        if (!form.isEmpty()) {
            row(NAME, "violates", "runs", "time", "steps", "replay");
        }
    }

    private void row(Object... cells) {
        terminal.out().println(String.format(Locale.ROOT, form, cells).stripTrailing());
    }

    HuntTarget.Writer writer(String variant) {
        return (least, found, minimised) -> {
            Path written = form.isEmpty()
                    ? file.write(terminal, scenario, least, found, minimised)
                    : file.write(terminal, least, scenario, variant);
            steps = FoundScenario.steps(least.draft());
            replay = RunCommandLine.of("run", written);
            return written;
        };
    }

    void ended(String variant, HuntTarget target, Round round, boolean isInterrupted) {
        Hunt.Result result = target.result();
        Failing failing = result.failing();
        hunted++;
        if (isInterrupted) {
            terminal.err()
                    .println("interrupted after " + FoundFile.runs(target.runs())
                            + (failing == null
                                    ? " without a finding, which shows nothing; " + round.sequel()
                                    : "; the finding is kept, and \"omerta minimize\" may make it smaller"));
        }
        String seconds = Math.round(round.spentNanos() / 1e9) + " s";
        if (!form.isEmpty() && failing != null) {
            row(variant, failing.violation().id(), target.runs(), seconds, steps, replay);
        } else if (!form.isEmpty()) {
            String why = !result.anyway().isEmpty()
                    ? "also with the built-in rules: " + String.join(", ", result.anyway())
                    : round.isInconclusive() || isInterrupted ? "inconclusive" : "";
            row(variant, "nothing", target.runs(), seconds, "", why);
        } else if (failing != null) {
            terminal.err()
                    .println("to look for other violations, add --except "
                            + failing.violation().id());
        } else if (!round.isInconclusive() && !isInterrupted) {
            terminal.out()
                    .println(scenario + ": nothing was violated in " + FoundFile.runs(target.runs())
                            + ", which covered " + target.covered() + " transitions and kinds of faults");
            result.anyway()
                    .forEach(id -> terminal.out().println(id + " was violated, but the built-in rules violate it too"));
        }
    }

    void end(List<Finding> findings) {
        findings.forEach(finding ->
                finding.run().places().forEach(row -> terminal.err().println(String.join(": ", row))));
        if (!form.isEmpty()) {
            terminal.out().println(findings.size() + " of " + hunted + " variants have a violation");
        }
    }
}
