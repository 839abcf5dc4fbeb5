package io.omerta.protocol.explore.symmetry;

import io.omerta.protocol.explore.setup.Call;
import io.omerta.protocol.explore.setup.Member;
import io.omerta.protocol.explore.setup.Session;
import io.omerta.protocol.explore.state.Flight;
import io.omerta.protocol.explore.state.Reactions;
import io.omerta.protocol.explore.state.Sum;
import io.omerta.protocol.explore.state.SystemState;
import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.StructuralHash;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.Arrays;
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
public final class Canonical {
    /** By the place of a member, the bits of its calls. */
    private final long[][] calls;

    private final boolean ordered;
    private final TermHash hashes;
    private final StructuralHash hash = new StructuralHash();

    private final ChannelPlaces channels;

    private final StateParts parts;
    private final NamedRows fingerprints = new NamedRows(2);
    private final Sum sum = new Sum();
    private final long[] looks = new long[Naming.MEMBERS_MAX];
    private final List<Alike> classes;

    /** Members that can be exchanged for one another, at least two. */
    private static final class Alike {
        final int[] places;

        /** Its bits in a naming; with all of them set, each is called {@link Naming#OTHER}. */
        final long mask;

        final NamedRows looks;

        Alike(List<Member> members) {
            this.places = members.stream().mapToInt(Member::place).toArray();
            this.mask = Naming.mask(
                    Arrays.stream(places).mapToLong(place -> 1L << place).sum());
            this.looks = new NamedRows(places.length);
        }
    }

    /**
     * @param named members that differ from others of their role because somebody has named them
     * @param offered rows of the values that hosts and liars can choose from
     * @param ticks whether timers are due at certain times, which are kept by member
     */
    public Canonical(
            Session session,
            TermHash hashes,
            Reactions reactions,
            ListOrder order,
            List<Call> calls,
            List<Member> named,
            List<List<Value>> offered,
            boolean ordered,
            boolean ticks) {
        this.calls = session.members().stream()
                .map(member -> calls.stream()
                        .filter(call -> call.member().equals(member))
                        .mapToLong(Call::once)
                        .distinct()
                        .toArray())
                .toArray(long[][]::new);
        this.ordered = ordered;
        this.hashes = hashes;
        this.channels = new ChannelPlaces(reactions);
        this.parts = new StateParts(hashes, reactions);
        this.classes =
                ticks || order.comparesIdentities() ? List.of() : classes(session, named, offered, order.usesSession());
    }

    private List<Alike> classes(Session session, List<Member> named, List<List<Value>> offered, boolean usesSession) {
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
        List<Alike> classes = new ArrayList<>();
        for (List<Member> members : alike.values()) {
            if (members.size() > 1) {
                classes.add(new Alike(members));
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
    public boolean exchangesMembers() {
        return !classes.isEmpty();
    }

    public Fingerprint fingerprint(SystemState state) {
        parts.take(state);
        if (ordered) {
            channels.take(state.letters);
        }
        long naming = Naming.OWN;
        for (Alike alike : classes) {
            naming |= alike.mask; // which of a later class is which must not count for the looks of an earlier one
        }
        for (Alike alike : classes) {
            naming = named(state, alike, naming);
        }
        return under(state, naming);
    }

    /** The naming with the members of a class, who are all called the same in it, in their places in the order of their looks. */
    private long named(SystemState state, Alike alike, long naming) {
        int[] places = alike.places;
        Arrays.fill(looks, 0);
        for (int part = 0; part < parts.size(); part++) {
            if ((parts.mask(part) & alike.mask) != 0) {
                int row = looksOf(part, alike, naming);
                long weight = weight(state, part);
                for (int i = 0; i < places.length; i++) {
                    looks[i] += weight * alike.looks.get(row + i);
                }
            }
        }
        long named = naming;
        for (int i = 0; i < places.length; i++) {
            int rank = 0;
            for (int other = 0; other < places.length; other++) {
                rank += looks[other] < looks[i] || (looks[other] == looks[i] && other < i) ? 1 : 0;
            }
            named = Naming.with(named, places[i], places[rank]);
        }
        return named;
    }

    /** The row of what a part adds to the looks of each member: nothing to those that it does not tell of. */
    private int looksOf(int part, Alike alike, long others) {
        long mask = parts.mask(part);
        int row = alike.looks.find(parts.number(part), others & mask);
        if (row < 0) {
            row = alike.looks.add(parts.number(part), others & mask);
            for (int i = 0; i < alike.places.length; i++) {
                if (Naming.name(mask, alike.places[i]) != 0) {
                    long view = Naming.with(others, alike.places[i], Naming.SELF);
                    alike.looks.set(row + i, parts.under(part, view).high());
                }
            }
        }
        return row;
    }

    /** Makes what a state knows of a part beside its content count for looks. Equal looks cost states, but hide none. */
    private long weight(SystemState state, int part) {
        int letter = part - state.actors.length;
        if (letter < 0) {
            return 2 * called(state.called, part) + 1;
        } else if (letter >= state.letters.length) {
            return 1;
        }
        return ordered ? channels.of(letter) + 1 : Flight.copies(state.letters[letter]);
    }

    /** The fingerprint under a naming. All parts are bags: each tells by itself whom it is about. */
    private Fingerprint under(SystemState state, long naming) {
        sum.set(0, 0);
        for (int part = 0; part < parts.size(); part++) {
            int row = fingerprintOf(part, naming);
            long high = fingerprints.get(row);
            long low = fingerprints.get(row + 1);
            int letter = part - state.actors.length;
            if (letter < 0) {
                addWith(high, low, called(state.called, part));
            } else if (letter >= state.letters.length) {
                sum.add(high, low, 1);
            } else if (ordered) {
                addWith(high, low, channels.of(letter));
            } else {
                sum.add(high, low, Flight.copies(state.letters[letter]));
            }
        }
        StateSums.addBudget(sum, state);
        return sum.fingerprint();
    }

    private void addWith(long high, long low, long number) {
        if (number == 0) {
            sum.add(high, low, 1);
        } else {
            hash.clear().add(high).add(low).add(number);
            sum.add(hash.high(), hash.low(), 1);
        }
    }

    /** The row with the two halves of a part's fingerprint. */
    private int fingerprintOf(int part, long naming) {
        long own = naming & parts.mask(part);
        int row = fingerprints.find(parts.number(part), own);
        if (row < 0) {
            Fingerprint found = parts.under(part, naming);
            row = fingerprints.add(parts.number(part), own);
            fingerprints.set(row, found.high());
            fingerprints.set(row + 1, found.low());
        }
        return row;
    }

    /** The calls of a member that have been made, whoever it is. */
    private long called(long all, int place) {
        long made = 0;
        for (long call : calls[place]) {
            made = made << 1 | ((all & call) == 0 ? 0 : 1);
        }
        return made;
    }
}
