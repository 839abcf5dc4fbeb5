package io.omerta.protocol.explore;

import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.StructuralHash;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Recognises states that are equal but for the order of lists that nobody looks at, and for which of several
 * interchangeable members is which. Members are sorted by what each looks like from its own view; where two look alike,
 * one of the possible orders is taken, which may tell states apart that are the same, but never takes different ones for
 * the same.
 */
final class Canonical {
    private final List<Call> calls;
    private final boolean ordered;
    private final TermHash hashes;
    private final StructuralHash hash = new StructuralHash();

    private final Reactions reactions;

    /** Places of members that can be exchanged for one another, at least two in each. */
    private final List<int[]> classes;

    /**
     * @param named members that differ from others of their role because somebody has named them
     * @param offered rows of the values that hosts and liars can choose from
     * @param ticks whether timers are due at certain times, which are kept by member
     */
    Canonical(
            Session session,
            TermHash hashes,
            Reactions reactions,
            ListOrder order,
            List<Call> calls,
            List<Member> named,
            List<List<Value>> offered,
            boolean ordered,
            boolean ticks) {
        this.calls = calls;
        this.ordered = ordered;
        this.hashes = hashes;
        this.reactions = reactions;
        this.classes =
                ticks || order.comparesIdentities() ? List.of() : classes(session, named, offered, order.usesSession());
    }

    private List<int[]> classes(Session session, List<Member> named, List<List<Value>> offered, boolean usesSession) {
        Map<Member, List<Member>> alike = new LinkedHashMap<>();
        for (Member member : session.members()) {
            if (!named.contains(member) && !(usesSession && member.place() == 0)) {
                Member first = alike.keySet().stream()
                        .filter(other -> areAlike(member, other, offered))
                        .findFirst()
                        .orElse(member);
                alike.computeIfAbsent(first, key -> new ArrayList<>()).add(member);
            }
        }
        List<int[]> classes = new ArrayList<>();
        for (List<Member> members : alike.values()) {
            if (members.size() > 1) {
                classes.add(members.stream().mapToInt(Member::place).toArray());
            }
        }
        return classes;
    }

    /** What is offered may favour one of a role: as the first of a list whose order matters, or in the usual struct. */
    private boolean areAlike(Member one, Member other, List<List<Value>> offered) {
        if (!one.role().equals(other.role()) || one.byzantine() != other.byzantine()) {
            return false;
        }
        long exchanged = Naming.with(Naming.with(Naming.OWN, one.place(), other.place()), other.place(), one.place());
        return rows(offered, exchanged).equals(rows(offered, Naming.OWN));
    }

    private Set<Fingerprint> rows(List<List<Value>> offered, long naming) {
        Set<Fingerprint> rows = new LinkedHashSet<>();
        offered.forEach(row -> rows.add(hashes.of(row, naming)));
        return rows;
    }

    /** Whether anybody can be exchanged for anybody; if not, {@link StateSums} tell the same states apart. */
    boolean exchangesMembers() {
        return !classes.isEmpty();
    }

    Fingerprint fingerprint(SystemState state) {
        long naming = Naming.OWN;
        for (int[] places : classes) {
            naming = named(state, places, naming);
        }
        return under(state, naming);
    }

    /** A naming in which the members of a class have their places in the order of their looks. */
    private long named(SystemState state, int[] places, long naming) {
        Fingerprint[] looks = new Fingerprint[places.length];
        Integer[] sorted = new Integer[places.length];
        long others = naming;
        for (int place : places) {
            others = Naming.with(others, place, Naming.OTHER);
        }
        for (int i = 0; i < places.length; i++) {
            looks[i] = under(state, Naming.with(others, places[i], Naming.SELF));
            sorted[i] = i;
        }
        Arrays.sort(
                sorted, Comparator.<Integer>comparingLong(i -> looks[i].high()).thenComparingLong(i -> looks[i].low()));
        long named = naming;
        for (int rank = 0; rank < sorted.length; rank++) {
            named = Naming.with(named, places[sorted[rank]], places[rank]);
        }
        return named;
    }

    /** The fingerprint under a naming. All parts are bags: each tells by itself whom it is about. */
    private Fingerprint under(SystemState state, long naming) {
        Sum sum = new Sum();
        for (ActorState actor : state.actors) {
            Fingerprint part = hashes.of(actor, naming);
            hash.clear().add(part.high()).add(part.low()).add(called(state.called, actor.member));
            sum.add(hash.high(), hash.low(), 1);
        }
        for (int i = 0; i < state.letters.length; i++) {
            Fingerprint part = hashes.of(reactions.letter(Flight.number(state.letters[i])), naming);
            if (ordered) {
                hash.clear().add(part.high()).add(part.low()).add(reactions.placeInChannel(state.letters, i));
                sum.add(hash.high(), hash.low(), 1);
            } else {
                sum.add(part, Flight.copies(state.letters[i]));
            }
        }
        for (Answer answer : state.answers) {
            sum.add(hashes.of(answer, naming), 1);
        }
        StateSums.addBudget(sum, state);
        return sum.fingerprint();
    }

    /** The calls of a member that have been made, whoever it is. */
    private long called(long all, Member member) {
        long made = 0;
        long bit = 1;
        long last = 0;
        for (Call call : calls) {
            if (call.member() == member && call.once() != last) {
                made |= (all & call.once()) == 0 ? 0 : bit;
                bit <<= 1;
                last = call.once();
            }
        }
        return made;
    }
}
