package io.omerta.sim.network.club;

import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.host.HostListener;
import io.omerta.sim.network.host.SimHost;
import io.omerta.sim.network.host.SimHostOptions;
import io.omerta.sim.network.session.SessionWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Runs one club: switches its computers on and off by the plan, and connects those that can reach each other. */
final class ClubModel implements ReplicationModel {
    /** IP, UDP, and the transport's sequence number and tag. */
    private static final int HEADER_BYTES = 60;

    private final Club club;
    private final ClubPlan plan;
    private final Network network;
    private final Computers computers;
    private final ClubTrade trade;
    private final ClubKeys keys;
    private final ClubSteward steward;
    private final MembershipAudit membership;
    private final SimHost host;
    private final Agenda agenda;
    private final ClubLedgers ledgers;
    private final Deque<ClubPlan.Event> events;
    private final Deque<ClubPlan.Wish> wishes;

    ClubModel(ClubSpec spec, WorkloadContext context) {
        this.network = context.network();
        this.club = new Club(spec, network, context.streams());
        this.plan = club.plan;
        this.events = new ArrayDeque<>(plan.events());
        this.wishes = new ArrayDeque<>(plan.wishes());
        this.computers = new Computers(club, this::command);
        this.trade = new ClubTrade(club, this::command);
        this.keys = new ClubKeys(club, trade, this::command);
        this.steward = new ClubSteward(club, keys, this::command, context.streams());
        this.membership = new MembershipAudit(club, keys, steward);
        long epochNanos = SessionWorkload.clockMillis(0) * VirtualTime.MILLISECOND;
        this.host = new SimHost(
                network,
                "protocol",
                this::node,
                new SimHostOptions(HostLimits.DEFAULT, HEADER_BYTES, 0, epochNanos, true, true, false),
                HostListener.NONE);
        this.agenda = new Agenda(network.kernel(), plan.lastMinute(), this::wake);
        ClubParts parts = new ClubParts(club, agenda, this::command, computers, trade, keys, steward, membership);
        this.ledgers = new ClubLedgers(parts, spec.ledger(), context);
        network.addLifecycle(new NodeLifecycle() {
            @Override
            public void onCrash(int node, boolean durableStateLost) {
                if (node < plan.size()) {
                    plan.members().forEach(other -> computers.connect(node, other, false));
                    if (durableStateLost) {
                        club.member(node).restoreKeys();
                        club.lostDisk(node);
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
        command(node, new MemberCommand.Follow(keys.choice(node)).toInput(), 0);
        return ledgers.node(member);
    }

    private void command(int node, Input.Command command, long delayNanos) {
        host.command(node, command.name(), command.argument(), club.nowNanos() + delayNanos);
    }

    @Override
    public void start() {
        plan.members().forEach(computers::switchOff);

        // A small club leaves nodes unused, which the charts would count as running.
        for (int node = plan.size(); node < network.population().nodes(); node++) {
            network.control().crash(node, false);
        }
        agenda.wakeAt(0);
    }

    private void wake(int minute) {
        while (!events.isEmpty() && events.element().minute() <= minute) {
            ClubPlan.Event event = events.remove();
            if (event.delayMillis() == 0) {
                happen(event);
            } else {
                long nanos = club.nowNanos() + event.delayMillis() * VirtualTime.MILLISECOND;
                network.kernel().scheduleControl(nanos, "club: mishap", () -> happen(event));
            }
        }
        ledgers.prepare(minute);
        for (int node = 0; node < plan.size(); node++) {
            computers.followPlan(node, minute);
            if (network.isAwake(node)) {
                keys.follow(node);
            }
            for (int other = 0; other < node; other++) {
                computers.connect(node, other, computers.reachEachOther(node, other) && meet(node, other));
            }
        }
        ledgers.advise(minute);
        while (!wishes.isEmpty() && wishes.element().minute() <= minute) {
            trade.rent(wishes.remove());
        }
        ledgers.audit(minute);
        if (finished()) {
            network.kernel().stop();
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

            keys.takeInvite(member.node, inviter, 0);
        }
    }

    private void happen(ClubPlan.Event event) {
        Member member = club.member(event.member());
        switch (event.kind()) {
            case JOINS -> invite(member, event.other());
            case BACKS_UP -> {
                member.backUp(event.minute());
                keys.backUp(member.node, event.minute());
            }
            case HOLIDAY,
                    IS_CUT_OFF,
                    HAS_WRONG_CLOCK,
                    IS_EXPELLED,
                    BECOMES_STEWARD,
                    IS_APPOINTED,
                    IS_REPLACED_AS_WITNESS -> {}
            case LEAVES, POWER_CUT -> computers.switchOff(member.node);
            case RESTORES_BACKUP -> {
                computers.switchOff(member.node);
                member.restoreBackup(event.other());
                club.lostDisk(member.node);
                keys.restoreBackup(member.node, event.other());
                membership.lostDisk(member.node);
            }
            case RESTORES_KEYS -> {
                computers.switchOff(member.node);
                member.restoreKeys();
                club.lostDisk(member.node);
                invite(member, event.other());

                membership.lostDisk(member.node);
            }
        }
    }

    @Override
    public boolean finished() {
        return ledgers.isOver();
    }

    @Override
    public String undone() {
        return finished() ? "" : "the audit of the club";
    }

    @Override
    public List<ReplicationFindings.Check> checks() {
        return ledgers.checks();
    }

    @Override
    public List<Observation> observations() {
        return ledgers.observations();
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
                List.of(),
                ledgers.losses());
    }
}
