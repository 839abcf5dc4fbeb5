package io.omerta.scenarios.hunt;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.sim.agents.adversary.Departure;
import io.omerta.sim.agents.redteam.legal.Blank;
import io.omerta.sim.agents.redteam.legal.Compound;
import io.omerta.sim.agents.redteam.legal.Groups;
import io.omerta.sim.agents.redteam.legal.NameList;
import io.omerta.sim.agents.redteam.legal.Numbers;
import io.omerta.sim.agents.redteam.legal.Options;
import io.omerta.sim.agents.redteam.legal.SchemaValues;
import io.omerta.sim.agents.redteam.legal.Text;
import io.omerta.sim.agents.redteam.legal.Values;
import io.omerta.sim.network.fault.SelectorSchema;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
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

    private static final List<Numbers.Unit> NANOS = List.of(
            new Numbers.Unit(" ms", 1_000_000, 6),
            new Numbers.Unit(" s", 1_000_000_000, 3),
            new Numbers.Unit(" min", 60_000_000_000L, 0),
            new Numbers.Unit(" h", 3_600_000_000_000L, 0));

    Blank blank(Key<?> key) {
        Values values = switch (key.name()) {
            case "nodes" -> list(key.type(), nodes);
            case "groups" -> new Groups(nodes);
            case "messages" ->
                messages.isEmpty() || of(key.type()) instanceof NameList ? of(key.type()) : list(key.type(), messages);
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

    private Values of(SchemaNode<?> schema) {
        return switch (schema) {
            case RefinedSchema<?, ?> refined -> of(refined.base());
            case EitherSchema<?> either ->
                either.inner().containsAll(SelectorSchema.NODES.inner().subList(1, 3))
                        ? new NameList(nodes, 1, nodes.size())
                        : of(either.inner().getFirst());
            case ObjectSchema<?> object ->
                new Compound(object.keys().stream()
                        .filter(Key::isRequired)
                        .map(this::blank)
                        .toList());
            case TextSchema text
            when text.kind() == Names.Kind.MESSAGE ->
                new Options(Stream.concat(messages.stream(), Stream.of(Departure.GOSSIP))
                        .toList());
            case TextSchema text when text.kind() == Names.Kind.NODE -> new Options(nodes);
            case TextSchema text
            when text.kind() == null ->
                text.pattern() == null ? Text.name(text.example()) : new Text(text.pattern(), null, text.example());
            default ->
                SchemaValues.of(
                        schema,
                        time -> new Numbers(time.min(), time.max(), NANOS)
                                .within(-NANOS_MAX, NANOS_MAX)
                                .or(time.forever() ? "forever" : ""),
                        this::of);
        };
    }
}
