package io.omerta.sim.network.club;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.WitnessChoice;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.world.Schism;
import io.omerta.sim.network.world.World;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.Observation;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the owners of nodes do by hand. They try their grant at once, replace witnesses, appoint a steward, and force a term
 * when their node offers that and something waits for it. No node does any of that by itself.
 */
final class ClubOwners {
    private static final int PATIENCE_MINUTES = 2 * Habit.DAY;
    private static final int FIRST_RENTAL_MINUTES = 10;

    /** When a club fills an office whose holder is gone. */
    private enum Manner {
        /** A few days after a member has said goodbye, and otherwise as {@link #WHEN_ADVISED}. */
        PROMPTLY,
        /** When the node proposes it. It cannot tell a departure from a holiday or a partition. */
        WHEN_ADVISED,
        NEVER
    }

    private final Club club;
    private final ClubSteward steward;
    private final Manner manner;
    private final int goodbyeMinutes;
    private final BitSet haveTried = new BitSet();
    private int nextListMinute;
    private boolean hasAppointed;

    /** Who has asked to be appointed at the last wake-up, or -1. */
    private int appointee = -1;

    /** The forced terms that were ordered while over two thirds of the witnesses had not left. */
    private int forcedWithQuorum;

    ClubOwners(Club club, ClubSteward steward, RandomStreams streams) {
        this.club = club;
        this.steward = steward;
        RandomStream random = streams.stream("club.manner");
        this.manner = club.spec.ownersIntervene() ? Manner.values()[random.nextInt(3)] : Manner.NEVER;
        this.goodbyeMinutes = random.nextInt(3 * Habit.DAY);
    }

    private IntStream running() {
        return club.plan.members().filter(node -> club.isRunning(node) && !steward.isUnwanted(node));
    }

    private LedgerNode ledger(int node) {
        return club.ledger(node).orElseThrow();
    }

    // ---- The steward

    /** The members agree on one successor, and each takes its invite on meeting somebody who has. */
    void appoint(int minute) {
        running()
                .forEach(node -> steward.noteHandovers(
                        node, ledger(node).history().offices().handovers()));
        if (appointee >= 0 && club.keys.hasAsked(appointee)) {
            club.keys.changeKey(appointee);
        }
        appointee = -1;
        for (int round = 0; round < club.count(); round++) {
            running()
                    .filter(node -> !hasNewestInvite(node))
                    .forEach(node -> meets(node)
                            .filter(this::hasNewestInvite)
                            .findFirst()
                            .ifPresent(inviter -> follow(node, inviter)));
        }
        IntStream present = club.plan
                .members()
                .filter(node -> club.isHonest(node)
                        && !steward.isUnwanted(node)
                        && club.ledger(node).isPresent()
                        && !club.plan.hasBeenAway(node, ClubPlan.Kind.LEAVES, 0, minute));
        Schism.among(present, node -> ledger(node).history().offices().handovers())
                .ifPresent(this::settle);
        if (manner != Manner.NEVER && minute < club.plan.settledMinute() && minute >= nextListMinute) {
            running()
                    .filter(node -> hasNewestInvite(node)
                            && club.neighbours(node).findAny().isPresent()
                            && wantsAnotherSteward(node, minute))
                    .findFirst()
                    .ifPresent(node -> appointItself(node, minute));
        }
    }

    /** A steward has handed over twice, or a restore has made a member forget an appointment whose invite nobody hands out any more. */
    private void settle(Schism schism) {
        schism.strays().stream()
                .filter(club::isRunning)
                .forEach(node -> meets(node)
                        .filter(other -> schism.inviters().contains(other) && club.keys.hasOtherInvite(other, node))
                        .findFirst()
                        .ifPresent(inviter -> {
                            follow(node, inviter);
                            steward.noteInOffice(schism.chosen().getLast());
                        }));
    }

    private IntStream meets(int node) {
        return running().filter(other -> other != node && club.nodes.reachEachOther(node, other));
    }

    private boolean hasNewestInvite(int node) {
        return club.keys.hasNewestInvite(node);
    }

