package io.omerta.sim.agents.mind;

import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Mind;
import io.omerta.sim.agents.decision.MindKinds;
import io.omerta.sim.agents.llm.ConversationsSchema;
import io.omerta.sim.agents.policy.HonestMind;
import io.omerta.sim.agents.policy.ObedientMind;
import io.omerta.sim.agents.policy.RationalMind;
import io.omerta.sim.agents.policy.RecordedDecision;
import io.omerta.sim.agents.policy.RecordedMind;
import io.omerta.sim.agents.policy.ScriptedMind;
import io.omerta.sim.agents.search.LearningMind;
import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.EitherSchema;
import io.omerta.sim.schema.EitherSchema.Form;
import io.omerta.sim.schema.EitherSchema.Shape;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.MapSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.RecordFile;
import io.omerta.sim.schema.RemovedNames;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import io.omerta.sim.schema.text.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Declares the ways in which agents decide that come with the program. */
public final class MindSchema implements MindKinds {
    private static final String STATE_PATTERN = "[0-9]{2}(@[0-9]+)?\\.[A-Za-z]+\\.[A-Z_]+";

    private static final SchemaNode<Argument> ARGUMENT = new EitherSchema<>(List.of(
            new Form<Argument>(
                    Shape.NUMBER, new IntegerSchema(Long.MIN_VALUE, Long.MAX_VALUE).map(Argument.Whole::new)),
            new Form<Argument>(Shape.TRUTH, new BooleanSchema().map(Argument.Truth::new)),
            new Form<Argument>(Shape.TEXT, TextSchema.free("text", "node_1").refine(MindSchema::wordOrAmount))));

    private static final Key<String> DO = Key.required(
            "do",
            TextSchema.reference(Names.Kind.ACTION, "lock"),
            "The action: a command of its state machines, \"wait\", or \"answer\" to a query.");
    private static final Key<Map<String, Argument>> WITH = Key.optional(
            "with",
            new MapSchema<>(Names.Kind.ARGUMENT, "amount", ARGUMENT),
            "as usual",
            "Arguments of the action by name; amounts with their unit.");
    private static final Key<Long> AT = Key.optional(
            "at", QuantitySchema.durationAtLeast(0), "any time", "Not before this time, at which they are asked.");
    private static final Key<String> IN_STATE = Key.optional(
            "in_state",
            new TextSchema("a state of a machine", STATE_PATTERN, "01@2.Consumer.METERED", Names.Kind.STATE),
            "no state",
            "When one of their state machines enters this state: transaction, role and name.");
    private static final Key<String> ASKED = Key.optional(
            "asked",
            TextSchema.reference(Names.Kind.QUESTION, "next_lock"),
            "no question",
            "When a state machine makes this query, which \"may.answers\" must list.");
    private static final Key<Long> AFTER = Key.withDefault(
            "after", QuantitySchema.durationAtLeast(0), "0 s", "How long they let pass before they do it.");
    private static final Key<Long> TIMES =
            Key.withDefault("times", new IntegerSchema(1, 1_000_000), "1", "How often the step applies.");
    private static final Key<List<ScriptedMind.Step>> STEPS = Key.required(
            "steps",
            new ListSchema<>(
                    "steps",
                    ObjectSchema.of("a step", List.of(DO, WITH, AT, IN_STATE, ASKED, AFTER, TIMES), MindSchema::step),
                    1,
                    1000),
            "Whenever they are asked, the first step that applies decides; if none does, they wait, or say what their node"
                    + " sees.");

    private static final Key<Long> SESSIONS = Key.withDefault(
            "sessions",
            new IntegerSchema(0, 1_000_000),
            "1",
            "Sessions that they begin, one at a turn, with providers drawn at random.");
    private static final Key<Long> AMOUNT =
            Key.withDefault("amount", QuantitySchema.moneyAtLeast(1), "10 cr", "What is locked for each.");
    private static final Key<Long> SESSION_DURATION =
            Key.withDefault("session_duration", QuantitySchema.durationAtLeast(1), "10 min", "How long they use a VM.");

    private static final Key<Double> BELIEF = Key.withDefault(
            "belief",
            new ProbabilitySchema("a probability", new Range(0, false, 1, false)),
            "0.9",
            "Their prior probability of success.");
    private static final Key<Double> WEIGHT = Key.withDefault(
            "weight",
            new NumberSchema(Range.above(0)),
            "2",
            "How many sessions with a provider it takes to count as much as that belief.");
    private static final Key<Long> GAIN =
            Key.required("gain", QuantitySchema.moneyAtLeast(0), "What success is worth to them.");
    private static final Key<Long> LOSS =
            Key.withDefault("loss", QuantitySchema.moneyAtLeast(0), "0 cr", "What failure costs them.");
    private static final Key<List<RationalMind.Option>> OPTIONS = Key.required(
            "options",
            new ListSchema<>(
                    "options",
                    ObjectSchema.of(
                            "an option", List.of(DO, WITH, ASKED, BELIEF, WEIGHT, GAIN, LOSS), MindSchema::option),
                    1,
                    100),
            "What they consider. They take what promises most, and a provider that it leaves open is chosen alike; to do"
                    + " nothing promises 0.");
    private static final Key<List<String>> SUCCESSES = Key.withDefault(
            "successes", states(), "[02@3.Consumer.PAID]", "States in which a session has gone well for them.");
    private static final Key<List<String>> FAILURES = Key.withDefault(
            "failures", states(), "[00@2.Consumer.FAILED, 02@3.Consumer.UNCLOSED]", "States in which it has not.");

