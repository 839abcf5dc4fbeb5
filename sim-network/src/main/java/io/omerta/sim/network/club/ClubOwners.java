package io.omerta.sim.network.club;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.WitnessChoice;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.session.SessionWorkload;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the owners of nodes do by hand. They confirm a restore, try their grant at once, replace witnesses and appoint a steward. No node
 * does any of that by itself.
 */
final class ClubOwners {
    private static final int PATIENCE_MINUTES = 2 * Habit.DAY;
    private static final int SILENT_MINUTES = 14 * Habit.DAY;
    private static final int FIRST_RENTAL_MINUTES = 10;

    /** When a club fills an office whose holder is gone. */
    private enum Manner {
        /** A few days after a member has said goodbye, and otherwise as {@link #WHEN_ADVISED}. */
        PROMPTLY,
        /** When the node proposes it. It cannot tell a departure from a holiday or a partition. */
        WHEN_ADVISED,
        NEVER
    }

    private final ClubParts parts;
    private final Club club;
    private final ClubSteward steward;
    private final Manner manner;
    private final int goodbyeMinutes;
    private final BitSet haveTried = new BitSet();
    private int nextListMinute;

    ClubOwners(ClubParts parts, RandomStreams streams) {
        this.parts = parts;
        this.club = parts.club();
        this.steward = parts.steward();
        RandomStream random = streams.stream("club.manner");
        this.manner = club.spec.ownersIntervene() ? Manner.values()[random.nextInt(3)] : Manner.NEVER;
        this.goodbyeMinutes = random.nextInt(3 * Habit.DAY);
    }

    private IntStream running() {
        return club.plan.members().filter(node -> club.network.isAwake(node) && !steward.isUnwanted(node));
    }

    private LedgerNode ledger(int node) {
        return ClubLedgers.ledger(club.member(node)).orElseThrow();
    }

    private Membership list(int node) {
        Peer peer = club.member(node).peer;
        return Objects.requireNonNull(peer).members();
    }

    // ---- The steward

    /** The members agree on one successor, and each takes its invite on meeting somebody who has. */
    void appoint(int minute) {
        if (manner != Manner.NEVER && minute < club.plan.settledMinute()) {
            running()
                    .filter(node -> hasNewestInvite(node) && wantsAnotherSteward(node, minute))
                    .filter(node -> meets(node).findAny().isPresent())
                    .findFirst()
                    .ifPresent(this::appointItself);
        }
        for (int round = 0; round < club.count(); round++) {
            running().filter(node -> !hasNewestInvite(node)).forEach(node -> meets(node)
                    .filter(this::hasNewestInvite)
                    .findFirst()
                    .ifPresent(inviter -> {
                        parts.keys().takeInvite(node, inviter);
                        follow(node);
                    }));
        }
    }

    private IntStream meets(int node) {
        return running().filter(other -> other != node && parts.computers().reachEachOther(node, other));
    }

    private boolean hasNewestInvite(int node) {
        return parts.keys().appointment(node).equals(parts.keys().appointment());
    }

    /** Friends know whether the steward is away or only unreachable, and do not depose one that is there. */
    private boolean wantsAnotherSteward(int node, int minute) {
        int present = steward.inOffice();
        boolean isAway = club.plan.hasBeenAway(present, ClubPlan.Kind.LEAVES, 0, minute)
                || club.plan.hasBeenAway(present, ClubPlan.Kind.HOLIDAY, SILENT_MINUTES, minute);
        return list(node).hasConflict() || (isAway && gone(node, minute).contains(club.peer(present)));
    }

    private void appointItself(int node) {
        steward.note(ClubPlan.Kind.IS_APPOINTED, node, steward.inOffice());
        parts.keys().appoint(node);
        follow(node);
        nextListMinute = club.minute() + 1;
    }

    private void follow(int node) {
        parts.commands().give(node, new MemberCommand.Follow(parts.keys().appointment()).toInput(), 0);
        parts.agenda().wakeAt(club.minute() + 1L);
    }

