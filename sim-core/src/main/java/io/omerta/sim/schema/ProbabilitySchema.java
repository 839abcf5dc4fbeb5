package io.omerta.sim.schema;

import io.omerta.sim.schema.text.Resolved;
import io.omerta.sim.schema.text.YamlNode;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A probability, share or level: a number such as 0.05, or "5 %".
 *
 * @param noun what it is, with its article
 * @param range within [0, 1]
 */
public record ProbabilitySchema(String noun, Range range) implements SchemaNode<Double> {
    private static final Pattern PERCENT = Pattern.compile("([0-9]{1,3}(\\.[0-9]{1,30})?) ?%");

    /** A probability from 0 to 1. */
    public static ProbabilitySchema probability() {
        return new ProbabilitySchema("a probability", Range.UNIT);
    }

    /** A share from 0 to 1. */
    public static ProbabilitySchema share() {
        return new ProbabilitySchema("a share", Range.UNIT);
    }

    @Override
    public @Nullable Bound<Double> read(YamlNode node, Reading reading) {
        if (!(node instanceof YamlNode.Scalar scalar) || scalar.isNull() || scalar.isBoolean()) {
            reading.mismatch(node, this, "");
            return null;
        }
        Decimal number = null;
        if (scalar.isNumber()) {
            if (Decimal.hasLeadingZero(scalar.text())) {
                reading.problem(node.span(), reading.label() + " has a leading zero", "");
                return null;
            }
            number = Decimal.parse(scalar.text());
        } else {
            var matcher = PERCENT.matcher(scalar.text());
            Decimal percent = matcher.matches() ? Decimal.parse(matcher.group(1)) : null;
            number = percent == null ? null : percent.percent();
        }
        if (number == null || !range.contains(number.value())) {
            reading.problem(
                    node.span(),
                    reading.label() + " must be " + summary() + "; this is " + NumberSchema.shortened(scalar.text()),
                    "");
            return null;
        }
        return new Bound<>(number.value(), new Resolved.Value(Decimal.normal(number.exact())));
    }

    @Override
    public JsonObject jsonSchema(Extensions extensions) {
        JsonObject number = JsonObject.type("number");
        range.describe(number);
        JsonObject schema = new JsonObject();
        return schema.putList("anyOf", List.of(number, JsonObject.type("string").put("pattern", "^" + PERCENT + "$")));
    }

    @Override
    public String summary() {
        return noun + range.describe() + ", such as 0.05 or \"5 %\"";
    }

    @Override
    public String example() {
        return range.example(0.05);
    }
}
