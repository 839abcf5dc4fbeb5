package io.omerta.sim.economics.nodes.trader;

import io.omerta.sim.economics.nodes.api.Strategy;
import java.util.List;

/** Strategies by the day on which each begins. Any order is legal: of two that begin together, the later in the list counts. */
public record Schedule(List<Phase> phases) {
    public record Phase(int fromDay, Strategy strategy) {}

    public Schedule {
        phases = List.copyOf(phases);
    }

    /** Before the first phase, the group is honest. */
    public Strategy on(int day) {
        Phase latest = new Phase(0, Strategy.HONEST);
        for (Phase phase : phases) {
            if (phase.fromDay() <= day && phase.fromDay() >= latest.fromDay()) {
                latest = phase;
            }
        }
        return latest.strategy();
    }

    /** The first day on which the group differs from honest nodes; 0 if it never does. */
    int firstDeviation() {
        return phases.stream()
                .mapToInt(Phase::fromDay)
                .filter(day -> !on(day).equals(Strategy.HONEST))
                .min()
                .orElse(0);
    }
}
