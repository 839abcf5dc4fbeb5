package io.omerta.protocol.peer.v3;

import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.Memberships;
import io.omerta.protocol.v3.node.Office;
import io.omerta.protocol.v3.node.WitnessChoice;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Turns an owner's {@link MemberCommand}s into statements: which admissions to sign, and which witnesses to propose. */
final class MemberCommands {
    private final NodeIdentity identity;
    private final PeerId self;
    private final Reader reader;
    private final LedgerNode node;
    private final Office office;
    private final Sightings sightings;
    private final InputTime clock;

    /** The witnesses that this node's owner has removed, and not named since. */
    private final Map<PeerId, Boolean> removed;

    MemberCommands(NodeIdentity identity, LedgerNode node, LedgerSetup setup, Sightings sightings, InputTime clock) {
        this.identity = identity;
        this.self = identity.peerId();
        this.reader = setup.reader();
        this.node = node;
        this.office = node.office();
        this.sightings = sightings;
        this.clock = clock;
        this.removed = setup.store().summary("host.removed_witnesses", Codec.PEER, Codec.FLAG);
    }

    List<PeerId> removedWitnesses() {
        return List.copyOf(removed.keySet());
    }

    /** Returns why the command has had no effect. */
    Optional<String> obey(MemberCommand command) {
        try {
            carryOut(command, clock.millis());
            return Optional.empty();
        } catch (IllegalStateException | IllegalArgumentException refusal) {
            return Optional.of(String.valueOf(refusal.getMessage()));
        }
    }

    private void carryOut(MemberCommand command, long nowMillis) {
        switch (command) {
            case MemberCommand.Follow follow -> office.follow(follow.choice(), nowMillis);
            case MemberCommand.Notice notice ->
                node.links().receive(notice.from(), Memberships.statementsOf(notice.statements()), nowMillis);
            case MemberCommand.Admit admit ->
                admit(admit.peers().stream().distinct().toList(), admit.withGrant(), nowMillis);
            case MemberCommand.Enact enact -> enact(enact, nowMillis);
            case MemberCommand.Remove remove ->
                remove(remove.peers().stream().filter(members()::isListed).toList(), false, nowMillis);
            case MemberCommand.Expel expel -> remove(expel.peers(), true, nowMillis);
            case MemberCommand.SetGrant grant -> setGrant(grant.micros(), nowMillis);
            case MemberCommand.HandOver to -> handOver(to.successor(), nowMillis);
            case MemberCommand.SetWitnesses set -> setWitnesses(set, nowMillis);
            case MemberCommand.Appoint appoint -> {
                requireNeed(appoint.isForced());
                office.appoint(withPlacesFilled(false), appoint.keyId(), appoint.isForced(), nowMillis);
            }
        }
    }

    private Membership members() {
        return node.memberships().present();
    }

    private List<PeerId> witnesses() {
        return node.history().members().witnesses();
    }

    // ---- Members

    private void requireRoom(List<PeerId> peers) {
        requireList();
        Membership list = members();
        if (list.listed().size()
                        + peers.stream().filter(peer -> !list.isListed(peer)).count()
                > MemberList.MEMBERS_MAX) {
            throw new IllegalArgumentException("a network has at most " + MemberList.MEMBERS_MAX + " members");
        }
    }

    private void enact(MemberCommand.Enact decision, long nowMillis) {
        requireRoom(decision.peers());
        office.admit(decision.peers(), decision.grantMicros(), decision.note(), nowMillis);
        if (!decision.note().isRaise()) {
            proposeIfFree(withPlacesFilled(true), nowMillis);
        }
    }

    private void admit(List<PeerId> peers, boolean withGrant, long nowMillis) {
        requireRoom(peers);
        Membership before = members();
        Predicate<PeerId> isGranted = peer -> withGrant && !before.denied().contains(peer);
        office.admit(
                peers.stream()
                        .filter(isGranted)
                        .filter(peer -> !before.isListed(peer) || lacks(peer, before.grantMicros()))
                        .toList(),
                before.grantMicros(),
                nowMillis);
        office.admit(
                peers.stream()
                        .filter(isGranted.negate())
                        .filter(peer -> !before.isListed(peer) || before.mayHaveGrant(peer))
                        .toList(),
                null,
                nowMillis);
        proposeIfFree(withPlacesFilled(true), nowMillis);
    }

    private boolean lacks(PeerId member, long grantMicros) {
        return Readings.grantReceivedMicros(node.history(), member) < grantMicros;
    }

    private void remove(List<PeerId> peers, boolean isExpulsion, long nowMillis) {
        requireList();
        office.remove(peers.stream().distinct().toList(), isExpulsion, nowMillis);
        proposeIfFree(withPlacesFilled(false), nowMillis);
    }

    private void setGrant(long micros, long nowMillis) {
        Membership before = members();
        if (micros < before.grantMicros()) {
            throw new IllegalArgumentException("the grant can only rise: it is " + before.grantMicros()
                    + " micro-credits, and " + micros + " were given");
        }
        Appointment appointment = before.appointment().orElse(null);
        if (before.list() == null
                && appointment != null
                && appointment.steward().equals(self)) {
            found(appointment.keyId(), Math.max(micros, node.history().members().grantMicros()), nowMillis);
            return;
        }
        // Only admissions record a higher grant, so members get one even if they had as much before the base.
        boolean rises = micros > before.grantMicros();
        List<PeerId> granted = before.listed().stream()
                .filter(before::mayHaveGrant)
                .filter(peer -> rises || lacks(peer, micros))
                .toList();
        office.admit(granted, micros, nowMillis);
        if (rises && granted.isEmpty()) {
            throw new IllegalStateException("no listed member may have a grant; admit one with a grant first");
        }
    }

