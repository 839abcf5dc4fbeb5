package io.omerta.node.config;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.CollectionNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Sets one value in the text of a valid configuration, at the positions that the parser reports. All other characters stay. An
 * unusual layout can give a wrong result, so the caller parses it again.
 */
final class YamlText {
    private static final Pattern COMMENT = Pattern.compile("#.*");

    /** A single text, or a list of texts. */
    record Value(List<String> items, boolean isList) {
        static Value of(String text) {
            return new Value(List.of(text), false);
        }

        static Value ofList(List<String> items) {
            return new Value(items, true);
        }

        String inOneLine() {
            String all = items.stream().map(YamlText::scalar).collect(Collectors.joining(", "));
            return isList ? "[" + all + "]" : all;
        }
    }

    /** A section that exists, and the rest of a path below it. */
    private record Place(MappingNode section, String key, @Nullable NodeTuple entry) {}

    private final String text;
    private final String newline;
    private final @Nullable Node root;

    YamlText(String text) {
        this.text = text;
        this.newline = text.contains("\r\n") ? "\r\n" : text.contains("\r") ? "\r" : "\n";
        Iterator<Node> documents = new Yaml().composeAll(new StringReader(text)).iterator();
        this.root = documents.hasNext() ? documents.next() : null;
    }

    private static String scalar(String item) {
        boolean isPlain = item.matches("[A-Za-z0-9][A-Za-z0-9._ -]*(?<! )") && !item.equalsIgnoreCase("null");
        return isPlain ? item : '"' + item.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Whether the file gives a key. */
    boolean has(String path) {
        return place(path).filter(place -> place.entry() != null).isPresent();
    }

    /** @param path sections and name, with dots between them */
    String with(String path, Value value) {
        Place place = place(path).orElse(null);
        if (place == null) {
            return text + (text.matches("(?s)|.*[\r\n]") ? "" : newline) + entry(path, value, "", true) + newline;
        }
        NodeTuple entry = place.entry();
        return entry == null ? added(place, value) : replaced(entry, value);
    }

    private Optional<Place> place(String path) {
        return root instanceof MappingNode top ? Optional.of(place(top, path)) : Optional.empty();
    }

    /** A key may hold dots, so several sections can lie on one path. */
    private static Place place(MappingNode section, String path) {
        Place best = new Place(section, path, null);
        for (NodeTuple entry : section.getValue()) {
            String key = entry.getKeyNode() instanceof ScalarNode name ? name.getValue() : "";
            if (key.equals(path)) {
                return new Place(section, path, entry);
            }
            if (path.startsWith(key + ".") && entry.getValueNode() instanceof MappingNode inner) {
                Place below = place(inner, path.substring(key.length() + 1));
                if (below.entry() != null) {
                    return below;
                }
                best = below.key().length() < best.key().length() ? below : best;
            }
        }
        return best;
    }

    private String added(Place place, Value value) {
        MappingNode section = place.section();
        List<NodeTuple> entries = section.getValue();
        if (entries.isEmpty()) {
            return splice(end(section) - 1, end(section) - 1, place.key() + ": " + value.inOneLine());
        }
        int last = end(entries.get(entries.size() - 1).getValueNode());
        if (isFlow(section)) {
            return splice(last, last, ", " + place.key() + ": " + value.inOneLine());
        }
        String indent = " ".repeat(entries.get(0).getKeyNode().getStartMark().getColumn());
        int at = lineEnd(last);
        return splice(at, at, newline + entry(place.key(), value, indent, section.equals(root)));
    }

    /** @param opensSection whether the first part of the path gets a line of its own */
    private String entry(String path, Value value, String indent, boolean opensSection) {
        String key = opensSection ? path.replaceFirst("\\.", ":" + newline + indent + "  ") : path;
        return indent + key + ": " + value.inOneLine();
    }

    private String replaced(NodeTuple entry, Value value) {
        Node old = entry.getValueNode();
        if (old instanceof SequenceNode list) {
            return isFlow(list) ? replacedFlow(list, value) : replacedBlock(entry, list, value);
        }
        if (start(old) == end(old)) {
            int at = afterColon(entry);
            return splice(at, at, " " + value.inOneLine());
        }
        return splice(start(old), end(old), value.inOneLine());
    }

    /** Comments between the items stay inside the brackets. */
    private String replacedFlow(SequenceNode list, Value value) {
        StringBuilder gaps = new StringBuilder();
        int from = start(list);
        for (Node item : list.getValue()) {
            gaps.append(text, from, start(item));
            from = end(item);
        }
        gaps.append(text, from, end(list));
        String indent = " ".repeat(list.getStartMark().getColumn());
        String comments = COMMENT.matcher(gaps)
                .results()
                .map(comment -> " " + comment.group() + newline + indent)
                .collect(Collectors.joining());
        String line = value.inOneLine();
        return splice(
                start(list),
                end(list),
                value.isList() ? line.substring(0, line.length() - 1) + comments + "]" : line + comments);
    }

    /** The lines of the items that stay are not touched. */
    private String replacedBlock(NodeTuple entry, SequenceNode list, Value value) {
        String dash = " ".repeat(list.getStartMark().getColumn()) + "- ";
        List<String> missing = new ArrayList<>(value.isList() ? value.items() : List.of());
        int from = afterColon(entry);
        StringBuilder edited = new StringBuilder(text.substring(0, from));
        if (missing.isEmpty()) {
            edited.append(' ').append(value.inOneLine());
        }
        for (Node item : list.getValue()) {
            int lineStart = Math.max(text.lastIndexOf('\n', start(item)), text.lastIndexOf('\r', start(item)));
            lineStart -= text.startsWith("\r\n", lineStart - 1) ? 1 : 0;
            edited.append(text, Math.min(from, lineStart), lineStart);
            from = lineEnd(end(item));
            int index = missing.indexOf(((ScalarNode) item).getValue());
            if (index >= 0) {
                missing.subList(0, index).forEach(before -> edited.append(newline + dash + scalar(before)));
                missing.subList(0, index + 1).clear();
                edited.append(text, lineStart, from);
            } else if (!text.substring(end(item), from).isBlank()) {
                edited.append(newline)
                        .append(dash.replace("- ", ""))
                        .append(text.substring(end(item), from).stripLeading());
            }
        }
        missing.forEach(item -> edited.append(newline + dash + scalar(item)));
        return edited + text.substring(from);
    }

    private int afterColon(NodeTuple entry) {
        return text.indexOf(':', end(entry.getKeyNode())) + 1;
    }

    private static boolean isFlow(Node node) {
        return node instanceof CollectionNode<?> collection && collection.getFlowStyle() == FlowStyle.FLOW;
    }

    private int start(Node node) {
        return offset(node.getStartMark());
    }

    /** After its last character. For the parser, a block goes on over blank lines and comments up to the next key. */
    private int end(Node node) {
        if (node instanceof MappingNode section && !isFlow(node)) {
            return end(section.getValue().get(section.getValue().size() - 1).getValueNode());
        }
        if (node instanceof SequenceNode list && !isFlow(node)) {
            return end(list.getValue().get(list.getValue().size() - 1));
        }
        int start = start(node);
        return start
                + text.substring(start, offset(node.getEndMark()))
                        .stripTrailing()
                        .length();
    }

    /** The parser counts code points. */
    private int offset(Mark mark) {
        return text.offsetByCodePoints(0, mark.getIndex());
    }

    private int lineEnd(int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '\r' && text.charAt(at) != '\n') {
            at++;
        }
        return at;
    }

    private String splice(int from, int to, String middle) {
        return text.substring(0, from) + middle + text.substring(to);
    }
}
