package io.omerta.scenarios.load.challenge;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleChanges;
import io.omerta.protocol.transaction.ChangedTransactions;
import io.omerta.scenarios.load.session.ProtocolChanges;
import io.omerta.scenarios.load.session.ProtocolParameters;
import io.omerta.scenarios.load.session.RulesSchema;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.network.workload.WorkloadKinds;
import io.omerta.sim.network.workload.WorkloadSpec;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.schema.text.Span;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Declares an attack plan as a workload. The keys of its moves follow from {@link MoveKind}. */
public final class PlanKinds implements WorkloadKinds {
    /** A move, and where it is written. */
    public record Placed(Move move, Span span) {}

    private static final Key<Challenge> CHALLENGE = Key.required(
            "challenge",
            new EitherSchema<>(List.of(
                    new EitherSchema.Form<>(EitherSchema.Shape.TEXT, ChallengeSchema.FILE.reference()),
                    new EitherSchema.Form<>(EitherSchema.Shape.MAPPING, ChallengeSchema.ROOT))),
            "The world, the attacker's means and the bound: a built-in challenge, a file, or the content of one.");
    private static final Key<List<Placed>> MOVES = Key.withDefault(
            "moves", moves(List.of(MoveKind.values())), "[]", "What the attacker does, in the order of time.");
    private static final Key<List<Flaw>> WITHOUT = Key.withDefault(
            "without", ChallengeSchema.FLAW_LIST, "[]", "Defences that honest nodes lack, for controls.");
    private static final Key<ProtocolChanges.Changed> CHANGES = Key.optional(
            "changes", ProtocolChanges.SCHEMA, "none", "Changes to the protocol files that honest nodes run.");

    private static final UnionSchema.Kind<PlanSpec> KIND = UnionSchema.Kind.of(
            "plan",
            "An attack plan against full nodes. The network needs the challenge's honest nodes and one more for the attacker.",
            List.of(CHALLENGE, MOVES, WITHOUT, ProtocolParameters.KEY, CHANGES),
            PlanKinds::bind);

    @Override
    public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
        return List.of(KIND);
    }

    /** A list of moves of some kinds. */
    public static SchemaNode<List<Placed>> moves(List<MoveKind> kinds) {
        return new ListSchema<>(
                "moves",
                UnionSchema.of(
                        "a move",
                        Move.TYPE,
                        kinds.stream()
                                .<UnionSchema.Kind<? extends Placed>>map(PlanKinds::kind)
                                .toList()),
                0,
                Plan.MOVES_MAX);
    }

    private static UnionSchema.Kind<Placed> kind(MoveKind kind) {
        List<Key<?>> keys = kind.fields().stream().<Key<?>>map(Field::key).toList();
        return UnionSchema.Kind.of(kind.word(), kind.meaning(), keys, fields -> {
            Move move = new Move(kind, new TreeMap<>());
            for (Key<?> key : keys) {
                move = move.with(key.name(), fields.find(key));
            }
            return new Placed(move, fields.span());
        });
    }

    private static PlanSpec bind(Fields fields) {
        ProtocolChanges.Changed changed = fields.find(CHANGES);
        RuleChanges rules = RulesSchema.given(fields);
        if (rules.values().getOrDefault(ProtocolRule.MEMBER_TRUST, 0L) % TimeUnit.HOURS.toMillis(1) != 0) {
            fields.problem(CHALLENGE, "a challenge needs rules.member_trust in whole hours", "for example 2 h");
        }
        Challenge challenge = fields.get(CHALLENGE)
                .withFlaws(fields.get(WITHOUT))
                .under(rules)
                .withProtocol(new FlawedProtocol(
                        changed == null ? ChangedTransactions.NONE : changed.changes(),
                        ProtocolParameters.given(fields)));

        List<Placed> moves = fields.get(MOVES);
        Plan plan = new Plan(moves.stream().map(Placed::move).toList());
        List<String> refusals = challenge.refusals(plan);
        for (int i = 0; i < moves.size(); i++) {
            if (!refusals.get(i).isEmpty()) {
                fields.reading()
                        .problem(moves.get(i).span(), "move " + (i + 1) + " is refused: " + refusals.get(i), "");
            }
        }
        int needed = challenge.world().nodes() + 1;
        int nodes = fields.reading().names().nodes();
        if (nodes >= 0 && nodes < needed) {
            fields.problem(
                    CHALLENGE,
                    "this challenge needs " + needed + " nodes, and the network has " + nodes,
                    "set network.nodes: " + needed);
        }
        return new PlanSpec(challenge, plan);
    }
}