    /** Both statements follow from the grant alone, so a founder that has lost its disk signs the same bytes again, and no rival of them. */
    private void found(String keyId, long grantMicros, long nowMillis) {
        History history = node.history();
        // Only a store of release 0.5 has anything here: after an appointment whose first list was lost.
        Members assumed = history.members();
        List<Hash> pinned = assumed.steward().equals(self) ? assumed.pinned() : history.countedHeads();
        LedgerList part = new LedgerList(new Members(self, List.of(self), grantMicros, pinned), List.of(), 1);
        MemberList list = MemberList.first(
                identity.signer(),
                identity.hasher(),
                keyId,
                List.of(),
                List.of(),
                grantMicros,
                part.extension(reader.network()));
        var unusedList = node.submit(MemberList.CODEC.toStruct(list), nowMillis);
        if (grantMicros > 0) {
            var unusedAdmission = node.submit(
                    new Author(reader, identity.signer())
                            .firstAdmission(null, self, grantMicros)
                            .struct(),
                    nowMillis);
        }
    }

    // ---- Witnesses

    /** This node, the other witnesses that are listed, and members for the places of those that are not. */
    private List<PeerId> withPlacesFilled(boolean mayGrow) {
        Membership members = members();
        List<PeerId> present = witnesses();
        // The first witness is this node, or the steward in whose place it asks to be appointed.
        List<PeerId> kept = Stream.concat(
                        Stream.of(self), present.stream().skip(1).filter(members::isListed))
                .distinct()
                .toList();
        if (kept.size() == present.size() && !mayGrow) {
            return kept;
        }
        List<PeerId> candidates = sightings.seenMostFirst(members.listed().stream()
                .filter(member -> members.mayHaveGrant(member)
                        && !removed.containsKey(member)
                        && !member.equals(present.getFirst()))
                .filter(sightings::isRecent));
        return kept.size() < present.size()
                ? WitnessChoice.refill(kept, candidates)
                : WitnessChoice.fill(kept, candidates);
    }

    /** While a term waits, a second one could only divide the sign-offs. The next such command proposes it. */
    private void proposeIfFree(List<PeerId> next, long nowMillis) {
        if (!next.equals(witnesses()) && office.termRefusal(false).isEmpty()) {
            office.propose(next, false, nowMillis);
        }
    }

    private void handOver(PeerId successor, long nowMillis) {
        requireListed(List.of(successor));
        if (!successor.equals(self) || !office.isSteward()) {
            office.propose(WitnessChoice.handedOver(witnesses(), successor), false, nowMillis);
        }
    }

    private void setWitnesses(MemberCommand.SetWitnesses set, long nowMillis) {
        List<PeerId> before = witnesses();
        List<PeerId> next = Stream.concat(Stream.of(self), set.witnesses().stream())
                .distinct()
                .toList();
        requireListed(next);
        requireNeed(set.isForced());
        if (set.isForced()
                || !office.isSteward()
                || !next.equals(before)
                || office.termRefusal(false).isPresent()) {
            office.propose(next, set.isForced(), nowMillis);
        }
        before.stream()
                .filter(witness -> !set.spares().contains(witness))
                .forEach(witness -> removed.put(witness, true));
        next.forEach(removed::remove);
    }

    /** Without a list, statements would change nothing until one arrives. Nothing else is refused a forced term. */
    private void requireList() {
        office.termRefusal(true).ifPresent(why -> {
            throw new IllegalStateException(why);
        });
    }

    private void requireListed(List<PeerId> peers) {
        for (PeerId peer : peers) {
            if (!members().isListed(peer)) {
                throw new IllegalArgumentException("a witness must be listed, and " + peer + " is not; admit it first");
            }
        }
    }

    private void requireNeed(boolean isForced) {
        if (isForced && !needsForce()) {
            throw new IllegalStateException(
                    "force is not needed: enough witnesses are connected to sign off, and nothing waits for a forced term");
        }
    }

    /** Whether a term that is not forced might never begin, or would leave payments waiting. */
    boolean needsForce() {
        return needsForce(sightings::isNeighbour);
    }

    boolean needsForce(Predicate<PeerId> isInReach) {
        History history = node.history();
        List<PeerId> able = ableWitnesses(isInReach);
        List<PeerId> silent = office.silentWitnesses(clock.millis());
        List<PeerId> willing =
                able.stream().filter(witness -> !silent.contains(witness)).toList();
        return office.dutiesWait()
                || office.termRefusal(false).isPresent()
                || !history.terms().isQuorum(history.offices().present(), able)
                || Obstacle.waiting(history).anyMatch(fact -> !canEnd(fact, Obstacle.of(history, fact), willing));
    }

    /** Those from which a testimony or a sign-off can be expected now. An appointment is for a steward that is gone. */
    private List<PeerId> ableWitnesses(Predicate<PeerId> isInReach) {
        Terms terms = node.history().offices();
        return witnesses().stream()
                .filter(witness -> witness.equals(self) || isInReach.test(witness))
                .filter(witness -> !node.history().hasSignedOff(witness))
                .filter(witness ->
                        office.isSteward() || !witness.equals(terms.present().steward()))
                .toList();
    }

    /** A contest that only an absent witness could decide outlives every term that is not forced. */
    private boolean canEnd(Fact waiting, Obstacle obstacle, List<PeerId> willing) {
        History history = node.history();
        List<PeerId> quorum = witnesses().stream()
                .filter(witness -> history.slots().hasTestified(witness, waiting)
                        || (willing.contains(witness) && obstacle.missing().contains(witness)))
                .toList();
        return history.terms().isQuorum(history.offices().present(), quorum);
    }
}
