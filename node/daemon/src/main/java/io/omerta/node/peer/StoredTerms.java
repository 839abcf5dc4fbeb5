package io.omerta.node.peer;

import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The fields with which every release begins the terms of a network: {@code parameters, grants, start, metered, carried_from, carried}. A
 * node reads only the parameters and the grace period in {@code metered}. The others describe the money of earlier protocols, for the importer.
 */
public record StoredTerms(List<Value> fields) {
    private static final StructShape METERED = StructShape.of("METERED", "parameters", "accounts");
    private static final StructShape PAIR = StructShape.of("PAIR", "key", "value");
    private static final StructShape GRACE = StructShape.of("GRACE", "days", "from");

    /** The grace period is stored as a parameter with this name. */
    private static final Text GRACE_KEY = new Text("for a grace period; upgrade omerta to use this network");

    private static final int METERED_FIELD = 3;
    private static final int FIELDS = 6;
    private static final Value ZERO = new Value.Int(0);

    public StoredTerms {
        fields = List.copyOf(fields);
    }

    static StoredTerms of(Map<String, Value> parameters, GracePeriod grace) {
        SortedMap<String, Value> all = new TreeMap<>(parameters);
        all.put(GRACE_KEY.text(), Struct.of(GRACE, new Value.Int(grace.days()), ZERO));
        List<Value> pairs = new ArrayList<>();
        all.forEach((name, value) -> pairs.add(Struct.of(PAIR, new Text(name), value)));
        Struct metered = Struct.of(METERED, ValueList.of(pairs), ValueList.of());
        return new StoredTerms(
                List.of(ValueList.of(), ValueList.of(), Value.Absent.INSTANCE, metered, ZERO, ValueList.of()));
    }

    /** Takes the fields of stored terms, and adds those that the first releases lacked. */
    public static StoredTerms in(Struct terms) {
        List<Value> fields = new ArrayList<>(
                terms.values().subList(0, Math.min(FIELDS, terms.values().size())));
        if (fields.size() == METERED_FIELD) {
            // The money begins as it was granted.
            fields.add(Struct.of(METERED, ValueList.of(), fields.get(1)));
        }
        if (fields.size() < FIELDS) {
            fields.addAll(List.of(ZERO, ValueList.of()));
        }
        return new StoredTerms(fields);
    }

    SortedMap<String, Value> parameters() {
        SortedMap<String, Value> parameters = new TreeMap<>();
        pairs().filter(pair -> !isGrace(pair))
                .forEach(pair -> parameters.put(((Text) pair.get(0)).text(), pair.get(1)));
        return parameters;
    }

    GracePeriod grace() {
        return new GracePeriod(pairs().filter(StoredTerms::isGrace)
                .map(pair -> Math.toIntExact(((Value.Int) ((Struct) pair.get(1)).get(0)).value()))
                .findAny()
                .orElse(0));
    }

    /** Without the grace period and the carried balances, which a network could get later. Neighbours compare this. */
    public StoredTerms asFounded() {
        Value metered = fields.get(METERED_FIELD) instanceof Struct own
                ? Struct.of(
                        METERED,
                        ValueList.of(pairs().filter(pair -> !isGrace(pair)).toList()),
                        own.get(1))
                : Value.Absent.INSTANCE;
        return new StoredTerms(List.of(fields.get(0), fields.get(1), fields.get(2), metered, ZERO, ValueList.of()));
    }

    /** The whole terms, with the fields that follow these. */
    public Struct followedBy(StructShape shape, Value... more) {
        return Struct.of(shape, Stream.concat(fields.stream(), Stream.of(more)).toList());
    }

    private Stream<Struct> pairs() {
        return fields.get(METERED_FIELD) instanceof Struct metered
                ? ((ValueList) metered.get(0)).elements(Struct.class).stream()
                : Stream.empty();
    }

    private static boolean isGrace(Struct pair) {
        return pair.get(0).equals(GRACE_KEY);
    }
}
