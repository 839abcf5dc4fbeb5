package io.omerta.scenarios.builtin;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.scenarios.load.challenge.PlanKinds;
import io.omerta.scenarios.load.challenge.PlanKinds.Placed;
import io.omerta.sim.network.plan.Entries;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.sign.MoveSigner;
import io.omerta.sim.network.session.check.UnpaidTime;
import io.omerta.sim.network.shared.FullNodesSpec;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.Span;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Declares the attack plan of an economy's full nodes. */
final class EconomyPlanSchema {
    static final Key<Plan> KEY = Key.withDefault(
            "moves",
            PlanKinds.moves(MoveSigner.KINDS).refine((moves, node, reading) -> plan(moves, reading)),
            "[]",
            "An attack plan of the moves that sign statements, in the order of time. Members are the names of full nodes, and \"told\" may also"
                    + " have \"shared\". An entry without \"after\" follows the last one that its account had when the plan first signed for it.");

    private EconomyPlanSchema() {}

    private static @Nullable Plan plan(List<Placed> moves, Reading reading) {
        Entries entries = new Entries();
        long latestSeconds = 0;
        for (int i = 0; i < moves.size(); i++) {
            Move move = moves.get(i).move();
            Span span = moves.get(i).span();
            Optional<String> refusal = move.atSeconds() < latestSeconds
                    ? Optional.of("it is before the previous move")
                    : move.kind().fields().stream()
                            .flatMap(field -> refusal(field, move, entries, span, reading.names()).stream())
                            .findFirst()
                            .or(() -> Optional.of(entries.mismatch(move)).filter(why -> !why.isEmpty()));
            if (refusal.isPresent()) {
                reading.problem(span, "move " + (i + 1) + " is refused: " + refusal.get(), "");
                return null;
            }
            latestSeconds = move.atSeconds();
            entries.add(move);
        }
        return new Plan(moves.stream().map(Placed::move).toList());
    }

    private static Optional<String> refusal(Field field, Move move, Entries entries, Span span, Names names) {
        Object value = move.values().get(field.name());
        if (value == null) {
            return Optional.empty();
        }
        String why = switch (field.type()) {
            case OWN, HONEST, MEMBER, LISTED, HONEST_SET -> {
                List<String> nodes = move.names(field.name(), List.of(value.toString()));
                nodes.forEach(node -> names.refer(Names.Kind.NODE, node, span));
                yield field.type() != Field.Type.HONEST_SET && nodes.contains(FullNodesSpec.SHARED)
                        ? "must name a full node; \"" + FullNodesSpec.SHARED + "\" can only be told"
                        : "";
            }
            case LOCK ->
                entries.names().contains(value)
                        ? ""
                        : "must name the entry of an earlier move; "
                                + NearestMatch.hint(value.toString(), entries.names());
            case NEW_LOCK -> entries.names().contains(value) ? "is taken by an earlier move" : "";
            case AMOUNT ->
                (Long) value > MoneyTerms.AMOUNT_MAX
                        ? "must be at most " + UnpaidTime.credits(MoneyTerms.AMOUNT_MAX)
                        : "";
            default -> "";
        };
        return why.isEmpty() ? Optional.empty() : Optional.of("\"" + field.name() + "\" " + why);
    }
}
