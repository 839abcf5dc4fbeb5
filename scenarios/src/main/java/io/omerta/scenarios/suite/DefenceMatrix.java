package io.omerta.scenarios.suite;

import io.omerta.scenarios.suite.AttackResult.Trial;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/** Which attack succeeds without which defence. */
final class DefenceMatrix {
    private static final double SUCCEEDS = 100;

    private final List<AttackResult> attacks;
    private final List<String> defences;

    DefenceMatrix(List<AttackResult> attacks) {
        TreeSet<String> found = new TreeSet<>();
        attacks.forEach(attack -> attack.trials().forEach(trial -> found.addAll(trial.without())));
        this.attacks = attacks;
        this.defences = List.copyOf(found);
    }

    /** A row for each defence: what succeeds without it. None if no defence was ever off. */
    List<Table> tables() {
        List<List<String>> rows = defences.stream()
                .map(defence -> List.of(
                        defence,
                        String.join(
                                "; ",
                                attacks.stream()
                                        .filter(attack -> without(attack, defence).stream()
                                                .anyMatch(trial -> trial.outcome() == Outcome.HELD))
                                        .map(attack -> attack.id() + " " + attack.title())
                                        .toList())))
                .toList();
        return rows.isEmpty()
                ? List.of()
                : List.of(new Table(
                        "defences",
                        "Attacks stopped by each defence",
                        "Attacks that succeed when it is off, alone or together with others.",
                        List.of("defence", "succeeds without it"),
                        rows));
    }

    /** The matrix in colours, defences by attacks. */
    List<Chart> charts() {
        if (defences.isEmpty()) {
            return List.of();
        }
        List<String> rows = new ArrayList<>(List.of("all on"));
        rows.addAll(defences);
        double[][] values = new double[rows.size()][attacks.size()];
        for (int column = 0; column < attacks.size(); column++) {
            AttackResult attack = attacks.get(column);
            values[0][column] = percent(attack.worstDefended().stream().toList());
            for (int row = 1; row < rows.size(); row++) {
                values[row][column] = percent(without(attack, rows.get(row)));
            }
        }
        return List.of(new Chart.HeatMap(
                "defences",
                "How often attacks succeed without a defence",
                "Percentage of seeds in which an attack succeeds; 100 or 0 for claims about means. A dash"
                        + " means untested or inconclusive.",
                "off",
                "attack",
                "success",
                "%",
                rows,
                attacks.stream().map(AttackResult::id).toList(),
                values));
    }

    private static List<Trial> without(AttackResult attack, String defence) {
        return attack.trials().stream()
                .filter(trial -> trial.without().contains(defence))
                .toList();
    }

    /** The most that any of them says; NaN if none is decided. */
    private static double percent(List<Trial> trials) {
        return Arrays.stream(trials.stream()
                        .filter(trial -> trial.outcome() != Outcome.INCONCLUSIVE)
                        .mapToDouble(DefenceMatrix::percent)
                        .toArray())
                .max()
                .orElse(Double.NaN);
    }

    private static double percent(Trial trial) {
        if (trial.seeds() > 0) {
            return 100 * trial.share();
        }
        return trial.isControl() == (trial.outcome() == Outcome.HELD) ? SUCCEEDS : 0;
    }
}
