package io.omerta.sim.economics.nodes;

import io.omerta.protocol.risk.ComplaintList;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The lists of complaints that members hold. Each is kept once, with whom it has reached, and is found by the providers that it names. */
final class ComplaintBook {
    /** The numbers of some identities, never changed. Lists that have reached the same members share one, and then travel as one. */
    static final class Reach {
        final BitSet numbers;

        Reach(BitSet numbers) {
            this.numbers = numbers;
        }
    }

    /** One list of an accuser. A member holds the newest that has reached it. */
    static final class Edition {
        final Identity accuser;
        Reach reach;

        private final ComplaintList list;

        /** The accuser's editions, the newest first. */
        private final List<Edition> series;

        private Edition(Identity accuser, ComplaintList list, List<Edition> series) {
            this.accuser = accuser;
            this.list = list;
            this.series = series;
            this.reach = new Reach(new BitSet());
            reach.numbers.set(accuser.number);
        }

        private boolean isHeldBy(Identity member) {
            for (Edition edition : series) {
                if (edition.reach.numbers.get(member.number)) {
                    return edition.equals(this);
                }
            }
            return false;
        }
    }

    private final Map<Identity, List<Edition>> byAccuser = new LinkedHashMap<>();
    private final Map<PeerId, List<Edition>> byProvider = new LinkedHashMap<>();

    boolean isEmpty() {
        return byAccuser.isEmpty();
    }

    /** Adds an accuser's newest list, which has reached nobody else. */
    Edition add(Identity accuser, ComplaintList list) {
        List<Edition> series = byAccuser.computeIfAbsent(accuser, _ -> new ArrayList<>(1));
        Edition edition = new Edition(accuser, list, series);
        series.addFirst(edition);
        list.complaints()
                .forEach(complaint -> byProvider
                        .computeIfAbsent(complaint.provider(), _ -> new ArrayList<>(1))
                        .add(edition));
        dropReplaced(series);
        return edition;
    }

    /** Of each accuser. */
    Stream<Edition> newest() {
        return byAccuser.values().stream().map(List::getFirst);
    }

    /** Gives each list that a member holds and that names a provider. */
    void forEachHeld(Identity member, PeerId provider, Consumer<ComplaintList> action) {
        for (Edition edition : byProvider.getOrDefault(provider, List.of())) {
            if (edition.isHeldBy(member)) {
                action.accept(edition.list);
            }
        }
    }

    /** Keeps only what the members hold of listed accusers, and lets lists that have reached the same members share their reach. */
    void tidy(BitSet members, Predicate<Identity> isListed) {
        Map<Reach, Reach> replacements = new LinkedHashMap<>();
        Map<BitSet, Reach> distinct = new LinkedHashMap<>();
        byAccuser.values().removeIf(series -> {
            if (!isListed.test(series.getFirst().accuser)) {
                series.forEach(this::unindex);
                return true;
            }
            for (Edition edition : series) {
                edition.reach = replacements.computeIfAbsent(edition.reach, old -> {
                    BitSet present = (BitSet) old.numbers.clone();
                    present.and(members);
                    return distinct.computeIfAbsent(present, Reach::new);
                });
            }
            dropReplaced(series);
            return false;
        });
    }

    /** Drops the editions that nobody holds. */
    private void dropReplaced(List<Edition> series) {
        for (int i = series.size() - 1; i > 0; i--) {
            BitSet holders = (BitSet) series.get(i).reach.numbers.clone();
            series.subList(0, i).forEach(newer -> holders.andNot(newer.reach.numbers));
            if (holders.isEmpty()) {
                unindex(series.remove(i));
            }
        }
    }

    private void unindex(Edition edition) {
        for (ComplaintList.Complaint complaint : edition.list.complaints()) {
            byProvider.computeIfPresent(complaint.provider(), (_, editions) -> {
                editions.remove(edition);
                return editions.isEmpty() ? null : editions;
            });
        }
    }
}
