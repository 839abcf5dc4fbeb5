package io.omerta.scenarios.load.session;

import io.omerta.protocol.explore.setup.ParameterText;
import io.omerta.protocol.language.model.ParameterModel;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.transaction.ChangedTransactions;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.MapSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Declares other values for parameters of the shipped transactions. */
public final class ProtocolParameters {
    /**
     * A value as written.
     *
     * @param text a number; of milliseconds if it is a duration
     */
    public record Given(String text, boolean isDuration) {}

    private record RuleSpans(Map<ProtocolRule, Span> spans) {}

    private static final SchemaNode<Given> VALUE = new EitherSchema<>(List.of(
            new Form<>(Shape.NUMBER, new NumberSchema(Range.atLeast(0)).map(ProtocolParameters::number)),
            new Form<>(Shape.TEXT, QuantitySchema.durationAtLeast(0).refine(ProtocolParameters::duration))));

    public static final String PATH = "workload.parameters";

    public static final Key<Map<String, Given>> KEY = Key.optional(
            "parameters",
            new MapSchema<>(Names.Kind.PARAMETER, "RECEIPT_EVERY", VALUE).refine(ProtocolParameters::check),
            "as in the protocol files",
            "Overrides for transaction parameters, by name.");

    private ProtocolParameters() {}

    /** What a workload's {@link #KEY} and the scenario's rules set. */
    public static Map<String, Given> given(Fields workload) {
        Map<String, Given> given = new TreeMap<>(Objects.requireNonNullElse(workload.find(KEY), Map.of()));
        RulesSchema.given(workload).values().forEach((rule, millis) -> {
            if (rule.isParameter()) {
                given.put(rule.name(), new Given(Long.toString(millis), true));
            }
        });
        return given;
    }

    private static List<ProtocolModel> models() {
        return ProtocolChanges.TRANSACTIONS.stream().map(ShippedModels::of).toList();
    }

    private static @Nullable Given duration(long nanos, YamlNode node, Reading reading) {
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
        if (TimeUnit.MILLISECONDS.toNanos(millis) != nanos) {
            reading.problem(node.span(), reading.label() + " must be a whole number of ms", "");
            return null;
        }
        return new Given(Long.toString(millis), true);
    }

    private static Given number(double number) {
        return new Given(BigDecimal.valueOf(number).stripTrailingZeros().toPlainString(), false);
    }

    private static @Nullable Map<String, Given> check(Map<String, Given> given, YamlNode node, Reading reading) {
        Map<String, ParameterModel> known = new LinkedHashMap<>();
        for (ProtocolModel model : models()) {
            model.parameters().forEach(parameter -> known.putIfAbsent(parameter.name(), parameter));
        }
        known.keySet().forEach(name -> reading.names().define(Names.Kind.PARAMETER, name, node.span()));
        reading.names().complete(Names.Kind.PARAMETER);
        boolean fine = true;
        for (Map.Entry<String, Given> entry : given.entrySet()) {
            ParameterModel parameter = known.get(entry.getKey());
            String problem = parameter == null ? "" : problem(parameter, entry.getValue());
            if (!problem.isEmpty()) {
                reading.problem(span(node, entry.getKey()), problem, "");
                fine = false;
            }
        }
        return fine && checkRules(given, node, reading) ? given : null;
    }

    /** A parameter that is a rule has that rule's limits, and is left for {@link RulesSchema#check} to compare with the others. */
    private static boolean checkRules(Map<String, Given> given, YamlNode node, Reading reading) {
        if (reading.names()
                .shared(ScenarioFolder.class, new ScenarioFolder(Path.of("")))
                .isOfStoredRun()) {
            return true;
        }
        Map<ProtocolRule, Span> spans = new EnumMap<>(ProtocolRule.class);
        boolean fine = true;
        for (ProtocolRule rule : ProtocolRule.values()) {
            Given value = rule.isParameter() ? given.get(rule.name()) : null;
            if (value != null) {
                spans.put(rule, span(node, rule.name()));
                if (!rule.allows(Long.parseLong(value.text()))) {
                    reading.problem(
                            span(node, rule.name()), PATH + "." + rule.name() + " must be " + rule.limits(), "");
                    fine = false;
                }
            }
        }
        reading.names().share(RuleSpans.class, new RuleSpans(spans));
        return fine;
    }

    /** Where parameters have set rules. */
    static Map<ProtocolRule, Span> ruleSpans(Reading reading) {
        return reading.names().shared(RuleSpans.class, new RuleSpans(Map.of())).spans();
    }

    private static Span span(YamlNode node, String key) {
        YamlNode.Entry entry = node instanceof YamlNode.Mapping mapping ? mapping.find(key) : null;
        return entry == null ? node.span() : entry.value().span();
    }

    private static String problem(ParameterModel parameter, Given given) {
        boolean isDuration = parameter.type() == Type.Scalar.DURATION;
        if (isDuration != given.isDuration()) {
            return parameter.name() + " is "
                    + (isDuration ? "a duration, such as \"30 s\"" : "a number, in " + parameter.unit());
        }
        for (ProtocolModel model : models()) {
            if (model.parameters().contains(parameter)) {
                try {
                    ParameterText.read(model, Map.of(parameter.name(), given.text()));
                } catch (IllegalArgumentException unreadable) {
                    return String.valueOf(unreadable.getMessage());
                }
            }
        }
        return "";
    }

    /**
     * The transactions with those values.
     *
     * @param changed the transactions, if the scenario changes them; null if they are as shipped
     * @param count how many of them nodes take part in, from 00 on
     */
    public static SessionProtocol compile(
            ProtocolChanges.@Nullable Changed changed, Map<String, Given> given, int count) {
        List<TransactionSpec> transactions = new ArrayList<>();
        (changed == null ? models() : changed.models())
                .forEach(model -> transactions.add(CompiledModels.of(model, own(model, given))));
        return new SessionProtocol(transactions, count, changed == null ? ChangedTransactions.NONE : changed.changes());
    }

    /** Those of the values that a transaction has a parameter for. */
    private static Map<String, String> own(ProtocolModel model, Map<String, Given> given) {
        Map<String, String> own = new LinkedHashMap<>();
        for (ParameterModel parameter : model.parameters()) {
            Given value = given.get(parameter.name());
            if (value != null) {
                own.put(parameter.name(), value.text());
            }
        }
        return own;
    }
}
