package io.omerta.scenarios.load.schema;

import io.omerta.sim.agents.adversary.Departure;
import io.omerta.sim.agents.adversary.Departure.Selection;
import io.omerta.sim.agents.adversary.Twist;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Declares what nodes do with their messages in place of sending them. */
public final class DepartureSchema {
    private static final Key<List<String>> MESSAGES = Key.withDefault(
            "messages",
            new ListSchema<>("messages", TextSchema.reference(Names.Kind.MESSAGE, "RECEIPT"), 0, 100),
            "[]",
            "The affected messages. Empty means all session messages; GOSSIP means all other traffic between full"
                    + " nodes.");
    private static final Key<Boolean> SPARES_FELLOWS = Key.withDefault(
            "spares_fellows",
            new BooleanSchema(),
            "false",
            "Whether messages to members of the same coalition are exempt.");
    private static final Key<Boolean> TO_HALF = Key.withDefault(
            "to_half",
            new BooleanSchema(),
            "false",
            "Whether only messages to odd-numbered peers are affected: selective gossip, with \"messages: [GOSSIP]\".");
    private static final Key<Long> BY = Key.required("by", QuantitySchema.durationAtLeast(1), "The added delay.");
    private static final Key<Long> COPIES =
            Key.withDefault("copies", new IntegerSchema(2, 1000), "10", "Copies of each message.");

    private static final Key<Long> IDENTITIES =
            Key.withDefault("identities", new IntegerSchema(1, 1000), "20", "Number of additional identities.");
    private static final Key<Long> EVERY =
            Key.required("every", QuantitySchema.durationAtLeast(1), "How long they keep an identity.");
    private static final Key<String> FIELD = Key.required(
            "field",
            new TextSchema("the path of a field", "[a-z_]+(\\.[a-z_]+)*", "receipt.total", null),
            "Path of the field to alter. In a list, the first element is used.");
    private static final Key<Twist> TWIST = Key.withDefault(
            "twist",
            ChoiceSchema.of(Twist.class),
            "another",
            "How it is altered: to another value; to nothing (0, false or an empty list); to a list"
                    + " shorter by one; to a list whose first element replaces the last; to a much larger number;"
                    + " or to the field's genuine value from another session.");

    public static final SchemaNode<Departure> UNION = UnionSchema.of(
            "a protocol deviation",
            "type",
            List.of(
                    kind(
                            "withhold",
                            "Messages are dropped.",
                            List.of(),
                            fields -> new Departure.Withhold(select(fields))),
                    kind(
                            "delay",
                            "Messages are sent late.",
                            List.of(BY),
                            fields -> new Departure.Delay(select(fields), fields.get(BY))),
                    kind(
                            "replay",
                            "An old message is replayed with each new one.",
                            List.of(),
                            fields -> new Departure.Replay(select(fields))),
                    kind(
                            "flood",
                            "Each message is sent many times.",
                            List.of(COPIES),
                            fields -> new Departure.Flood(
                                    select(fields), fields.get(COPIES).intValue())),
                    kind(
                            "forge",
                            "Messages carry a forged signature.",
                            List.of(),
                            fields -> new Departure.Forge(select(fields))),
                    kind(
                            "alter",
                            "Messages are altered and then validly signed.",
                            List.of(FIELD, TWIST),
                            fields -> new Departure.Alter(select(fields), fields.get(FIELD), fields.get(TWIST))),
                    new Kind<Departure>(
                            "multiply",
                            "A Sybil attack: the node has many identities without money, created when the run starts,"
                                    + " and uses the next one for each lock.",
                            ObjectSchema.of(
                                    "a Sybil factory",
                                    List.of(IDENTITIES),
                                    fields -> new Departure.Multiply(
                                            fields.get(IDENTITIES).intValue()))),
                    new Kind<Departure>(
                            "whitewash",
                            "The node abandons its identity and reputation for a new identity without money.",
                            ObjectSchema.of(
                                    "whitewashing",
                                    List.of(EVERY),
                                    fields -> new Departure.Whitewash(fields.get(EVERY)))),
                    new Kind<Departure>(
                            "fork",
                            "As a consumer, the node alternates its locks between two chains, and shows one to each half"
                                    + " of the peers.",
                            ObjectSchema.of("a fork", List.of(), fields -> new Departure.Fork()))));

    private DepartureSchema() {}

    private static Kind<Departure> kind(
            String name, String prose, List<Key<?>> own, Function<Fields, Departure> binder) {
        List<Key<?>> keys = new ArrayList<>(List.of(MESSAGES, SPARES_FELLOWS, TO_HALF));
        keys.addAll(own);
        return new Kind<>(name, prose, ObjectSchema.of("a departure", keys, binder));
    }

    private static Selection select(Fields fields) {
        return new Selection(fields.get(MESSAGES), fields.get(SPARES_FELLOWS), fields.get(TO_HALF));
    }
}
