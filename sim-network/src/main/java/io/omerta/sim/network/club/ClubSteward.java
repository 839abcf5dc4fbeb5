package io.omerta.sim.network.club;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.node.Office;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The owner of whichever node is the steward: admits newcomers, and expels and hands over as the plan intends. */
final class ClubSteward {
    /** How often the steward looks for newcomers. A restored one first has so long to get its statements back. */
    static final int ADMISSION_MINUTES = 5;

    private final Club club;

    private final RandomStream defiance;
    private final List<ClubPlan.Event> intentions;
    private final List<ClubPlan.Event> done = new ArrayList<>();
    private final BitSet unwanted = new BitSet();
    private final Set<Hash> seenHandovers = new LinkedHashSet<>();

    ClubSteward(Club club, RandomStreams streams) {
        this.club = club;
        this.defiance = streams.stream("club.defiance");
        this.intentions = new ArrayList<>(club.plan.intentions());
    }

    /** What stewards have ordered, and how they came into office. */
    List<ClubPlan.Event> done() {
        return Collections.unmodifiableList(done);
    }

    /** Whether a steward has ordered a member's expulsion. That list may have been lost since. */
    boolean isUnwanted(int member) {
        return unwanted.get(member);
    }

    /** Whom the members take for their steward, whatever a restored node says. */
    int inOffice() {
        return done.stream()
                .filter(ClubSteward::changesSteward)
                .mapToInt(ClubPlan.Event::member)
                .reduce(ClubPlan.STEWARD, (earlier, later) -> later);
    }

    private static boolean changesSteward(ClubPlan.Event event) {
        return event.kind() == ClubPlan.Kind.BECOMES_STEWARD || event.kind() == ClubPlan.Kind.IS_APPOINTED;
    }

    /** Notes a further act of an owner for the club's history. */
    void note(ClubPlan.Kind kind, int member, int by) {
        done.add(new ClubPlan.Event(club.minute(), club.minute(), member, kind, by));
    }

    /** The members take a handover for done once it has begun at one that follows their last appointment. */
    void noteHandovers(int node, List<Term> handovers) {
        for (Term term : handovers) {
            if (term.key() == null
                    && club.keys.hasNewestInvite(node)
                    && seenHandovers.add(term.id())
                    && term.equals(handovers.getLast())) {
                note(ClubPlan.Kind.BECOMES_STEWARD, club.node(term.steward()), club.node(term.signer()));
            }
        }
    }

    /** The members have agreed on one of several handovers. */
    void noteInOffice(Term handover) {
        if (handover.key() == null && inOffice() != club.node(handover.steward())) {
            note(ClubPlan.Kind.BECOMES_STEWARD, club.node(handover.steward()), club.node(handover.signer()));
        }
    }

    private Office office(int node) {
        return club.ledger(node).orElseThrow().office();
    }

    /** Returns whether the steward has given a command. */
    boolean act(int minute) {
        int node = inOffice();
        Membership list = club.list(node);
        if (!list.steward().equals(Optional.of(club.peer(node)))
                || (list.list() != null && office(node).actRefusal().isPresent())
                || club.neighbours(node).findAny().isEmpty()
                || minute < club.member(node).restoredMinute + ADMISSION_MINUTES) {
            return false;
        }
        boolean hasAdmitted = admit(node, list, minute);
        for (ClubPlan.Event intention : List.copyOf(intentions)) {
            if (minute >= intention.minute() && minute < intention.until() && carryOut(intention, node, list)) {
                if (intention.kind() == ClubPlan.Kind.IS_EXPELLED) {
                    note(intention.kind(), intention.member(), node);
                }
                return true;
            }
        }
        return hasAdmitted;
    }

    private boolean admit(int steward, Membership list, int minute) {
        List<Member> newcomers = club.plan
                .members()
                .filter(node -> club.plan.joinMinute(node) <= minute && !unwanted.get(node))
                .filter(node -> !list.isListed(club.peer(node)))
                .mapToObj(club::member)
                .toList();

        boolean setsGrant = list.grantMicros() < Club.GRANT_MICROS;
        if (setsGrant) {
            club.nodes.order(steward, new MemberCommand.SetGrant(Club.GRANT_MICROS));
        }
        List<Member> present = newcomers.stream()
                .filter(member -> !club.plan.hasBeenAway(member.node, ClubPlan.Kind.LEAVES, 0, minute))
                .toList();
        boolean withGrants = admit(steward, present.stream().filter(member -> member.isGranted), true);
        boolean without = admit(steward, present.stream().filter(member -> !member.isGranted), false);
        return setsGrant || withGrants || without;
    }

    private boolean admit(int steward, Stream<Member> members, boolean withGrant) {
        List<PeerId> peers = members.map(member -> club.peer(member.node)).toList();
        if (!peers.isEmpty()) {
            club.nodes.order(steward, new MemberCommand.Admit(peers, withGrant));
        }
        return !peers.isEmpty();
    }

    /** An expulsion stays intended, so that it is repeated if a lost disk has undone it. */
    private boolean carryOut(ClubPlan.Event intention, int steward, Membership list) {
        int member = intention.member();
        PeerId peer = club.peer(member);
        boolean expels = intention.kind() == ClubPlan.Kind.IS_EXPELLED;
        boolean isPossible = expels
                ? staysLinkedWithout(member)
                        && office(steward).removalRefusal(peer).isEmpty()
                : club.areNeighbours(steward, member)
                        && !unwanted.get(member)
                        && office(steward).termRefusal(false).isEmpty();
        if (member == steward || !list.isListed(peer) || !isPossible) {
            return false;
        }
        if (expels) {
            unwanted.set(member);
            club.member(member).expelledMinute = Math.min(club.member(member).expelledMinute, club.minute());
            if (defiance.nextBoolean()) {
                club.keys.defy(member);
            }
        } else {
            intentions.remove(intention);
        }
        club.nodes.order(steward, expels ? new MemberCommand.Expel(List.of(peer)) : new MemberCommand.HandOver(peer));
        return true;
    }

    private boolean staysLinkedWithout(int member) {
        BitSet rest = club.plan.staying();
        rest.andNot(unwanted);
        rest.clear(member);
        return rest.cardinality() >= 2 && club.plan.areLinked(rest);
    }
}
