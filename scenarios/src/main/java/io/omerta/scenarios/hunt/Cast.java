package io.omerta.scenarios.hunt;

import io.omerta.scenarios.model.NetworkModel;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes of a large network that take part in a run, found by watching it. Nodes picked blindly would mostly be bystanders. An
 * adversary is written against {@link #PARTS}, which a cast fills with those who hear most, in the order in which they first do.
 */
final class Cast implements MessageWatch {
    /** Networks up to this size need none. */
    static final int FEW_NODES = 30;

    /** About as many as two sessions have. */
    static final List<String> PARTS =
            IntStream.range(0, 14).mapToObj(part -> "PART_" + part).toList();

    private static final Pattern PART = Pattern.compile("\\bPART_(\\d+)");

    private final NetworkModel.Nodes nodes;
    private final long seed;

    /** Messages by the node that got them, in the order of its first. */
    private final Map<Integer, Long> heard = new LinkedHashMap<>();

    private List<String> members = List.of();

    Cast(NetworkModel.Nodes nodes, long seed) {
        this.nodes = nodes;
        this.seed = seed;
    }

    /** Of the runs in which these nodes take part: another draws other roles. */
    long seed() {
        return seed;
    }

    @Override
    public void arrived(long nanos, int node) {
        if (node >= 0 && node < nodes.count()) {
            heard.merge(node, 1L, Long::sum);
        }
    }

    /** A text with nodes in place of parts, once the run has been watched. */
    String fill(String text) {
        if (members.isEmpty()) {
            List<Integer> busiest = heard.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                    .limit(PARTS.size())
                    .map(Map.Entry::getKey)
                    .toList();
            members = Stream.concat(
                            heard.keySet().stream().filter(busiest::contains),
                            IntStream.range(0, FEW_NODES).boxed())
                    .distinct()
                    .limit(PARTS.size())
                    .map(nodes::id)
                    .toList();
        }
        return PART.matcher(text).replaceAll(part -> members.get(Integer.parseInt(part.group(1))));
    }
}