    /** Friends know whether the steward is away or only unreachable, and do not depose one that is there. */
    private boolean wantsAnotherSteward(int node, int minute) {
        int present = steward.inOffice();
        boolean isAway = club.plan.hasBeenAway(present, ClubPlan.Kind.LEAVES, 0, minute)
                || club.plan.hasBeenAway(present, ClubPlan.Kind.HOLIDAY, silentMinutes(), minute);
        // One whose appointment cannot begin, or was overtaken or lost, asks again.
        boolean isWanted = node == present
                ? hasAppointed && !ledger(node).office().isSteward()
                : isAway && gone(node, minute).contains(club.peer(present));
        return isWanted
                && ledger(node).office().termRefusal(mustForce(node, minute)).isEmpty();
    }

    private void appointItself(int node, int minute) {
        steward.note(ClubPlan.Kind.IS_APPOINTED, node, steward.inOffice());
        club.keys.appoint(node, forces(node, minute));
        hasAppointed = true;
        appointee = node;
        lookAgain(minute);
    }

    private void lookAgain(int minute) {
        nextListMinute = minute + ClubSteward.ADMISSION_MINUTES;
        club.agenda.wakeAt(minute + 1L);
        club.agenda.wakeAt(nextListMinute);
    }

    private void follow(int node, int inviter) {
        club.keys.takeInvite(node, inviter, club.nodes.nextChoiceMillis(node));
        club.nodes.order(node, new MemberCommand.Follow(club.keys.choice(node)));
        club.agenda.wakeAt(club.minute() + 1L);
    }

    private long clockMillis(int node) {
        return World.clockMillis(club.network.clockNanos(node));
    }

    // ---- Force

    /** Whether something waits at a node that no term with sign-offs would end, as far as its owner can tell, and the node offers force. */
    private boolean mustForce(int node, int minute) {
        History history = ledger(node).history();
        Terms terms = history.offices();
        Collection<Obstacle> waits = Obstacle.all(history).values();
        if (waits.isEmpty() && terms.proposed().isEmpty()) {
            return false;
        }
        PeerId self = club.peer(node);
        List<PeerId> gone = gone(node, minute);
        List<Hash> own = terms.proposed().stream()
                .filter(term -> term.signer().equals(self))
                .map(Term::id)
                .toList();
        List<PeerId> able = terms.present().witnesses().stream()
                .filter(witness -> !history.strandedWitnesses().contains(witness))
                .filter(witness -> terms.signOffsIn(terms.present()).stream()
                        .filter(signed -> signed.witness().equals(witness))
                        .findAny()
                        .map(signed -> own.contains(signed.successor()))
                        .orElse(witness.equals(self)
                                || !(gone.contains(witness)
                                        || witness.equals(terms.present().steward()))))
                .toList();
        return (waits.stream().anyMatch(Obstacle::needsForce)
                        || !history.terms().isQuorum(terms.present(), able)
                        || givesUpRestore(node, minute))
                && club.nodes.peer(node).orElseThrow().ledger().needsForce();
    }

    /** Whether the owner of a restored sole witness stops waiting for the members that have not answered. */
    private boolean givesUpRestore(int node, int minute) {
        Member member = club.member(node);
        return !ledger(node).office().unheardPeers().isEmpty()
                && minute >= member.restoredMinute + (member.isPatient ? silentMinutes() : PATIENCE_MINUTES);
    }

    /** The same as {@link #mustForce}, for an owner that is about to give the command. */
    private boolean forces(int node, int minute) {
        if (!mustForce(node, minute)) {
            return false;
        }
        History history = ledger(node).history();
        List<PeerId> remaining = club.plan
                .members()
                .filter(other ->
                        !steward.isUnwanted(other) && !club.plan.hasBeenAway(other, ClubPlan.Kind.LEAVES, 0, minute))
                .mapToObj(club::peer)
                .toList();
        forcedWithQuorum += history.terms().isQuorum(history.offices().present(), remaining) ? 1 : 0;
        club.member(node).hasConfirmedRisk |= givesUpRestore(node, minute);
        return true;
    }

