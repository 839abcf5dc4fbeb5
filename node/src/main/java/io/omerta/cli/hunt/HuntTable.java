package io.omerta.cli.hunt;

import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.hunt.FoundScenario;
import io.omerta.scenarios.hunt.Hunt;
import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.run.RunCommandLine;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** What came of hunts for several variants; each line is written as soon as it is known, so that Ctrl-C keeps the others. */
final class HuntTable {
    private static final String NAME = "variant";
    private static final String FORM = "%-22s  %8s  %7s  %6s  %s";

    private final Terminal terminal;
    private final int nameColumns;
    private int hunted;
    private int violated;

    /** @param names of the variants */
    HuntTable(Terminal terminal, List<String> names) {
        this.terminal = terminal;
        this.nameColumns = names.stream().mapToInt(String::length).reduce(NAME.length(), Math::max);
        print(NAME, "violates", "runs", "time", "steps", "replay");
    }

    private void print(String name, Object... cells) {
        String line = String.format(Locale.ROOT, "%-" + nameColumns + "s  " + FORM, concat(name, cells));
        terminal.out().println(line.stripTrailing());
    }

    private static Object[] concat(String name, Object... cells) {
        Object[] all = new Object[cells.length + 1];
        all[0] = name;
        System.arraycopy(cells, 0, all, 1, cells.length);
        return all;
    }

    private static String seconds(long nanos) {
        return Math.round(nanos / 1e9) + " s";
    }

    /**
     * Something was found.
     *
     * @param runs and processor time until then
     */
    void found(String name, long runs, long nanos, Failing least, Path file) {
        hunted++;
        violated++;
        int steps = FoundScenario.steps(least.draft());
        print(name, least.violation().id(), runs, seconds(nanos), steps, RunCommandLine.of("run", file));
    }

    void nothing(String name, long runs, long nanos, Hunt.Result result, boolean isInconclusive) {
        hunted++;
        String why =
                result.anyway().isEmpty() ? "" : "also with the built-in rules: " + String.join(", ", result.anyway());
        print(name, "nothing", runs, seconds(nanos), "", why.isEmpty() && isInconclusive ? "inconclusive" : why);
    }

    /** @return whether anything was found */
    boolean end() {
        terminal.out().println(violated + " of " + hunted + " variants have a violation");
        return violated > 0;
    }
}
