package io.omerta.sim.economics.society;

import io.omerta.sim.economics.study.Settings;
import io.omerta.sim.record.Chart.Axis;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.CurvePanel.Curve;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * How the outcome of an attack depends on the one thing in which its attackers differ.
 *
 * @param responses one for each dose, in the order of the doses; NaN where nobody got it, or its attack is still to come
 */
record DoseResponse(Doses doses, double[] responses) {
    static DoseResponse of(Doses doses, SocietyRun attack, SocietyRun honest) {
        return new DoseResponse(
                doses,
                doses.values().stream()
                        .mapToDouble(dose -> attack.hasSeenAttack(dose)
                                ? response(doses, dose, attack.society(), honest.society())
                                : Double.NaN)
                        .toArray());
    }

    private static double response(Doses doses, double dose, Society attack, Society honest) {
        return switch (doses.response()) {
            case RETURN -> netReturn(dose, attack, honest);
            case LOST_TRUST -> lostTrust(dose, attack, honest);
        };
    }

    private static double netReturn(double dose, Society attack, Society honest) {
        return gain(dose, attack) - gain(dose, honest);
    }

    private static double gain(double dose, Society society) {
        return society.population().withDose(Role.ATTACKER, dose).stream()
                .mapToDouble(society::gain)
                .average()
                .orElse(Double.NaN);
    }

    private static double lostTrust(double dose, Society attack, Society honest) {
        return 1 - victimTrust(dose, attack) / victimTrust(dose, honest);
    }

    private static double victimTrust(double dose, Society society) {
        return society.population().withDose(Role.PROVIDER, dose).stream()
                .mapToDouble(society::trust)
                .average()
                .orElse(Double.NaN);
    }

    List<Observation> observations() {
        List<Observation> seen = new ArrayList<>();
        String what = what();
        String unit = doses.response() == Doses.Response.RETURN ? "coins" : "";
        double least = responses[0];
        double most = responses[responses.length - 1];
        seen.add(new Observation("attack.dose.least", what + " at minimum " + doses.label(), unit, least));
        seen.add(new Observation("attack.dose.most", what + " at maximum " + doses.label(), unit, most));
        seen.add(new Observation(
                "attack.dose.gain", what + " at maximum minus at minimum " + doses.label(), unit, most - least));
        seen.add(new Observation(
                "attack.dose.largest",
                what + ", largest at any " + doses.label(),
                unit,
                Arrays.stream(responses).max().orElse(Double.NaN)));
        if (doses.response() == Doses.Response.RETURN) {
            seen.add(new Observation(
                    "attack.break_even",
                    "minimum " + doses.label() + " at which the attack pays",
                    doses.unit(),
                    breakEven()));
            seen.add(new Observation(
                    "attack.unprofitable_until",
                    "maximum tested " + doses.label() + " at which the attack does not pay",
                    doses.unit(),
                    unprofitableUntil()));
        }
        return seen;
    }

    private String what() {
        return switch (doses.response()) {
            case RETURN -> "return per attacker";
            case LOST_TRUST -> "share of trust lost by each victim";
        };
    }

    /**
     * The dose from which on the return is above 0, between two doses by a straight line; NaN if it is not above 0 at the
     * last, the lowest dose if it always is.
     */
    double breakEven() {
        double breakEven = Double.NaN;
        for (int i = responses.length - 1; i >= 0 && responses[i] > 0; i--) {
            breakEven = doses.values().get(i);
            if (i > 0 && responses[i - 1] <= 0) {
                double part = responses[i] / (responses[i] - responses[i - 1]);
                breakEven -= part * (doses.values().get(i) - doses.values().get(i - 1));
            }
        }
        return breakEven;
    }

    /**
     * The largest dose that was tried and whose return is not above 0; 0 if all are. Nothing between two doses is guessed, and it
     * is known as well where the attack never pays: a bound from below for {@link #breakEven}.
     */
    double unprofitableUntil() {
        for (int i = responses.length - 1; i >= 0; i--) {
            if (responses[i] <= 0) {
                return doses.values().get(i);
            }
        }
        return 0;
    }

    CurvePanel panel() {
        return new CurvePanel(
                "dose",
                capitalised(what()) + " by " + doses.label(),
                "Compared with honest use of the same computers, with the same random numbers. Above the"
                        + " dashed line the attack has an effect.",
                Axis.linear(doses.label(), doses.unit()),
                Axis.linear(what(), doses.response() == Doses.Response.RETURN ? "coins" : ""),
                Settings.array(doses.values()),
                List.of(new Curve(what(), responses, false), new Curve("none", zeros(), true)),
                Double.NEGATIVE_INFINITY,
                Double.POSITIVE_INFINITY,
                false);
    }

    private double[] zeros() {
        double[] zeros = new double[responses.length];
        Arrays.fill(zeros, 0);
        return zeros;
    }

    private static String capitalised(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
