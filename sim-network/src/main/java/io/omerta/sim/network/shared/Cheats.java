package io.omerta.sim.network.shared;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.NodeSelection;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.plan.Field;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.session.behaviour.Forked;
import io.omerta.sim.network.session.behaviour.Occasion;
import io.omerta.sim.network.world.Mishap;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The places that misbehave, each for some time, or whose keys a plan uses. Of several behaviours at one time the first counts. */
final class Cheats {
    private record Entry(
            FullNodesSpec.Faulty spec,
            BitSet places,
            @Nullable BitSet confidants,
            Occasion.Seen occasions) {}

    private final EventKernel kernel;
    private final List<Entry> entries = new ArrayList<>();
    private final BitSet all = new BitSet();

    Cheats(FullNodesSpec spec, Network network, RandomStreams streams) {
        this.kernel = network.kernel();
        NodeSelection selection = new NodeSelection(network.population());
        BitSet shared = new BitSet();
        shared.set(spec.places().size());
        for (FullNodesSpec.Faulty faulty : spec.faulty()) {
            RandomStream stream = streams.stream("full-nodes.faulty", entries.size());
            BitSet places = selection.group(faulty.nodes(), stream, shared);
            NodeSelector confidants = faulty.confidants();
            entries.add(new Entry(
                    faulty,
                    places,
                    confidants == null ? null : selection.group(confidants, stream, places),
                    new Occasion.Seen()));
            all.or(places);
        }
        for (Move move : spec.plan().moves()) {
            move.kind().fields().stream()
                    .filter(field -> field.type() == Field.Type.OWN)
                    .forEach(field -> all.set(network.population().indexOf(move.text(field.name()))));
        }
    }

    boolean isEmpty() {
        return entries.isEmpty() && all.isEmpty();
    }

    boolean includes(int node) {
        return all.get(node);
    }

    private Optional<Entry> present(int node) {
        return entries.stream()
                .filter(entry -> entry.places.get(node)
                        && kernel.now() >= entry.spec.atNanos()
                        && kernel.now() < entry.spec.untilNanos())
                .findFirst();
    }

    /** Null while a node follows the protocol. */
    @Nullable
    Behaviour behaviour(int node) {
        return includes(node)
                ? present(node).map(entry -> entry.spec.behaviour()).orElse(null)
                : null;
    }

    @Nullable
    Conduct conduct(int node, Residents residents) {
        BitSet confidants = present(node).map(Entry::confidants).orElse(null);
        return confidants == null
                ? behaviour(node)
                : Forked.towards(address -> confidants.get(Math.clamp(address, 0, residents.shared)));
    }

    List<Mishap> restarts() {
        List<Mishap> restarts = new ArrayList<>();
        for (Entry entry : entries) {
            for (long nanos : List.of(entry.spec.atNanos(), entry.spec.untilNanos())) {
                entry.places.stream().forEach(place -> restarts.add(new Mishap.Absence(nanos, nanos, place, true)));
            }
        }
        return restarts;
    }

    /** Notes something about a node, if it misbehaves now. */
    void note(int node, Consumer<Occasion.Seen> occasion) {
        if (includes(node)) {
            present(node).ifPresent(entry -> occasion.accept(entry.occasions));
        }
    }

    List<Notice> notices() {
        return IntStream.range(0, entries.size())
                .filter(i -> !entries.get(i)
                        .occasions
                        .has(entries.get(i).spec.behaviour().occasion()))
                .mapToObj(i -> Notice.neverActed(
                        "full_nodes.faulty[" + i + "].behaviour "
                                + ChoiceSchema.word(entries.get(i).spec.behaviour()),
                        "its nodes had no occasion; give it a longer duration, or give them rentals in economy.jobs"))
                .toList();
    }
}
