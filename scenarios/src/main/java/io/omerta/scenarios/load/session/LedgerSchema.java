package io.omerta.scenarios.load.session;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.network.workload.LedgerSpec;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.TextSchema;
import java.util.List;

/** Declares the keys of the ledger. */
public final class LedgerSchema {

    public static final Key<List<Rule>> WITHOUT = Key.withDefault(
            "without",
            new ListSchema<>("rules", ChoiceSchema.of(Rule.class), 0, Rule.values().length),
            "[]",
            "Rules of the ledger to turn off, for control runs.");
    public static final Key<Long> MEMBER_TRUST = Key.withDefault(
            "member_trust",
            new QuantitySchema(Dimension.DURATION, 0, 365 * VirtualTime.DAY, false),
            ProtocolRule.MEMBER_TRUST.text(ProtocolRule.MEMBER_TRUST.standard()),
            "VM time that a provider serves a listed member while its payments are not firm.");

    private static final Key<String> STEWARD = Key.optional(
            "steward",
            TextSchema.reference(Names.Kind.NODE, "node_0"),
            "the first honest member",
            "The node that signs the member list, the admissions and the seals. It is also the first witness.");
    private static final Key<NodeSelector> WITNESSES = Key.optional(
            "witnesses",
            SelectorSchema.NODES,
            "the first honest members, so that there are 1, 4 or 7 in all",
            "The witnesses besides the steward, at most " + (Members.WITNESSES_MAX - 1)
                    + ". A payment is firm when more than two thirds of all have testified for it.");
    private static final Key<NodeSelector> ADMITTED = Key.withDefault(
            "admitted",
            SelectorSchema.NODES,
            "{fraction: 0}",
            "Strangers and faulty nodes that are on the member list all the same. Steward and witnesses always are.");

    private static final Key<NodeSelector> NODES = Key.required("nodes", SelectorSchema.NODES, "Which nodes.");
    private static final Key<Long> AT = Key.required("at", QuantitySchema.durationAtLeast(0), "When it is made.");
    private static final Key<List<LedgerSpec.Backup>> BACKUPS = Key.withDefault(
            "backups",
            new ListSchema<>(
                    "backups",
                    ObjectSchema.of(
                            "a backup",
                            List.of(NODES, AT),
                            fields -> new LedgerSpec.Backup(fields.get(NODES), fields.get(AT))),
                    0,
                    10_000),
            "[]",
            "A node that loses its disk in a crash is restored from its latest backup, or else from its key alone.");

    static final Key<LedgerSpec> LEDGER = Key.optional(
            "ledger",
            ObjectSchema.of(
                            "ledger settings",
                            List.of(STEWARD, WITNESSES, ADMITTED, MEMBER_TRUST, BACKUPS, WITHOUT),
                            fields -> new LedgerSpec(
                                    fields.find(STEWARD),
                                    fields.find(WITNESSES),
                                    fields.get(ADMITTED),
                                    rules(fields),
                                    fields.get(WITHOUT),
                                    fields.get(BACKUPS)))
                    .checking(LedgerSchema::checkWitnesses),
            "the defaults of its keys",
            "Settings for the ledger.");

    private LedgerSchema() {}

    /** The standard rules with the value of {@link #MEMBER_TRUST}. */
    static RuleSet rules(Fields ledger) {
        return RuleSet.STANDARD.with(ProtocolRule.MEMBER_TRUST, ledger.get(MEMBER_TRUST) / VirtualTime.MILLISECOND);
    }

    private static void checkWitnesses(Fields fields) {
        NodeSelector witnesses = fields.find(WITNESSES);
        int nodes = fields.reading().names().nodes();
        long others = 0;
        if (witnesses instanceof NodeSelector.Ids ids) {
            others = ids.ids().stream()
                            .distinct()
                            .filter(id -> !id.equals(fields.find(STEWARD)))
                            .count()
                    - (fields.isGiven(STEWARD) ? 0 : 1);
        } else if (witnesses instanceof NodeSelector.Count some) {
            others = Math.min(some.count(), nodes - 1);
        } else if (witnesses instanceof NodeSelector.Fraction part) {
            others = Math.min(part.of(nodes), nodes - 1);
        } else if (witnesses instanceof NodeSelector.All) {
            others = nodes - 1L;
        }
        if (others >= Members.WITNESSES_MAX) {
            fields.problem(
                    WITNESSES,
                    "a network has at most " + Members.WITNESSES_MAX + " witnesses, its steward included",
                    "select fewer, such as {count: 6}");
        }
    }
}
