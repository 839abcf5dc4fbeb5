package io.omerta.sim.network.measured;

import io.omerta.sim.schema.ChoiceSchema;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What becomes of pairs of hosts that were measured in neither direction. */
enum Gaps {
    /** The shortest way through other hosts. */
    DETOUR,
    /** The mean of all measured pairs. */
    MEAN,
    /** Hosts are left out, the one with most gaps first, until no gap remains. */
    DROP;

    static final String REMEDY = "set gaps: detour, mean or drop";

    private static final int MOST_SHOWN = 3;

    /**
     * Completes a table in place, or makes a smaller one. What was measured in one direction only counts for both.
     *
     * @param rule null to refuse gaps
     */
    static DelayTable close(DelayTable table, @Nullable Gaps rule, FileNotes notes) {
        int size = table.hosts().size();
        double[] delays = table.delays();
        BitSet gaps = new BitSet();
        int mirrored = 0;
        for (int pair = 0; pair < delays.length; pair++) {
            if (Double.isNaN(delays[pair]) && pair / size != pair % size) {
                delays[pair] = delays[pair % size * size + pair / size];
                gaps.set(pair, Double.isNaN(delays[pair]));
                mirrored += gaps.get(pair) ? 0 : 1;
            }
        }
        if (mirrored > 0) {
            notes.say(FileNotes.count(mirrored, "pair") + " measured in one direction and used for both");
        }
        if (rule == null) {
            refuseAny(table, gaps, REMEDY);
            return table;
        }
        if (rule == DROP) {
            return withoutHosts(table, gaps, notes);
        }
        notes.say(FileNotes.count(gaps.cardinality() / 2, "gap") + " filled by " + ChoiceSchema.word(rule));
        if (rule == MEAN) {
            fillWithMean(table, gaps);
        } else {
            fillWithDetours(table, gaps);
        }
        BitSet left = new BitSet();
        gaps.stream().filter(pair -> Double.isNaN(delays[pair])).forEach(left::set);
        refuseAny(table, left, "no measurements connect them; add some, or set gaps: drop");
        return table;
    }

    private static void refuseAny(DelayTable table, BitSet gaps, String remedy) {
        if (!gaps.isEmpty()) {
            List<String> hosts = table.hosts();
            throw new DataError(
                    0,
                    "there is no delay above 0 for " + FileNotes.count(gaps.cardinality(), "pair") + ": "
                            + gaps.stream()
                                    .limit(MOST_SHOWN)
                                    .mapToObj(pair ->
                                            hosts.get(pair / hosts.size()) + " to " + hosts.get(pair % hosts.size()))
                                    .collect(Collectors.joining(", "))
                            + (gaps.cardinality() > MOST_SHOWN ? ", ..." : ""),
                    remedy);
        }
    }

    private static void fillWithMean(DelayTable table, BitSet gaps) {
        int size = table.hosts().size();
        double[] delays = table.delays();
        double sum = IntStream.range(0, delays.length)
                .filter(pair -> !gaps.get(pair) && pair / size != pair % size)
                .mapToDouble(pair -> delays[pair])
                .reduce(0, Double::sum);
        double mean = sum / (delays.length - size - gaps.cardinality());
        gaps.stream().forEach(pair -> delays[pair] = mean);
    }

    /** Floyd-Warshall on the gaps alone: measured delays stay, even where a detour is shorter. */
    private static void fillWithDetours(DelayTable table, BitSet gaps) {
        int size = table.hosts().size();
        double[] delays = table.delays();
        int[] from = gaps.stream().map(pair -> pair / size * size).toArray();
        int[] to = gaps.stream().map(pair -> pair % size).toArray();
        for (int via = 0; via < size; via++) {
            for (int i = 0; i < from.length; i++) {
                double detour = delays[from[i] + via] + delays[via * size + to[i]];
                if (detour < delays[from[i] + to[i]] || Double.isNaN(delays[from[i] + to[i]])) {
                    delays[from[i] + to[i]] = detour;
                }
            }
        }
    }

    private static DelayTable withoutHosts(DelayTable table, BitSet gaps, FileNotes notes) {
        int size = table.hosts().size();
        int[] open = new int[size];
        gaps.stream().forEach(pair -> open[pair / size]++);
        BitSet dropped = new BitSet();
        while (Arrays.stream(open).anyMatch(count -> count > 0)) {
            int worst = IntStream.range(0, size).reduce(0, (one, other) -> open[other] >= open[one] ? other : one);
            dropped.set(worst);
            open[worst] = 0;
            gaps.get(worst * size, (worst + 1) * size).stream().forEach(other -> open[other]--);
        }
        notes.say(FileNotes.count(dropped.cardinality(), "host") + " with gaps dropped"
                + (dropped.isEmpty()
                        ? ""
                        : ": "
                                + FileNotes.list(dropped.stream()
                                        .mapToObj(table.hosts()::get)
                                        .toList())));
        int[] kept = IntStream.range(0, size).filter(host -> !dropped.get(host)).toArray();
        double[] delays = new double[kept.length * kept.length];
        Arrays.setAll(delays, pair -> table.delays()[kept[pair / kept.length] * size + kept[pair % kept.length]]);
        return new DelayTable(
                Arrays.stream(kept).mapToObj(table.hosts()::get).toList(),
                delays,
                dropped.stream().mapToObj(table.hosts()::get).toList());
    }
}
