package io.omerta.sim.network.club;

import static java.util.Objects.requireNonNull;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.NodeSelection;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.behaviour.Occasion;
import io.omerta.sim.network.world.Mishap;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The faulty members of a club. Each follows the protocol for a while, and then restarts its node with a {@link Behaviour}. */
final class ClubAttackers {
    /** @param entry of {@code faulty} */
    private record Attacker(int entry, Behaviour behaviour, long fromNanos, Occasion.Seen occasions) {}

    private final List<ClubSpec.Faulty> faulty;
    private final Map<Integer, Attacker> attackers = new TreeMap<>();

    /** Selects among the club's members, and spares the last of those that stay. */
    ClubAttackers(ClubSpec spec, ClubPlan plan, NodePopulation nodes, RandomStreams streams) {
        this.faulty = spec.faulty();
        BitSet honest = plan.staying();
        BitSet taken = new BitSet();
        taken.set(plan.size(), nodes.nodes());
        for (int entry = 0; entry < faulty.size(); entry++) {
            ClubSpec.Faulty group = faulty.get(entry);
            NodeSelector selector = group.nodes() instanceof NodeSelector.Fraction part
                    ? new NodeSelector.Count(part.of(plan.size()))
                    : group.nodes();
            BitSet selected = new NodeSelection(nodes).group(selector, streams.stream("club.faulty", entry), taken);
            for (int node : selected.stream().toArray()) {
                if (!honest.get(node) || honest.cardinality() > 1) {
                    honest.clear(node);
                    taken.set(node);
                    long fromNanos = plan.joinMinute(node) * VirtualTime.MINUTE + group.afterNanos();
                    attackers.put(node, new Attacker(entry, group.behaviour(), fromNanos, new Occasion.Seen()));
                }
            }
        }
    }

    Set<Integer> members() {
        return attackers.keySet();
    }

    boolean contains(int node) {
        return attackers.containsKey(node);
    }

    /** Null while a member follows the protocol. */
    @Nullable
    Behaviour behaviour(int node, long nowNanos) {
        Attacker attacker = attackers.get(node);
        return attacker == null || nowNanos < attacker.fromNanos() ? null : attacker.behaviour();
    }

    List<Mishap> restarts() {
        List<Mishap> restarts = new ArrayList<>();
        attackers.forEach((node, attacker) ->
                restarts.add(new Mishap.Absence(attacker.fromNanos(), attacker.fromNanos(), node, true)));
        return restarts;
    }

    /** Notes something about a member, if it misbehaves by now. */
    void note(int node, long nowNanos, Consumer<Occasion.Seen> occasion) {
        if (behaviour(node, nowNanos) != null) {
            occasion.accept(requireNonNull(attackers.get(node)).occasions());
        }
    }

    /** @param endNanos when trade has ended */
    List<Notice> notices(long endNanos) {
        return IntStream.range(0, faulty.size())
                .filter(entry -> attackers.values().stream()
                        .noneMatch(attacker -> attacker.entry() == entry
                                && attacker.fromNanos() < endNanos
                                && attacker.occasions().has(attacker.behaviour().occasion())))
                .mapToObj(entry -> Notice.neverActed(
                        "workload.faulty[" + entry + "].behaviour "
                                + ChoiceSchema.word(faulty.get(entry).behaviour()),
                        "its nodes were no members, were the last honest one, or had no occasion; shorten \"after\", or increase workload.days,"
                                + " workload.rentals_per_day or replications"))
                .toList();
    }
}
