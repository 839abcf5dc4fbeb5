package io.omerta.protocol.gossip;

import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.wire.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * Finds what two peers do not both have, by comparing their trees from the root down.
 *
 * <p>Most comparisons find nothing, and these decide the cost: with 1,000 items peers that agree exchange 93 bytes; to find
 * one difference takes 1.0 kB, to find ten 3.6 kB. A Bloom filter with 1 % of false positives takes 1.2 kB each time, grows
 * with all that both have, and hides one item in a hundred. A table that can be subtracted (IBLT) takes 0.2 to 0.6 kB, but
 * must be sized for a difference that nobody knows beforehand, and who sends it can make it fail.
 *
 * <p>Where a limit forces a choice, it is drawn at random: an item that a neighbour will not take must not stand in the way
 * of those behind it for ever.
 */
public final class SetComparison {
    /**
     * What follows from a step of a neighbour.
     *
     * @param probes of smaller parts
     * @param wanted marks that only the neighbour has
     * @param surplus marks that the neighbour lacks, or has asked for
     */
    public record Step(List<Probe> probes, List<Mark> wanted, List<Mark> surplus) {}

    private final KeyTree tree;
    private final SeededSampling draws;

    public SetComparison(KeyTree tree, SeededSampling draws) {
        this.tree = tree;
        this.draws = draws;
    }

    /** The probe of the first step. */
    public Probe begin() {
        return Probe.summary(tree, Probe.ROOT);
    }

    /**
     * The next step after one of a neighbour; all its parts are empty if there is none.
     *
     * @param asked marks that the neighbour wants
     */
    public Step answer(List<Probe> received, Collection<Mark> asked, int probesMax, int wantedMax, int surplusMax) {
        if (asked.isEmpty() && received.size() == 1 && agrees(received.get(0))) {
            return new Step(List.of(), List.of(), List.of());
        }
        List<ByteString> different = new ArrayList<>();
        TreeSet<Mark> wanted = new TreeSet<>();
        TreeSet<Mark> surplus = new TreeSet<>(asked);
        for (Probe probe : received) {
            ByteString prefix = probe.prefix();
            switch (probe.kind()) {
                case SUMMARY -> compare(prefix, probe.marks().get(0), different);
                case PARTS -> {
                    for (int digit = 0; digit < KeyTree.FANOUT; digit++) {
                        compare(Probe.part(prefix, digit), probe.marks().get(digit), different);
                    }
                }
                case MARKS -> compare(prefix, new TreeSet<>(probe.marks()), different, wanted, surplus);
            }
        }
        List<Probe> probes = new ArrayList<>();
        some(different, probesMax).forEach(prefix -> probes.add(Probe.description(tree, prefix)));
        return new Step(probes, some(List.copyOf(wanted), wantedMax), some(List.copyOf(surplus), surplusMax));
    }

    private boolean agrees(Probe probe) {
        return probe.kind() == Probe.Kind.SUMMARY
                && tree.summary(probe.prefix().toByteArray())
                        .equals(probe.marks().get(0));
    }

    private void compare(ByteString prefix, Mark theirs, List<ByteString> different) {
        if (!tree.summary(prefix.toByteArray()).equals(theirs)) {
            different.add(prefix);
        }
    }

    /** A part that is small there but large here is described instead of listed, so that no probe asks for much work. */
    private void compare(
            ByteString prefix,
            TreeSet<Mark> theirs,
            List<ByteString> different,
            TreeSet<Mark> wanted,
            TreeSet<Mark> surplus) {
        byte[] digits = prefix.toByteArray();
        if (tree.size(digits) > KeyTree.LEAF_MARKS_MAX) {
            different.add(prefix);
            return;
        }
        TreeSet<Mark> ours = tree.marks(digits);
        theirs.stream().filter(mark -> !ours.contains(mark)).forEach(wanted::add);
        ours.stream().filter(mark -> !theirs.contains(mark)).forEach(surplus::add);
    }

    private <T> List<T> some(List<T> of, int max) {
        return of.size() <= max ? of : draws.sample(of, max);
    }
}
