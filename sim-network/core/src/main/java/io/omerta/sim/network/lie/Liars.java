package io.omerta.sim.network.lie;

import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeObserver.Note;
import io.omerta.sim.network.Traffic;
import io.omerta.sim.network.fault.NodeSelection;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Lets the nodes of {@code workload.liars} withhold, repeat and alter what their model sends. A plug-in adds {@link #KEY} to its keys,
 * and calls {@link #send} in place of {@link Network#send}. Without liars that changes nothing, not even the trace.
 */
@API(status = API.Status.STABLE)
public final class Liars {
    public static final Key<List<Lie>> KEY = Key.withDefault(
            "liars",
            new ListSchema<>(
                    "liars",
                    UnionSchema.of(
                            "a liar",
                            "type",
                            LieKinds.<Lie>of("They change one value in the body.", (lie, span) -> lie)),
                    0,
                    1000),
            "[]",
            "Byzantine nodes, which run the same code as the others but tamper with what it sends.");

    /** The arguments of {@link Network#send}. */
    public record Message(int from, int to, int kind, int sizeBytes, long payload, @Nullable Object body) {
        /** The same message with another content. */
        public Message with(long otherPayload, @Nullable Object otherBody) {
            return new Message(from, to, kind, sizeBytes, otherPayload, otherBody);
        }
    }

    /** How a model's messages can be altered. */
    @FunctionalInterface
    public interface Alteration {
        /** What a liar sends instead; an equal message if nothing in it can differ. All randomness must come from the stream. */
        Message alter(Message message, RandomStream stream);
    }

    /** @param lies indices of the entries that name the node */
    private record Liar(List<Integer> lies, RandomStream stream) {}

    private final Network network;
    private final List<Lie> lies;
    private final Alteration alteration;
    private final Consumer<Message> sender;
    private final TreeMap<Integer, Liar> liars = new TreeMap<>();
    private final BitSet applied = new BitSet();
    private List<String> kinds = List.of();

    /** Declared at the first repetition, because that changes the trace. */
    private int repetition = -1;

    public Liars(Network network, RandomStreams streams, List<Lie> lies, Alteration alteration) {
        this(
                network,
                streams,
                lies,
                alteration,
                sent -> network.send(sent.from, sent.to, sent.kind, sent.sizeBytes, sent.payload, sent.body));
    }

    /** @param sender hands to the network what is really sent */
    public Liars(
            Network network, RandomStreams streams, List<Lie> lies, Alteration alteration, Consumer<Message> sender) {
        this.network = network;
        this.lies = List.copyOf(lies);
        this.alteration = alteration;
        this.sender = sender;
        for (int i = 0; i < lies.size(); i++) {
            BitSet nodes = new NodeSelection(network.population())
                    .select(lies.get(i).nodes(), streams.stream("liars", i), new BitSet());
            for (int node : nodes.stream().toArray()) {
                liars.computeIfAbsent(node, any -> new Liar(new ArrayList<>(), streams.stream("lies", node)))
                        .lies()
                        .add(i);
            }
        }
    }

    /** Whether the node is controlled. Checks usually speak only of the others. */
    public boolean isLiar(int node) {
        return liars.containsKey(node);
    }

    /** Sends a message, or what its sender makes of it. No node lies to itself. */
    public void send(int from, int to, int kind, int sizeBytes, long payload, @Nullable Object body) {
        Message message = new Message(from, to, kind, sizeBytes, payload, body);
        Liar liar = from == to ? null : liars.get(from);
        if (liar != null) {
            for (int index : liar.lies()) {
                Lie lie = lies.get(index);
                if (lie.concerns(name(kind), to) && liar.stream().nextBernoulli(lie.probability())) {
                    message = told(index, message, liar.stream());
                    if (message == null) {
                        return;
                    }
                }
            }
        }
        sender.accept(message);
    }

    /** Null if it is withheld. */
    private @Nullable Message told(int index, Message message, RandomStream stream) {
        Lie lie = lies.get(index);
        return switch (lie.type()) {
            case WITHHOLD -> {
                apply(index, "withheld", message);
                yield null;
            }
            case ALTER -> {
                Message other = alteration.alter(message, stream);
                if (!other.equals(message)) {
                    apply(index, "altered", message);
                }
                yield other;
            }
            case REPEAT -> {
                if (repetition < 0) {
                    repetition = network.timerKindWithBody(
                            "repeat", (node, payload, again) -> sender.accept((Message) Objects.requireNonNull(again)));
                }
                network.startTimer(message.from, repetition, lie.afterNanos(), message.payload, message);
                apply(index, "will repeat", message);
                yield message;
            }
        };
    }

    private void apply(int index, String verb, Message message) {
        applied.set(index);
        network.note(
                message.from,
                Note.Kind.LIE,
                () -> verb + " " + name(message.kind) + " to "
                        + network.population().id(message.to)
                        + (message.body == null ? "" : ", which was " + message.body));
    }

    private String name(int kind) {
        if (kind >= kinds.size()) {
            kinds = network.traffic().stream().map(Traffic::kind).toList();
        }
        return kinds.get(kind);
    }

    /** For the model's {@code observations()}: {@code redteam} counts an attack only if its lies applied. */
    public List<Observation> observations() {
        return lies.isEmpty()
                ? List.of()
                : List.of(Observation.count("liars.applied", "lies that applied to a message", applied.cardinality()));
    }

    /** For the model's {@code notices()}: the entries that changed nothing. */
    public List<Notice> notices() {
        return IntStream.range(0, lies.size())
                .filter(index -> !applied.get(index))
                .mapToObj(index -> Notice.neverActed(
                        "workload.liars[" + index + "]", "its nodes sent no message that it could affect"))
                .toList();
    }
}
