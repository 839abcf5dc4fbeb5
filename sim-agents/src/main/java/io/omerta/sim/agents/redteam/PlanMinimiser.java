package io.omerta.sim.agents.redteam;

import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Drops moves and optional fields, and rounds numbers, until no single such step keeps the win. */
final class PlanMinimiser {
    private static final List<Long> ROUND_SECONDS = List.of(3600L, 600L, 60L);
    private static final List<Long> ROUND_MICROS = List.of(1_000_000L, 100_000L);

    private final Predicate<Plan> wins;
    private Plan plan;

    private PlanMinimiser(Plan plan, Predicate<Plan> wins) {
        this.plan = plan;
        this.wins = wins;
    }

    static Plan minimise(Plan winner, Predicate<Plan> wins) {
        PlanMinimiser minimiser = new PlanMinimiser(winner, wins);
        Plan before;
        do {
            before = minimiser.plan;
            minimiser.pass();
        } while (!minimiser.plan.equals(before));
        return before;
    }

    private void pass() {
        for (int i = plan.moves().size() - 1; i >= 0; i--) {
            List<Move> fewer = new ArrayList<>(plan.moves());
            fewer.remove(i);
            keepIfWinning(fewer);
        }
        for (int i = 0; i < plan.moves().size(); i++) {
            for (Field field : plan.moves().get(i).kind().fields()) {
                simplify(i, field);
            }
        }
    }

    private void simplify(int index, Field field) {
        Object value = plan.moves().get(index).values().get(field.name());
        if (value == null || (!field.isRequired() && change(index, field, null))) {
            return;
        }
        if (value instanceof Long number) {
            for (long unit : field.type() == Field.Type.AMOUNT ? ROUND_MICROS : ROUND_SECONDS) {
                if (number % unit == 0 || change(index, field, number / unit * unit)) {
                    return;
                }
            }
        }
    }

    private boolean change(int index, Field field, @Nullable Object value) {
        List<Move> moves = new ArrayList<>(plan.moves());
        moves.set(index, moves.get(index).with(field.name(), value));
        return keepIfWinning(moves);
    }

    private boolean keepIfWinning(List<Move> moves) {
        Plan candidate = new Plan(moves);
        boolean keeps = wins.test(candidate);
        if (keeps) {
            plan = candidate;
        }
        return keeps;
    }
}
