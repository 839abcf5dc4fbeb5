package io.omerta.sim.economics.society;

import io.omerta.sim.economics.measure.Inequality;
import io.omerta.sim.economics.society.SocietyHistory.Series;
import io.omerta.sim.record.Chart.Axis;
import io.omerta.sim.study.CountPanel;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.CurvePanel.Curve;
import io.omerta.sim.study.Panel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The charts of a society. */
final class SocietyPanels {
    private static final int MOST_POINTS = 360;
    private static final int LORENZ_STEPS = 50;
    private static final Axis DAYS = Axis.linear("time", "d");
    private static final Axis PURE = Axis.linear("", "");

    private final SocietyHistory history;
    private final int step;
    private final double[] at;

    private SocietyPanels(SocietyHistory history) {
        this.history = history;
        this.step = (history.days() + MOST_POINTS - 1) / MOST_POINTS;
        this.at = new double[(history.days() + step - 1) / step];
        for (int i = 0; i < at.length; i++) {
            at[i] = i * step;
        }
    }

    static List<Panel> of(SocietyHistory history, Society society) {
        SocietyPanels panels = new SocietyPanels(history);
        return List.of(
                panels.trust(), panels.inequality(), lorenz(society), panels.coins(), panels.levers(), minted(society));
    }

    /** What attackers have gained until each day beyond honest use of their machines. */
    static CurvePanel netReturn(SocietyHistory attack, SocietyHistory honest) {
        SocietyPanels panels = new SocietyPanels(attack);
        double[] gains = attack.of(Series.ATTACKERS_GAIN).clone();
        for (int day = 0; day < gains.length; day++) {
            gains[day] -= honest.of(Series.ATTACKERS_GAIN)[day];
        }
        return new CurvePanel(
                "return",
                "Cumulative return of the attack",
                "Attackers' gain so far, minus that of honest use of the same computers with the same random numbers.",
                DAYS,
                Axis.linear("return", "coins"),
                panels.at,
                List.of(new Curve("return", panels.thinned(gains, 1), false)),
                Double.NEGATIVE_INFINITY,
                Double.POSITIVE_INFINITY,
                false);
    }

    /** Consumers come last: they earn no trust by trade, and a report of many variants begins with the first curve. */
    private CurvePanel trust() {
        List<Role> roles = Arrays.stream(Role.values())
                .sorted(Comparator.comparing(role -> role == Role.CONSUMER))
                .toList();
        List<Curve> curves = new ArrayList<>();
        for (Role role : roles) {
            double[] days = history.trust(role);
            if (!Arrays.stream(days).allMatch(Double::isNaN)) {
                curves.add(new Curve(role.plural(), thinned(days, 1), false));
            }
        }
        return panel(
                "trust",
                "Trust by role",
                "Mean trust score of the identities present.",
                Axis.linear("mean trust", ""),
                curves);
    }

    private CurvePanel inequality() {
        return panel(
                "inequality",
                "Inequality and suspicion",
                "Gini coefficient of positive trust scores, and the shares of identities that are in"
                        + " suspected clusters or hoarding.",
                PURE,
                List.of(
                        curve("Gini of trust", Series.GINI, 1),
                        curve("in suspected clusters", Series.CLUSTERS, 1),
                        curve("hoarding", Series.HOARDING, 1)));
    }

    private static CurvePanel lorenz(Society society) {
        double[] parts = IntStream.rangeClosed(0, LORENZ_STEPS)
                .mapToDouble(i -> (double) i / LORENZ_STEPS)
                .toArray();
        List<Curve> curves = new ArrayList<>();
        for (Role role : Role.values()) {
            if (!society.members(role).isEmpty() && role != Role.CONSUMER) {
                curves.add(new Curve(
                        role.plural(),
                        Inequality.lorenz(
                                society.members(role).stream()
                                        .mapToDouble(society::trust)
                                        .toArray(),
                                parts),
                        false));
            }
        }
        curves.add(new Curve("all alike", parts, true));
        return new CurvePanel(
                "lorenz",
                "Lorenz curve of trust by role",
                "Cumulative share of a role's trust on the last day, least trusted first. Consumers earn none by trade.",
                Axis.linear("share of identities", ""),
                Axis.linear("share of trust", ""),
                parts,
                curves,
                0,
                1,
                false);
    }

    private CurvePanel coins() {
        return panel(
                "coins",
                "Supply of coins",
                "Total balances, and coins minted and burnt so far. With conserved coins, balances equal"
                        + " minted minus burnt minus the exchange's stock.",
                Axis.linear("coins", ""),
                List.of(
                        curve("supply", Series.SUPPLY, 1),
                        curve("minted", Series.MINTED, 1),
                        curve("burnt", Series.BURNT, 1)));
    }

    private CurvePanel levers() {
        List<Curve> curves = new ArrayList<>();
        curves.add(lever("k of payments", Series.PAYMENT_K));
        curves.add(lever("k of transfers", Series.TRANSFER_K));
        curves.add(lever("isolation threshold", Series.ISOLATION_THRESHOLD));
        curves.add(lever("tau of transactions", Series.TRANSACTION_TAU));
        curves.add(new Curve("phase, from 0 to 1", phases(), true));
        return panel(
                "levers",
                "Policy parameters",
                "Each relative to its initial value. The phases: genesis, observation from day 90, limited"
                        + " from day 180, automatic from day 365.",
                Axis.linear("relative to the start", ""),
                curves);
    }

    private double[] phases() {
        return Arrays.stream(at)
                .map(day -> (day < 90 ? 0 : day < 180 ? 1 : day < 365 ? 2 : 3) / 3.0)
                .toArray();
    }

    private Curve lever(String name, Series which) {
        return curve(name, which, history.of(which)[0]);
    }

    private Curve curve(String name, Series which, double unit) {
        return new Curve(name, thinned(history.of(which), unit), false);
    }

    private double[] thinned(double[] days, double unit) {
        double[] values = new double[at.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = days[i * step] / unit;
        }
        return values;
    }

    private CurvePanel panel(String id, String title, String caption, Axis y, List<Curve> curves) {
        return new CurvePanel(id, title, caption, DAYS, y, at, curves, 0, Double.POSITIVE_INFINITY, false);
    }

    private static CountPanel minted(Society society) {
        List<Role> roles = Arrays.stream(Role.values())
                .filter(role -> !society.members(role).isEmpty())
                .toList();
        return new CountPanel(
                "minted",
                "Recipients of minted coins",
                "",
                "role",
                Axis.linear("coins", ""),
                roles.stream().map(Role::plural).toList(),
                "minted",
                roles.stream()
                        .mapToDouble(role -> society.members(role).stream()
                                .mapToDouble(society.coins()::minted)
                                .sum())
                        .toArray());
    }
}
