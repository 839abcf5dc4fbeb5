package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.v3.node.MonetaryPolicy;
import io.omerta.sim.economics.nodes.api.Days;
import io.omerta.sim.economics.nodes.api.PolicyMaker;
import io.omerta.sim.economics.nodes.api.PolicyMakerKinds;
import io.omerta.sim.economics.nodes.api.PolicyMakerSpec;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;

/** Declares {@code economy.policy}, with the keys and defaults of a live steward. */
public final class PolicySchema implements PolicyMakerKinds {
    record Spec(MonetaryPolicy bounds, PolicyMakerSpec maker) {}

    private record Rule() implements PolicyMakerSpec {
        @Override
        public PolicyMaker create() {
            return PolicyMaker.RULE;
        }
    }

    private static final MonetaryPolicy LIVE = MonetaryPolicy.DEFAULT;

    private static final Key<Long> GRANT_MAX = Key.withDefault(
            "grant_max",
            QuantitySchema.moneyAtMost(MoneyTerms.AMOUNT_MAX),
            Ledger.text(LIVE.grantMaxMicros()),
            "The policy never raises the grant beyond this.");
    private static final Key<Double> RAISE = Key.withDefault(
            "raise",
            ProbabilitySchema.share(),
            LIVE.raisePercent() + " %",
            "The most by which it raises the grant in a period, in whole percent.");
    private static final Key<Integer> PERIOD = Key.withDefault(
            "period",
            Days.between(1, MonetaryPolicy.PERIOD_DAYS_MAX),
            LIVE.periodDays() + " d",
            "The time over which raise, admissions and growth count.");
    private static final Key<Long> ADMISSIONS = Key.withDefault(
            "admissions",
            new IntegerSchema(1, MonetaryPolicy.ADMISSIONS_MAX),
            Integer.toString(LIVE.admissionsMin()),
            "Approved admissions that it releases in a period, whatever the balances are.");
    private static final Key<Double> GROWTH = Key.withDefault(
            "growth",
            ProbabilitySchema.share(),
            LIVE.growthPercent() + " %",
            "Unless money is plentiful, it releases up to this share of the members in a period, if that is more; in whole percent.");
    private static final Key<PolicyMakerSpec> DECIDES =
            Key.withDefault("decides", PolicyMakerKinds.UNION, "{type: node}", "Who decides within these bounds.");

    static final SchemaNode<Spec> SCHEMA = ObjectSchema.of(
            "a monetary policy",
            List.of(GRANT_MAX, RAISE, PERIOD, ADMISSIONS, GROWTH, DECIDES),
            fields -> new Spec(
                    new MonetaryPolicy(
                            fields.get(GRANT_MAX),
                            percent(fields, RAISE),
                            fields.get(PERIOD),
                            fields.get(ADMISSIONS).intValue(),
                            percent(fields, GROWTH)),
                    fields.get(DECIDES)));

    private static int percent(Fields fields, Key<Double> key) {
        double percent = 100 * fields.get(key);
        if (Math.abs(percent - Math.rint(percent)) > 1e-9) {
            fields.problem(key, "a live steward takes only whole percent", "write " + Math.round(percent) + " %");
        }
        return (int) Math.round(percent);
    }

    @Override
    public List<Kind<? extends PolicyMakerSpec>> kinds() {
        return List.of(Kind.of(
                "node",
                "The rule of a live steward: it raises the grant while money is short, and slows admissions while money is plentiful.",
                List.of(),
                fields -> new Rule()));
    }
}
