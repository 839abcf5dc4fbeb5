package io.omerta.sim.network.club;

import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.host.HostListener;
import io.omerta.sim.network.host.SimHost;
import io.omerta.sim.network.host.SimHostOptions;
import io.omerta.sim.network.session.SessionWorkload;
import io.omerta.sim.network.session.ledger.TrueLedger;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs one club: switches its computers on and off by the plan, and connects those that can reach each other. */
final class ClubModel implements ReplicationModel {
    /** IP, UDP, and the transport's sequence number and tag. */
    private static final int HEADER_BYTES = 60;

    /** As often as a live node checks. */
    private static final int INVARIANTS_MINUTES = 60;

    private final Club club;
    private final ClubPlan plan;
    private final Network network;
    private final TrueLedger truth;
    private final ClubTrade trade;
    private final ClubKeys keys;
    private final ClubSteward steward;
    private final MembershipAudit membership;
    private final V2Owners owners;
    private final ClubAudit audit;
    private final SimHost host;
    private final Deque<ClubPlan.Event> events;
    private final Deque<ClubPlan.Wish> wishes;
    private final BitSet off = new BitSet();
    private final BitSet suspended = new BitSet();
    private final int tick;

    ClubModel(ClubSpec spec, Network network, RandomStreams streams) {
        this.network = network;
        this.club = new Club(spec, network, streams);
        this.plan = club.plan;
        this.events = new ArrayDeque<>(plan.events());
        this.wishes = new ArrayDeque<>(plan.wishes());
        this.truth = new TrueLedger(club, club.reader);
        this.trade = new ClubTrade(club, this::command);
        this.keys = new ClubKeys(club, trade, this::command);
        this.steward = new ClubSteward(club, keys, trade, this::command, streams);
        this.owners = new V2Owners(club, steward, this::command);
        this.membership = new MembershipAudit(club, keys, steward);
        this.audit = new ClubAudit(club, trade, truth, membership);
        long epochNanos = SessionWorkload.clockMillis(0) * VirtualTime.MILLISECOND;
        this.host = new SimHost(
                network,
                "protocol",
                this::node,
                new SimHostOptions(HostLimits.DEFAULT, HEADER_BYTES, 0, epochNanos, true, true, false),
                HostListener.NONE);
        this.tick = network.kernel().eventType("club: minute", (target, source, a, b, c, body) -> tick());
        network.addLifecycle(new NodeLifecycle() {
            @Override
            public void onCrash(int node, boolean durableStateLost) {
                if (node < plan.size()) {
                    plan.members().forEach(other -> connect(node, other, false));
                    if (durableStateLost) {
                        club.member(node).restoreKeys();
                    }
                }
            }
        });
    }

    private Machine node(int node) {
        if (node >= plan.size()) {
            return (nowNanos, input, effects) -> {};
        }
        Member member = club.member(node);
        trade.restarted(node);
        if (club.spec.hasMemberList()) {
            command(node, new MemberCommand.Follow(keys.appointment()).toInput(), 0);
        }
        return new ClubNode(club, member, new MemberWatch(club, member, trade, truth), trade.vms(member));
    }

    private void command(int node, Input.Command command, long delayNanos) {
        host.command(node, command.name(), command.argument(), club.nowNanos() + delayNanos);
    }

    @Override
    public void start() {
        plan.members().forEach(this::switchOff);
        network.kernel().schedule(0, 0, tick, 0, 0, 0, 0, null);
    }

    private void tick() {
        int minute = club.minute();
        while (!events.isEmpty() && events.element().minute() <= minute) {
            happen(events.remove());
        }
        for (int node = 0; node < plan.size(); node++) {
            followPlan(node, minute);
            if (network.isAwake(node)) {
                keys.follow(node);
            }
            for (int other = 0; other < node; other++) {
                connect(
                        node,
                        other,
                        network.isAwake(node)
                                && network.isAwake(other)
                                && network.getsThrough(node, other)
                                && network.getsThrough(other, node)
                                && meet(node, other));
            }
        }
        if (club.spec.hasMemberList()) {
            steward.act(minute);
        }
        owners.act(minute);
        while (!wishes.isEmpty() && wishes.element().minute() <= minute) {
            trade.rent(wishes.remove());
        }
        if (minute % INVARIANTS_MINUTES == 0 || minute == plan.auditMinute()) {
            club.requireInvariants();
        }
        if (minute == plan.auditMinute()) {
            audit.readLedgers();
        } else if (minute > plan.auditMinute()) {
            audit.spend();
        }
        if (finished()) {
            network.kernel().stop();
        } else {
            network.kernel().schedule(club.nowNanos() + VirtualTime.MINUTE, 0, tick, 0, 0, 0, 0, null);
        }
    }

