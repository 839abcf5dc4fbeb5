package io.omerta.sim.network.fault;

import io.omerta.sim.network.fault.ChosenFault.Choice;
import io.omerta.sim.network.fault.ChosenFault.Delay;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.UnionSchema.Kind;
import java.util.List;
import java.util.Objects;

/** Declares the faults that strike chosen messages and steps. A plug-in that declares a fault of such a name keeps it. */
public final class ChosenFaultSchema implements FaultKinds {
    private static final Key<Long> AT =
            Key.withDefault("at", QuantitySchema.durationAtLeast(0), "0 s", "When counting begins.");
    private static final Key<Long> DURATION = Key.withDefault(
            "duration",
            QuantitySchema.durationOrForever(),
            "forever",
            "How long counting goes on. The last phase without faults waits for this.");
    private static final Key<NodeSelector> FROM =
            Key.withDefault("from", SelectorSchema.END, "all", "The sender, or a set of nodes.");
    private static final Key<NodeSelector> TO =
            Key.withDefault("to", SelectorSchema.END, "all", "The receiver, or a set of nodes.");
    private static final Key<List<String>> MESSAGES = Key.optional(
            "messages",
            new ListSchema<>("types of message", TextSchema.free("a type of message", "ack"), 1, 1000),
            "all types",
            "The types of message that count, as they arrive.");
    private static final Key<Long> NTH = Key.optional(
            "nth", new IntegerSchema(1, Long.MAX_VALUE), "the first", "Strikes only this one of those that count.");
    private static final Key<Double> PROBABILITY = Key.optional(
            "probability",
            ProbabilitySchema.probability(),
            "only one is struck",
            "Strikes each that counts with this probability, instead of nth.");
    private static final Key<Long> DELAY = Key.optional(
            "delay", QuantitySchema.durationAtLeast(0), "max_delay is given", "How much later it arrives.");
    private static final Key<Long> MAX_DELAY = Key.optional(
            "max_delay",
            QuantitySchema.durationAtLeast(1),
            "delay is given",
            "Instead of delay: each is drawn uniformly between 0 and this, and cut to two digits.");
    private static final Key<ChosenFault.Step> STEP = Key.required(
            "step",
            ChoiceSchema.of(ChosenFault.Step.class),
            "What the node does: receives or sends a message, handles a timer, reports a state, or writes to its disk.");
    private static final Key<List<String>> NAMES = Key.optional(
            "names",
            new ListSchema<>("names", TextSchema.free("a name", "ack"), 1, 1000),
            "any name",
            "The types of message, timers, states or written keys that count.");
    private static final Key<Long> LAG = Key.withDefault(
            "lag",
            QuantitySchema.durationAtLeast(0),
            "0 s",
            "Time from the step to the crash. With 0 s the node finishes its handler, and takes no other event.");
    private static final Key<Long> DOWNTIME =
            Key.withDefault("downtime", QuantitySchema.durationAtLeast(1), "1 ms", "Time until the node restarts.");

    @Override
    public List<Kind<? extends Fault>> kinds() {
        List<Key<?>> delayed = List.of(FROM, TO, MESSAGES, NTH, PROBABILITY, DELAY, MAX_DELAY, AT, DURATION);
        return List.of(
                new Kind<>(
                        "delay-message",
                        "A chosen message arrives late. On the reliable transport, later ones wait behind it.",
                        ObjectSchema.<Fault>of(
                                        "a fault",
                                        delayed,
                                        fields -> new ChosenFault.DelayMessage(
                                                fields.get(AT),
                                                fields.get(DURATION),
                                                fields.get(FROM),
                                                fields.get(TO),
                                                names(fields, MESSAGES),
                                                choice(fields),
                                                delay(fields)))
                                .checking(ChosenFaultSchema::checkChoice)
                                .checking(ChosenFaultSchema::checkDelay)),
                new Kind<>(
                        "drop-message",
                        "A chosen datagram is lost.",
                        ObjectSchema.<Fault>of(
                                        "a fault",
                                        List.of(FROM, TO, MESSAGES, NTH, PROBABILITY, AT, DURATION),
                                        fields -> new ChosenFault.DropMessage(
                                                fields.get(AT),
                                                fields.get(DURATION),
                                                fields.get(FROM),
                                                fields.get(TO),
                                                names(fields, MESSAGES),
                                                choice(fields)))
                                .checking(ChosenFaultSchema::checkChoice)),
                new Kind<>(
                        "duplicate-message",
                        "A chosen datagram arrives a second time, after a delay.",
                        ObjectSchema.<Fault>of(
                                        "a fault",
                                        delayed,
                                        fields -> new ChosenFault.DuplicateMessage(
                                                fields.get(AT),
                                                fields.get(DURATION),
                                                fields.get(FROM),
                                                fields.get(TO),
                                                names(fields, MESSAGES),
                                                choice(fields),
                                                delay(fields)))
                                .checking(ChosenFaultSchema::checkChoice)
                                .checking(ChosenFaultSchema::checkDelay)),
                new Kind<>(
                        "crash-after",
                        "A node crashes right after a chosen step, such as a write that is not flushed yet, and restarts.",
                        ObjectSchema.<Fault>of(
                                        "a fault",
                                        List.of(
                                                FaultSchema.NODES,
                                                STEP,
                                                NAMES,
                                                NTH,
                                                PROBABILITY,
                                                LAG,
                                                DOWNTIME,
                                                FaultSchema.LOSE_DURABLE_STATE,
                                                FaultSchema.IN_FLIGHT,
                                                AT,
                                                DURATION),
                                        fields -> new ChosenFault.CrashAfter(
                                                fields.get(AT),
                                                fields.get(DURATION),
                                                fields.get(FaultSchema.NODES),
                                                fields.get(STEP),
                                                names(fields, NAMES),
                                                choice(fields),
                                                fields.get(LAG),
                                                fields.get(DOWNTIME),
                                                fields.get(FaultSchema.LOSE_DURABLE_STATE),
                                                fields.get(FaultSchema.IN_FLIGHT)))
                                .checking(ChosenFaultSchema::checkChoice)));
    }

    @Override
    public boolean yieldsItsNames() {
        return true;
    }

    private static List<String> names(Fields fields, Key<List<String>> key) {
        return Objects.requireNonNullElse(fields.find(key), List.of());
    }

    private static Choice choice(Fields fields) {
        Double probability = fields.find(PROBABILITY);
        return probability == null
                ? Choice.nth(Objects.requireNonNullElse(fields.find(NTH), 1L))
                : Choice.each(probability);
    }

    private static Delay delay(Fields fields) {
        Long most = fields.find(MAX_DELAY);
        return most == null ? new Delay(fields.get(DELAY), false) : new Delay(most, true);
    }

    private static void checkChoice(Fields fields) {
        if (fields.isGiven(NTH) && fields.isGiven(PROBABILITY)) {
            fields.problem(PROBABILITY, fields.reading().label() + " has both nth and probability", "keep one");
        }
    }

    private static void checkDelay(Fields fields) {
        if (fields.isGiven(DELAY) == fields.isGiven(MAX_DELAY)) {
            fields.problem(
                    DELAY, fields.reading().label() + " needs either delay or max_delay", "such as delay: 500 ms");
        }
    }
}
