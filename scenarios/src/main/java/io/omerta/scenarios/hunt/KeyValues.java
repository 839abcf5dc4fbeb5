package io.omerta.scenarios.hunt;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.sim.agents.adversary.Departure;
import io.omerta.sim.agents.redteam.legal.Blank;
import io.omerta.sim.agents.redteam.legal.Compound;
import io.omerta.sim.agents.redteam.legal.Flag;
import io.omerta.sim.agents.redteam.legal.Groups;
import io.omerta.sim.agents.redteam.legal.NameList;
import io.omerta.sim.agents.redteam.legal.Numbers;
import io.omerta.sim.agents.redteam.legal.Options;
import io.omerta.sim.agents.redteam.legal.Text;
import io.omerta.sim.agents.redteam.legal.TextList;
import io.omerta.sim.agents.redteam.legal.Values;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.RefinedSchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The values that a scenario's key allows by itself, for a plan's move.
 *
 * @param messages the names of the protocol's messages; empty if it does not tell them
 */
record KeyValues(List<String> nodes, List<String> messages) {
    /** Far beyond any run, and small enough that the simulator can add several. */
    private static final long NANOS_MAX = 3650 * 86_400_000_000_000L;

    private static final double NUMBER_MAX = 1e9;
    private static final Options NONE = new Options(List.of());
    private static final List<Numbers.Unit> NANOS = List.of(
            new Numbers.Unit(" ms", 1_000_000, 6),
            new Numbers.Unit(" s", 1_000_000_000, 3),
            new Numbers.Unit(" min", 60_000_000_000L, 0),
            new Numbers.Unit(" h", 3_600_000_000_000L, 0));

    Blank blank(Key<?> key) {
        Values values =
                switch (key.name()) {
                    case "nodes" -> list(key.type(), nodes);
                    case "groups" -> new Groups(nodes);
                    case "messages" -> messages.isEmpty() || of(key.type()) instanceof NameList
                            ? of(key.type())
                            : list(key.type(), messages);
                    default -> of(key.type());
                };
        return new Blank(key.name(), values, !key.isRequired());
    }

    /** Nanoseconds that a move has decided; 0 for any other value. */
    static long nanos(JsonNode time) {
        return Objects.requireNonNullElse(new Numbers(0, NANOS_MAX, NANOS).exact(time), BigDecimal.ZERO)
                .longValue();
    }

    private static NameList list(SchemaNode<?> schema, List<String> names) {
        if (schema instanceof RefinedSchema<?, ?> refined) {
            return list(refined.base(), names);
        }
        return schema instanceof ListSchema<?> list
                ? new NameList(names, list.min(), list.max())
                : new NameList(names, 1, names.size());
    }

    /** None for a type that a model cannot be held to. */
    private Values of(SchemaNode<?> schema) {
        if (schema instanceof RefinedSchema<?, ?> refined) {
            return of(refined.base());
        }
        if (schema instanceof EitherSchema<?> either) {
            boolean selectsNodes =
                    either.inner().containsAll(SelectorSchema.NODES.inner().subList(1, 3));
            return selectsNodes
                    ? new NameList(nodes, 1, nodes.size())
                    : of(either.inner().get(0));
        }
        if (schema instanceof ListSchema<?> list) {
            Values element = of(list.element());
            return element instanceof Options options
                    ? new NameList(options.names(), list.min(), list.max())
                    : element instanceof Text text && list.min() <= 1 ? new TextList(text, list.min() == 0) : NONE;
        }
        if (schema instanceof ObjectSchema<?> object) {
            return new Compound(object.keys().stream()
                    .filter(Key::isRequired)
                    .map(this::blank)
                    .toList());
        }
        if (schema instanceof ChoiceSchema<?> choice) {
            return new Options(List.copyOf(choice.options().keySet()));
        }
        if (schema instanceof TextSchema text) {
            if (text.kind() == Names.Kind.MESSAGE) {
                return new Options(Stream.concat(messages.stream(), Stream.of(Departure.GOSSIP))
                        .toList());
            }
            return text.kind() == Names.Kind.NODE
                    ? new Options(nodes)
                    : text.kind() != null
                            ? NONE
                            : text.pattern() == null
                                    ? Text.name(text.example())
                                    : new Text(text.pattern(), null, text.example());
        }
        return schema instanceof BooleanSchema ? Flag.ANY : numbers(schema);
    }

    private static Values numbers(SchemaNode<?> schema) {
        if (schema instanceof QuantitySchema quantity) {
            if (quantity.dimension() == Dimension.DURATION) {
                return new Numbers(quantity.min(), quantity.max(), NANOS)
                        .within(-NANOS_MAX, NANOS_MAX)
                        .or(quantity.forever() ? "forever" : "");
            }
            String one = quantity.dimension().format(1);
            return new Numbers(
                    quantity.min(),
                    quantity.max(),
                    quantity.dimension() == Dimension.MONEY
                            ? Numbers.MICRO_CREDITS
                            : List.of(new Numbers.Unit(one.substring(1), 1, 0)));
        }
        if (schema instanceof IntegerSchema whole) {
            return new Numbers(whole.min(), whole.max(), Numbers.WHOLE);
        }
        Range range = schema instanceof NumberSchema number
                ? number.range()
                : schema instanceof ProbabilitySchema probability ? probability.range() : null;
        return range == null
                ? NONE
                : new Numbers(
                        (long) Math.ceil(1e6 * Math.max(-NUMBER_MAX, range.low())) + (range.lowIsIn() ? 0 : 1),
                        (long) Math.floor(1e6 * Math.min(NUMBER_MAX, range.high())) - (range.highIsIn() ? 0 : 1),
                        Numbers.MILLIONTHS);
    }
}
