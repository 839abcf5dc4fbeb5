package io.omerta.sim.network.session;

import io.omerta.sim.network.fault.NodeSelection;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.workload.MembersSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Highlights;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The {@link MembersSpec} of one replication, with its nodes selected. */
final class Membership {
    private final NodePopulation nodes;
    private final RandomStreams streams;
    private final boolean isEstablished;
    private final BitSet original;
    private final BitSet strangers;
    private final @Nullable BitSet listed;
    private final Map<Integer, MembersSpec.Join> joins = new TreeMap<>();
    private final Map<Integer, OnlineHours> offices = new TreeMap<>();
    private final Map<Integer, OnlineHours> laptops = new TreeMap<>();

    /** @throws IllegalArgumentException if there is no original member */
    Membership(SessionsSpec.Metered metered, NodePopulation nodes, RandomStreams streams) {
        this.nodes = nodes;
        this.streams = streams;
        MembersSpec spec = metered.members();
        NodeSelector founders = spec.founders();
        this.isEstablished = founders == null;
        this.original = selected(founders == null ? new NodeSelector.All() : founders, "founders");

        this.strangers = selected(metered.strangers(), "strangers");
        NodeSelector list = spec.listed();
        this.listed = list == null ? null : selected(list, "listed");
        for (int i = 0; i < spec.joins().size(); i++) {
            MembersSpec.Join join = spec.joins().get(i);
            selected(join.nodes(), "joins." + i).stream().forEach(node -> add(node, join));
        }
        for (int i = 0; i < spec.officeHours().size(); i++) {
            MembersSpec.OfficeHours office = spec.officeHours().get(i);
            selected(office.nodes(), "offices." + i).stream()
                    .forEach(node -> offices.putIfAbsent(node, OnlineHours.of(office)));
        }
        selected(metered.laptops(), "laptops").stream()
                .forEach(node -> laptops.put(
                        node, OnlineHours.drawn(metered.awakeHours(), streams.stream("sessions.lids", node))));
        if (original.isEmpty()) {
            throw new IllegalArgumentException(
                    "the network has no founder; name at least one node in workload.metered.founders");
        }
    }

    /** Selects among all nodes but one. */
    BitSet selectedBeside(int node, NodeSelector selector, String purpose) {
        int most = selector instanceof NodeSelector.Count some ? Math.min(some.count(), nodes.nodes()) : nodes.nodes();
        BitSet selected =
                selected(selector instanceof NodeSelector.Count ? new NodeSelector.Count(most + 1) : selector, purpose);
        selected.clear(node);
        if (selected.cardinality() > most) {
            selected.clear(selected.length() - 1);
        }
        return selected;
    }

    /** @param purpose names the stream that it draws from */
    BitSet selected(NodeSelector selector, String purpose) {
        return selector instanceof NodeSelector.Fraction part && part.fraction() == 0
                ? new BitSet()
                : new NodeSelection(nodes).select(selector, streams.stream("sessions." + purpose), new BitSet());
    }

    /** A rule such as {@code all} skips the founders and the inviter.  */
    private void add(int node, MembersSpec.Join join) {
        boolean isFounder = !isEstablished && original.get(node);
        if (!isFounder && !nodes.id(node).equals(join.inviter())) {
            joins.putIfAbsent(node, join);
            original.clear(node);
        }
    }

    /** Whether the terms of the network give a node money. */
    boolean isOriginal(int node) {
        return original.get(node);
    }

    int originals() {
        return original.cardinality();
    }

    /** Whether a node was running and trading before the run. */
    boolean isEstablished(int node) {
        return isEstablished && isOriginal(node);
    }

    boolean isStranger(int node) {
        return strangers.get(node);
    }

    boolean isListed(int node, boolean isFaulty) {
        return listed == null ? !isFaulty && !isStranger(node) : listed.get(node);
    }

    /** Of a node that is not an original member. */
    int inviter(int node) {
        MembersSpec.Join join = joins.get(node);
        return join == null || join.inviter() == null ? original.nextSetBit(0) : nodes.indexOf(join.inviter());
    }

    long joinNanos(int node) {
        MembersSpec.Join join = joins.get(node);
        return join == null ? 0 : join.atNanos();
    }

    OnlineHours hours(int node) {
        return offices.getOrDefault(node, laptops.getOrDefault(node, OnlineHours.ALWAYS))
                .joining(joinNanos(node));
    }

    /** Nights and weekends, if all offices have the same. */
    List<Highlights.Stretch> nights(long endNanos) {
        List<OnlineHours> hours = offices.values().stream().distinct().toList();
        return hours.size() == 1 ? hours.get(0).closedUntil(endNanos) : List.of();
    }

    /** Whether any node joins or keeps office hours. */
    boolean hasCalendar() {
        return !joins.isEmpty() || !offices.isEmpty();
    }

    /** Whether a node has joined and is within its office hours. Others know that, unlike when a laptop sleeps. */
    boolean isAtWork(int node, long nowNanos) {
        return nowNanos >= joinNanos(node)
                && offices.getOrDefault(node, OnlineHours.ALWAYS).isOn(nowNanos);
    }
}