    private boolean meet(int one, int other) {
        if (!club.spec.mishaps().changeMembership()) {
            return true;
        }
        boolean areNeighbours = keys.meet(one, other);
        membership.met(one, other, areNeighbours);
        membership.met(other, one, areNeighbours);
        return areNeighbours;
    }

    /** Nobody invites an expelled member. */
    private void invite(Member member, int inviter) {
        if (inviter >= 0 && !steward.isUnwanted(member.node)) {
            Member host = club.member(inviter);
            member.inviter = inviter;
            member.anchors = Optional.ofNullable(host.peer)
                    .flatMap(peer -> peer.inviteAnchors(anchor -> host.neighbours.get(club.node(anchor))));
            keys.takeInvite(member.node, inviter);
        }
    }

    private void happen(ClubPlan.Event event) {
        Member member = club.member(event.member());
        switch (event.kind()) {
            case JOINS -> invite(member, event.other());
            case BACKS_UP -> {
                member.backUp();
                keys.backUp(member.node);
            }
            case HOLIDAY, IS_EXPELLED, BECOMES_STEWARD -> {}
            case LEAVES, POWER_CUT -> switchOff(member.node);
            case RESTORES_BACKUP -> {
                switchOff(member.node);
                member.restoreBackup();
                keys.restoreBackup(member.node);
                membership.lostDisk(member.node);
            }
            case RESTORES_KEYS -> {
                switchOff(member.node);
                member.restoreKeys();
                invite(member, event.other());
                member.hasNewInvite = member.inviter == event.other();
                membership.lostDisk(member.node);
            }
        }
    }

    private void followPlan(int node, int minute) {
        if (club.member(node).wantsRestart) {
            club.member(node).wantsRestart = false;
            switchOff(node);
        } else if (plan.isOnline(node, minute)) {
            switchOn(node);
        } else if (plan.habit(node).shutsDown()) {
            switchOff(node);
        } else if (!off.get(node) && !suspended.get(node)) {
            suspended.set(node);
            network.control().pause(node);
        }
    }

    private void switchOn(int node) {
        if (suspended.get(node)) {
            suspended.clear(node);
            network.control().resume(node);
        }
        if (off.get(node)) {
            off.clear(node);
            network.control().restart(node);
        }
    }

    private void switchOff(int node) {
        if (!off.get(node)) {
            off.set(node);
            network.control().crash(node, false);
        }
    }

    private void connect(int one, int other, boolean isConnected) {
        if (club.member(one).neighbours.get(other) != isConnected) {
            tell(one, other, isConnected);
            tell(other, one, isConnected);
        }
    }

    private void tell(int node, int other, boolean isConnected) {
        club.member(node).neighbours.set(other, isConnected);
        PeerId peer = club.peer(other);
        command(
                node,
                (isConnected ? new PeerCommand.NeighbourJoined(peer) : new PeerCommand.NeighbourLeft(peer)).toInput(),
                0);
    }

    @Override
    public boolean finished() {
        return audit.isOver();
    }

    @Override
    public String undone() {
        return finished() ? "" : "the audit of the club";
    }

    @Override
    public List<ReplicationFindings.Check> checks() {
        return audit.checks();
    }

    @Override
    public List<Observation> observations() {
        return Stream.of(
                        audit.observations(),
                        new ClubReport(club, trade, steward).observations(),
                        owners.observations())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public List<Panel> panels() {
        return new ClubReport(club, trade, steward).panels();
    }

    @Override
    public List<Records> records() {
        return new ClubReport(club, trade, steward).records();
    }

    @Override
    public Highlights highlights() {
        return new Highlights(
                "Good clubs: {club.good}; funded rentals served: {rentals.served_share}",
                List.of("club.good", "rentals.served_share"),
                List.of());
    }
}
