package io.omerta.sim.network.club;

import io.omerta.protocol.host.Machine;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.behaviour.Occasion;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.network.world.WatchedLedgers;
import io.omerta.sim.network.world.WorldListener;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one club. It wakes the owners and the audit after each change, and is silent while nothing happens. */
final class ClubModel implements ReplicationModel, WatchedLedgers {
    final Club club;
    final ClubSteward steward;

    private final ClubPlan plan;
    private final ClubOwners owners;
    private final MembershipAudit membership;
    private final Copies copies;
    private final ClubAudit audit;
    private final ClubReport report;
    private final Deque<ClubPlan.Event> events;
    private final Deque<ClubPlan.Wish> wishes;

    /** Null unless somebody watches. */
    private @Nullable Listener spectator;

    /** How many of the stewards' acts it has been shown. */
    private int shownActs;

    ClubModel(ClubSpec spec, WorkloadContext context) {
        this.club = new Club(spec, context.network(), context.streams(), context.faults(), new Events(), this::wake);
        this.plan = club.plan;
        this.events = new ArrayDeque<>(plan.events());
        this.wishes = new ArrayDeque<>(plan.wishes());
        this.steward = new ClubSteward(club, context.streams());
        this.owners = new ClubOwners(club, steward, context.streams());
        this.membership = new MembershipAudit(club, steward);
        this.copies = new Copies(club);
        this.audit = new ClubAudit(club, steward, membership, copies);
        this.report = new ClubReport(club, steward);
    }

    @Override
    public void start() {
        club.nodes.start();
        Stream.concat(plan.events().stream(), plan.intentions().stream()).forEach(event -> {
            club.agenda.wakeAt(event.minute());
            club.agenda.wakeAt(event.until());
        });
        plan.wishes().forEach(wish -> club.agenda.wakeAt(wish.minute()));
    }

    private void wake(int minute) {
        while (!events.isEmpty() && events.element().minute() <= minute) {
            show(events.element());
            invite(events.remove());
        }
        owners.appoint(minute);
        for (int node = 0; node < plan.size(); node++) {
            club.agenda.wakeAt(plan.nextSwitch(node, minute));
            if (club.isRunning(node)) {
                club.keys.follow(node);
            }
            for (int other = 0; other < node; other++) {
                meet(node, other);
            }
        }
        owners.act(minute);
        while (!wishes.isEmpty() && wishes.element().minute() <= minute) {
            club.trade.rent(wishes.remove());
        }
        audit.act(minute);
        steward.done().stream().skip(shownActs).forEach(this::show);
        shownActs = steward.done().size();
        if (finished()) {
            club.network.kernel().stop();
        }
    }

    /** Nobody invites an expelled member. */
    private void invite(ClubPlan.Event event) {
        boolean needsInvite = event.kind() == ClubPlan.Kind.JOINS || event.kind() == ClubPlan.Kind.RESTORES_KEYS;
        if (needsInvite && event.other() >= 0 && !steward.isUnwanted(event.member())) {
            club.keys.takeInvite(event.member(), event.other(), 0);
        }
    }

    private void meet(int one, int other) {
        if (club.spec.mishaps().changeMembership() && club.nodes.reachEachOther(one, other)) {
            boolean areNeighbours = club.keys.meet(one, other);
            membership.met(one, other, areNeighbours);
            membership.met(other, one, areNeighbours);
        }
    }

    @Override
    public void listen(Listener listener) {
        spectator = listener;
        club.nodes.watch(peer -> club.name(club.node(peer)), id -> Optional.empty(), List.of(), listener);
    }

    private void show(ClubPlan.Event event) {
        show(
                event.member(),
                Math.min(event.until(), plan.auditMinute()) * VirtualTime.MINUTE,
                () -> report.text(event));
    }

    private void show(int member, long untilNanos, Supplier<String> what) {
        if (spectator != null) {
            long now = club.nowNanos();
            spectator.moved(
                    member, "node_" + member, now, Math.max(now, untilNanos), club.name(member) + " " + what.get(), "");
        }
    }

    @Override
    public OptionalLong lossNanos() {
        return club.nodes.lossNanos();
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
        return Stream.of(audit.observations(), report.observations(), report.ofLedger(), owners.observations())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public List<Notice> notices() {
        return club.attackers.notices(plan.calmMinute() * VirtualTime.MINUTE);
    }

    @Override
    public List<Panel> panels() {
        return report.panels();
    }

    @Override
    public List<Records> records() {
        return report.records();
    }

    @Override
    public Highlights highlights() {
        return new Highlights(
                "Good clubs: {club.good}; funded rentals served: {rentals.served_share}",
                List.of("club.good", "rentals.served_share"),
                List.of(),
                audit.losses());
    }

    private final class Events implements WorldListener {
        @Override
        public Machine starts(int node, Machine machine) {
            Member member = club.member(node);
            if (member.isRestored) {
                member.isRestored = false;
                member.restoredMinute = club.minute();
            }
            Behaviour behaviour = club.attackers.behaviour(node, club.nowNanos());
            if (behaviour != null && !member.hasTurned) {
                member.hasTurned = true;
                show(node, 0, () -> "begins to act as a " + ChoiceSchema.word(behaviour));
            }
            club.trade.restarted(node);

            club.nodes.order(node, new MemberCommand.Follow(club.keys.choice(node)));
            return machine;
        }

        @Override
        public SessionObserver sessionsOf(int node) {
            return club.trade.observer(node);
        }

        @Override
        public void declined(int provider, PeerId consumer, Decline reason) {
            club.trade.declined(provider, club.node(consumer), reason);
        }

        @Override
        public void deviated(int node) {
            club.attackers.note(node, club.nowNanos(), Occasion.Seen::deviated);
        }

        @Override
        public void taken(int node, Statement statement) {
            copies.taken(node, statement);
            if (copies.fact(statement.id()) instanceof Fact.Admission admission
                    && admission.member().equals(club.peer(node))) {
                Member member = club.member(node);
                member.grantMicros = Math.max(member.grantMicros, admission.grantMicros());
                club.agenda.wakeAt(club.minute() + 1L);
            }
        }

        @Override
        public void changed(int node) {
            for (Deal deal : club.member(node).sales) {
                MoneyLock lock = deal.lock;
                if (deal.firmNanos < 0
                        && lock != null
                        && club.nodes.ledger(node).history().firm().counts(lock.id())) {
                    deal.firmNanos = club.nowNanos();
                }
            }
        }

        @Override
        public void paid(int node, PeerId payee, long micros, Hash payment) {
            audit.paid(node, payment);
        }

        @Override
        public void refused(int node, String why) {
            audit.refused(node, why);
        }

        @Override
        public void backedUp(int node) {
            club.keys.backUp(node);
        }

        @Override
        public void restored(int node, OptionalLong backupNanos) {
            club.member(node).isRestored = true;
            club.member(node).lossMinutes.add(club.minute());
            backupNanos.ifPresent(nanos -> club.keys.restoreBackup(node, nanos));
            membership.lostDisk(node);
        }

        /** Lists have spread a minute later, and a little after that the owners look. */
        @Override
        public void connectionsChanged() {
            club.presence.review();
            club.agenda.wakeAt(club.minute() + 1L);
            club.agenda.wakeAt((long) club.minute() + ClubSteward.ADMISSION_MINUTES);
        }

        @Override
        public void parted(int one, int other, long sinceNanos) {
            copies.parted(one, other, sinceNanos);
            copies.parted(other, one, sinceNanos);
        }
    }
}