    List<Observation> observations() {
        return List.of(Observation.count(
                "club.forced_with_quorum",
                "terms forced while over two thirds of the witnesses had not left",
                forcedWithQuorum));
    }

    /** Whom a node's owner takes for gone. */
    private List<PeerId> gone(int node, int minute) {
        Stream<PeerId> saidGoodbye = club.plan
                .members()
                .filter(other -> manner == Manner.PROMPTLY
                        && club.plan.hasBeenAway(other, ClubPlan.Kind.LEAVES, goodbyeMinutes, minute))
                .mapToObj(club::peer);

        return Stream.concat(saidGoodbye, ledger(node).office().silentWitnesses(clockMillis(node)).stream())
                .toList();
    }

    // ---- Every wake-up

    void act(int minute) {
        int office = steward.inOffice();
        if (club.isRunning(office) && minute >= nextListMinute && actAsSteward(office, minute)) {
            lookAgain(minute);
        }
        running().filter(node -> node >= club.plan.founders()).forEach(node -> tryGrant(node, minute));
        running().filter(node -> club.keys.of(node).isOut()).forEach(this::askForInvite);
    }

    /** Its node says that its invite was revoked, as is one from an expelled member. */
    private void askForInvite(int node) {
        meets(node)
                .filter(other -> hasNewestInvite(other) && !club.keys.of(other).lacksPresentKey())
                .findFirst()
                .ifPresent(inviter -> follow(node, inviter));
    }

    /** Returns whether the owner has given a command. */
    private boolean actAsSteward(int office, int minute) {
        Member member = club.member(office);
        if (!ledger(office).office().unheardPeers().isEmpty()) {
            club.agenda.wakeAt((long) member.restoredMinute + (member.isPatient ? silentMinutes() : PATIENCE_MINUTES));
        }
        return hasNewestInvite(office)
                && club.list(office).steward().equals(Optional.of(club.peer(office)))
                && (steward.act(minute)
                        || ((manner != Manner.NEVER || givesUpRestore(office, minute))
                                && replaceWitnesses(office, minute)));
    }

    private boolean replaceWitnesses(int office, int minute) {
        PeerId self = club.peer(office);
        List<PeerId> witnesses = ledger(office).history().members().witnesses();
        List<PeerId> gone =
                gone(office, minute).stream().filter(peer -> !peer.equals(self)).toList();
        boolean isForced = mustForce(office, minute);
        if ((!isForced && witnesses.stream().noneMatch(gone::contains))
                || ledger(office).office().termRefusal(isForced).isPresent()) {
            return false;
        }
        List<PeerId> candidates = Stream.concat(
                        witnesses.stream(),
                        club.plan
                                .members()
                                .filter(node -> club.member(node).isGranted
                                        && !club.plan.hasBeenAway(node, ClubPlan.Kind.LEAVES, 0, minute))
                                .mapToObj(club::peer))
                .filter(peer -> club.list(office).isListed(peer) && !gone.contains(peer))
                .toList();
        List<PeerId> next = WitnessChoice.fill(List.of(self), candidates);
        witnesses.stream()
                .filter(gone::contains)
                .forEach(peer -> steward.note(ClubPlan.Kind.IS_REPLACED_AS_WITNESS, club.node(peer), office));
        club.nodes.order(office, new MemberCommand.SetWitnesses(next, List.of(), forces(office, minute)));
        return true;
    }

    /** A newcomer rents as soon as it sees its grant. */
    private void tryGrant(int node, int minute) {
        if (club.member(node).grantMicros > 0 && !haveTried.get(node) && minute < club.plan.calmMinute() - Habit.HOUR) {
            club.neighbours(node)
                    .filter(other -> club.plan.areOnline(node, other, minute, minute + 5))
                    .findFirst()
                    .ifPresent(provider -> {
                        haveTried.set(node);
                        club.trade.rent(new ClubPlan.Wish(minute, node, provider, FIRST_RENTAL_MINUTES));
                    });
        }
    }

    private int silentMinutes() {
        return (int) Math.ceilDiv(club.rules.seconds(ProtocolRule.WITNESS_SILENCE), 60);
    }
}
