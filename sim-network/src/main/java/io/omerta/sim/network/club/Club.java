package io.omerta.sim.network.club;

import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.world.FullNodes;
import io.omerta.sim.network.world.Identities;
import io.omerta.sim.network.world.World;
import io.omerta.sim.network.world.WorldListener;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The members of one club, and the nodes that they run. */
final class Club {
    static final long GRANT_MICROS = 100_000_000;
    static final long RATE_MICROS = 6_000_000;

    /** The audit waits no longer for a fault to end. */
    private static final long AWAITED_NANOS_MAX = 365 * VirtualTime.DAY;

    final ClubSpec spec;
    final RuleSet rules;
    final ClubPlan plan;

    final Presence presence;
    final Network network;
    final Identities identities;
    final Agenda agenda;
    final ClubAttackers attackers;
    final ClubTrade trade;
    final ClubKeys keys;
    final FullNodes nodes;

    private final List<Member> members = new ArrayList<>();
    private final Map<PeerId, Integer> numbers = new LinkedHashMap<>();

    /** @param wake takes each minute on the agenda */
    Club(
            ClubSpec spec,
            Network network,
            RandomStreams streams,
            List<Fault> faults,
            WorldListener listener,
            IntConsumer wake) {

        this.spec = spec;
        this.rules = spec.ruleSet();
        this.network = network;
        this.plan = new ClubPlan(spec, network.nodes(), streams, healedMinute(faults));
        this.presence = new Presence(network, plan.size(), faults);
        this.attackers = new ClubAttackers(spec, plan, network.population(), streams);
        plan.dismiss(attackers.members());
        this.identities = new Identities(SessionsSpec.Signing.SIMULATION, streams.seed(), plan.size(), false);
        this.agenda = new Agenda(network.kernel(), plan.lastMinute(), wake);
        for (int node = 0; node < plan.size(); node++) {
            members.add(new Member(
                    node,
                    identities.of(node),
                    identities.of((long) plan.size() + node),
                    streams.stream("club.patience", node).nextBoolean(),
                    node < plan.founders()
                            || streams.stream("club.grant", node)
                                    .nextBernoulli(spec.ledger().newcomerGrant())));
            numbers.put(peer(node), node);
        }
        this.trade = new ClubTrade(this);
        this.keys = new ClubKeys(this);
        this.nodes = new FullNodes(network, new ClubParticipants(this).world(), listener);
    }

    /** Ledgers are promised to agree only some time after the faults are over. */
    private static int healedMinute(List<Fault> faults) {
        long nanos = faults.stream()
                .mapToLong(Fault::quietAt)
                .filter(end -> end <= AWAITED_NANOS_MAX)
                .max()
                .orElse(0);
        return (int) Math.ceilDiv(nanos, VirtualTime.MINUTE);
    }

    /** The fee of an entry, and the ten that an account keeps. */
    long chargeMicros() {
        return 11 * rules.get(ProtocolRule.FEE);
    }

    Member member(int node) {
        return members.get(node);
    }

    /** As a member's node has it, or had it last. Empty while it has not started on its present disk. */
    Optional<LedgerNode> ledger(int node) {
        return nodes.peerOnPresentDisk(node).map(peer -> peer.ledger().node());
    }

    /** The same for its member list. */
    Membership list(int node) {
        return nodes.peerOnPresentDisk(node).map(Peer::members).orElse(Membership.NONE);
    }

    /** Whether its owner can read {@code status} and give commands. */
    boolean isRunning(int node) {
        return network.isAwake(node) && ledger(node).isPresent();
    }

    IntStream neighbours(int node) {
        return nodes.connections().neighbours(node);
    }

    boolean areNeighbours(int one, int other) {
        return neighbours(one).anyMatch(neighbour -> neighbour == other);
    }

    long nowNanos() {
        return network.kernel().now();
    }

    int minute() {
        return (int) (nowNanos() / VirtualTime.MINUTE);
    }

    int count() {
        return members.size();
    }

    String name(int node) {
        return node < 0 ? "an outsider" : network.population().id(node);
    }

    PeerId peer(int node) {
        return member(node).identity.peerId();
    }

    /** -1 for an identity that an attacker has made. */
    int node(PeerId peer) {
        return numbers.getOrDefault(peer, -1);
    }

    boolean isHonest(int node) {
        return node >= 0 && !attackers.contains(node);
    }

    /** What a provider trusts a listed member for. */
    long memberTrustMicros() {
        return rules.seconds(ProtocolRule.MEMBER_TRUST) * RATE_MICROS / MoneyTerms.HOUR;
    }

    long clockSeconds(long timeNanos) {
        return World.clockMillis(timeNanos) / 1_000;
    }

    /** Ends the run if an honest ledger is unsound. */
    void requireInvariants() {
        plan.members()
                .filter(this::isHonest)
                .forEach(node -> nodes.peerOnPresentDisk(node)
                        .ifPresent(peer -> peer.ledger().requireInvariants(name(node))));
    }
}
