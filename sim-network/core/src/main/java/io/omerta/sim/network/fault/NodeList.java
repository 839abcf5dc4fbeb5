package io.omerta.sim.network.fault;

import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Declares lists of node ids, in which {@code node_3..node_9} or {@code node_3..9} stands for a range that includes both ends. */
public final class NodeList {
    private static final Pattern RANGE = Pattern.compile("(|.{0,63}[^0-9])([0-9]{1,9}) ?\\.\\. ?(?:\\1)?([0-9]{1,9})");
    private static final SchemaNode<String> ID = TextSchema.reference(Names.Kind.NODE, "node_0");
    private static final SchemaNode<Entry> ENTRY =
            TextSchema.free("a node id or a range", "node_0..node_1").refine(NodeList::entry);

    /** One id or a range, which is expanded only once the length of the whole list is known. */
    private record Entry(int size, IntFunction<String> id, Span span, boolean isRange) {}

    private NodeList() {}

    /** A list with at least {@code min} entries that names at most {@code max} nodes. */
    public static SchemaNode<List<String>> of(int min, int max) {
        return new ListSchema<>("node ids", ENTRY, min, max)
                .refine((entries, node, reading) -> expand(entries, max, node, reading));
    }

    /** One id or range, without brackets. */
    static SchemaNode<List<String>> single(int max) {
        return ENTRY.refine((entry, node, reading) -> expand(List.of(entry), max, node, reading));
    }

    private static @Nullable Entry entry(String text, YamlNode node, Reading reading) {
        boolean isId = !text.contains("..") || reading.names().indexOf(Names.Kind.NODE, text) >= 0;
        Matcher range = RANGE.matcher(text);
        if (isId || (!range.matches() && reading.names().nodes() < 0)) {
            return ID.read(node, reading) == null ? null : new Entry(1, i -> text, node.span(), false);
        }
        if (!range.matches() || Integer.parseInt(range.group(2)) > Integer.parseInt(range.group(3))) {
            reading.problem(
                    node.span(),
                    reading.label() + " is neither a node id nor a range",
                    "the ends of a range differ only in their last number, the lower one first: node_3..node_9");
            return null;
        }
        String prefix = range.group(1);
        int digits = range.group(2).length();
        int first = Integer.parseInt(range.group(2));
        return new Entry(
                Integer.parseInt(range.group(3)) - first + 1,
                i -> prefix + padded(first + i, digits),
                node.span(),
                true);
    }

    private static String padded(int number, int digits) {
        String text = Integer.toString(number);
        return "0".repeat(Math.max(0, digits - text.length())) + text;
    }

    private static @Nullable List<String> expand(List<Entry> entries, int max, YamlNode node, Reading reading) {
        long size = entries.stream().mapToLong(Entry::size).sum();
        if (size > max) {
            reading.problem(node.span(), reading.label() + " names " + size + " nodes; the limit is " + max, "");
            return null;
        }
        Names names = reading.names();
        List<String> ids = new ArrayList<>();
        for (Entry entry : entries) {
            for (int i = 0; i < entry.size(); i++) {
                String id = entry.id().apply(i);
                ids.add(id);
                if (entry.isRange()) {
                    names.refer(Names.Kind.NODE, id, entry.span());
                }
                if (names.nodes() >= 0 && names.indexOf(Names.Kind.NODE, id) < 0 && isFinal(reading)) {
                    break; // one problem for a range, not one for each id
                }
            }
        }
        return ids;
    }

    /** An overlay file may rename the nodes until the whole network has been read. */
    private static boolean isFinal(Reading reading) {
        return !reading.path().startsWith("network.");
    }
}
