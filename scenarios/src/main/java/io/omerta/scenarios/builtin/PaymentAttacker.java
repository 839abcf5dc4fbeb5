package io.omerta.scenarios.builtin;

import io.omerta.scenarios.workload.Moves;
import io.omerta.scenarios.workload.ScenarioChange;
import io.omerta.sim.network.payment.PaymentsSpec;
import io.omerta.sim.network.payment.WrittenMoves;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Attacks {@code payments} with signed statements: drawn one by one, and as whole {@link MoneyRoutes}. */
record PaymentAttacker(PaymentsSpec spec) implements RuleKeys {
    private static final String MOVES = "workload.attack.moves";
    private static final int ROUTES = 2;

    /** Each is a whole attack, so there have to be many. */
    private static final int DRAWN = 5_000;

    /** Between the statements of one option. */
    private static final String AND = " and ";

    @Override
    public Faults faults() {
        return Faults.NONE;
    }

    @Override
    public List<String> moveKeys() {
        return List.of(MOVES);
    }

    @Override
    public Moves moves(Moves.Context context) {
        List<List<String>> choices = new ArrayList<>();
        RandomStream attacks = context.streams().stream("hunt.money");
        choices.add(Moves.optional(draw(() -> WrittenMoves.drawn(spec, context.nodes(), attacks)), 1));
        MoneyRoutes routes = new MoneyRoutes(spec, context.nodes(), context.streams().stream("hunt.routes"));
        for (int i = 1; i <= ROUTES; i++) {
            String route = "route-" + i;
            choices.add(Moves.optional(draw(() -> routes.next(route)), 0.5));
        }
        return new Moves() {
            @Override
            public List<List<String>> choices() {
                return choices;
            }

            @Override
            public List<ScenarioChange> changes(List<String> chosen) {
                return chosen.stream()
                        .filter(option -> !option.isEmpty())
                        .flatMap(option -> Stream.of(option.split(AND)))
                        .map(move -> ScenarioChange.add(MOVES, move))
                        .toList();
            }
        };
    }

    private static List<String> draw(Supplier<List<String>> statements) {
        return Stream.generate(() -> String.join(AND, statements.get()))
                .limit(DRAWN)
                .toList();
    }
}