    /** Whom a node's owner takes for gone. */
    private List<PeerId> gone(int node, int minute) {
        Stream<PeerId> saidGoodbye = club.plan
                .members()
                .filter(other -> manner == Manner.PROMPTLY
                        && club.plan.hasBeenAway(other, ClubPlan.Kind.LEAVES, goodbyeMinutes, minute))
                .mapToObj(club::peer);
        long clockMillis = SessionWorkload.clockMillis(club.network.clockNanos(node));
        return Stream.concat(saidGoodbye, ledger(node).office().silentWitnesses(clockMillis).stream())
                .toList();
    }

    // ---- Every wake-up

    void act(int minute) {
        int office = steward.inOffice();
        if (club.network.isAwake(office) && minute >= nextListMinute && actAsSteward(office, minute)) {
            nextListMinute = minute + ClubSteward.ADMISSION_MINUTES;
            parts.agenda().wakeAt(minute + 1L);
            parts.agenda().wakeAt(nextListMinute);
        }
        running().filter(node -> node >= club.plan.founders()).forEach(node -> tryGrant(node, minute));
    }

    /** Returns whether the owner has given a command. */
    private boolean actAsSteward(int office, int minute) {
        Member member = club.member(office);
        if (ledger(office).office().isRestoring()) {
            int waitMinutes = member.isPatient ? PATIENCE_MINUTES : ClubSteward.ADMISSION_MINUTES;
            parts.agenda().wakeAt((long) member.restoredMinute + waitMinutes);
            if (minute >= member.restoredMinute + waitMinutes) {
                member.hasConfirmedRisk = true;
                parts.commands().give(office, new LedgerCommand.ConfirmRestore().toInput(), 0);
                return true;
            }
            return false;
        }
        Membership list = list(office);
        return !list.hasConflict()
                && list.appointment().equals(Optional.of(parts.keys().appointment()))
                && list.steward().equals(Optional.of(club.peer(office)))
                && (steward.act(minute) || (manner != Manner.NEVER && replaceWitnesses(office, minute)));
    }

    private boolean replaceWitnesses(int office, int minute) {
        PeerId self = club.peer(office);
        List<PeerId> witnesses = ledger(office).history().members().witnesses();
        List<PeerId> gone =
                gone(office, minute).stream().filter(peer -> !peer.equals(self)).toList();
        if (witnesses.stream().noneMatch(gone::contains)) {
            return false;
        }
        List<PeerId> candidates = Stream.concat(
                        witnesses.stream(),
                        club.plan
                                .members()
                                .filter(node -> club.member(node).isGranted
                                        && !club.plan.hasBeenAway(node, ClubPlan.Kind.LEAVES, 0, minute))
                                .mapToObj(club::peer))
                .filter(peer -> list(office).isListed(peer) && !gone.contains(peer))
                .toList();
        List<PeerId> next = WitnessChoice.fill(List.of(self), candidates);
        witnesses.stream()
                .filter(gone::contains)
                .forEach(peer -> steward.note(ClubPlan.Kind.IS_REPLACED_AS_WITNESS, club.node(peer), office));
        parts.commands().give(office, new MemberCommand.SetWitnesses(next).toInput(), 0);
        return true;
    }

    /** A newcomer rents as soon as it sees its grant. */
    private void tryGrant(int node, int minute) {
        if (club.member(node).grantMicros > 0 && !haveTried.get(node) && minute < club.plan.calmMinute() - Habit.HOUR) {
            club.member(node).neighbours.stream()
                    .filter(other -> club.plan.areOnline(node, other, minute, minute + 5))
                    .findFirst()
                    .ifPresent(provider -> {
                        haveTried.set(node);
                        parts.trade().rent(new ClubPlan.Wish(minute, node, provider, FIRST_RENTAL_MINUTES));
                    });
        }
    }
}