    private static final Key<String> DECISIONS = Key.required(
            "decisions",
            TextSchema.free("a path", "decisions.jsonl"),
            "The file of that name in the directory of the earlier run; decisions-VARIANT.jsonl for a variant.");

    private static final List<Kind<? extends Mind>> KINDS = List.of(
            new Kind<Mind>(
                    "honest",
                    "What the protocol expects of owners.",
                    ObjectSchema.of(
                            "an honest owner",
                            List.of(SESSIONS, AMOUNT, SESSION_DURATION),
                            fields -> new HonestMind(
                                    fields.get(SESSIONS).intValue(),
                                    fields.get(AMOUNT),
                                    fields.get(SESSION_DURATION)))),
            new Kind<Mind>(
                    "scripted",
                    "Steps with times or conditions.",
                    ObjectSchema.of("a script", List.of(STEPS), fields -> new ScriptedMind(fields.get(STEPS)))),
            new Kind<Mind>(
                    "obedient",
                    "Whatever texts of other peers order, such as \"do lock provider=node_1"
                            + " amount=50000000\": the worst that a language model can be.",
                    ObjectSchema.of("an obedient owner", List.of(), fields -> new ObedientMind())),
            new Kind<Mind>(
                    "rational",
                    "What promises most under stated beliefs, which experience corrects.",
                    ObjectSchema.of(
                            "a rational owner",
                            List.of(OPTIONS, SUCCESSES, FAILURES),
                            fields -> new RationalMind(
                                    fields.get(OPTIONS), fields.get(SUCCESSES), fields.get(FAILURES)))),
            new Kind<Mind>(
                    "learning",
                    "What has paid most so far, with a try of the rest now and then: a bandit by upper confidence"
                            + " bounds. Beliefs do not count.",
                    ObjectSchema.of(
                            "a learning owner",
                            List.of(OPTIONS, SUCCESSES, FAILURES),
                            fields -> new LearningMind(
                                    fields.get(OPTIONS), fields.get(SUCCESSES), fields.get(FAILURES)))),
            new Kind<Mind>(
                    "recorded",
                    "What agents of the same names decided in an earlier run with the same seeds.",
                    ObjectSchema.of(
                            "a record",
                            List.of(DECISIONS),
                            fields -> new RecordedMind(RecordFile.read(
                                    fields.get(DECISIONS),
                                    "file of decisions",
                                    "run the scenario again to make it anew",
                                    false,
                                    RecordedDecision::ofLine,
                                    fields.span(DECISIONS),
                                    fields.reading())))),
            ConversationsSchema.MIND);

    @Override
    public List<Kind<? extends Mind>> kinds() {
        return KINDS;
    }

    private static SchemaNode<List<String>> states() {
        return new ListSchema<>("states", new TextSchema("a state", STATE_PATTERN, "02@3.Consumer.PAID", null), 0, 100)
                .refine(MindSchema::ofPresentTransactions);
    }

    /** A state of a removed transaction is never reached. Stored runs have such states beside those of its successor. */
    private static @Nullable List<String> ofPresentTransactions(List<String> states, YamlNode node, Reading reading) {
        if (states.stream().anyMatch(state -> state.contains("@3."))) {
            return states;
        }
        for (String state : states) {
            Optional<RemovedNames.Row> removed =
                    RemovedNames.value("changes.transaction", state.substring(0, state.indexOf('.')));
            if (removed.isPresent()) {
                reading.problem(
                        node.span(),
                        "no node runs the transaction of \"" + state + "\" in " + reading.label(),
                        removed.get().hint());
                return null;
            }
        }
        return states;
    }

    /** An amount is written with its unit, as everywhere; what it becomes is a number of micro-credits. */
    private static @Nullable Argument wordOrAmount(String text, YamlNode node, Reading reading) {
        if (!text.matches("[-+]?[0-9][0-9.]* ?(cr|mcr|ucr)")) {
            return new Argument.Word(text);
        }
        SchemaNode.Bound<Long> amount = QuantitySchema.moneyAtLeast(0).read(node, reading);
        return amount == null ? null : new Argument.Whole(amount.value());
    }

    private static Map<String, Argument> arguments(Fields fields) {
        Map<String, Argument> arguments = fields.find(WITH);
        return arguments == null ? new TreeMap<>() : arguments;
    }

    private static ScriptedMind.Step step(Fields fields) {
        return new ScriptedMind.Step(
                fields.find(AT),
                fields.find(IN_STATE),
                fields.find(ASKED),
                fields.get(DO),
                arguments(fields),
                fields.get(AFTER),
                fields.get(TIMES).intValue());
    }

    private static RationalMind.Option option(Fields fields) {
        return new RationalMind.Option(
                fields.get(DO),
                fields.find(ASKED),
                arguments(fields),
                fields.get(BELIEF),
                fields.get(WEIGHT),
                fields.get(GAIN),
                fields.get(LOSS));
    }
}
