package io.omerta.sim.network.topology;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads GML, as Shadow, NetworkX and the Internet Topology Zoo write it, keeping the line of each node and edge for messages. */
final class Gml {
    /** A comment, a text, which may span lines, a bracket, a word or a stray quote. */
    private static final Pattern TOKEN = Pattern.compile("#.*|\"[^\"]*+\"|[\\[\\]]|[^\\s\\[\\]\"]++|\"");

    private static final Pattern CHARACTER = Pattern.compile("&#([0-9]{1,6});");

    private final String text;
    private final Matcher tokens;
    private long line = 1;
    private int counted;

    private Gml(String text) {
        this.text = text;
        this.tokens = TOKEN.matcher(text);
    }

    static void read(String text, GraphBuilder graph) {
        Gml file = new Gml(text);
        boolean found = false;
        for (String key = file.next(); key != null; key = file.next()) {
            boolean isList = file.valueOf(key).equals("[");
            if (isList && key.equals("graph")) {
                if (found) {
                    throw new DataError(file.line, "a second graph", "keep one graph in the file");
                }
                found = true;
                file.graph(graph);
            } else if (isList) {
                file.skipList();
            }
        }
    }

    private void graph(GraphBuilder graph) {
        for (String key = required(); !key.equals("]"); key = required()) {
            long start = line;
            String value = valueOf(key);
            if (value.equals("[")) {
                Map<String, String> attributes = attributes();
                if (key.equals("node")) {
                    graph.vertex(attributes.remove("id"), attributes, start);
                } else if (key.equals("edge")) {
                    graph.edge(attributes.remove("source"), attributes.remove("target"), null, attributes, start);
                }
            } else if (key.equals("directed") && !unquoted(value).equals("0")) {
                graph.direction(GraphFile.Direction.ONE_WAY);
            }
        }
    }

    private Map<String, String> attributes() {
        Map<String, String> attributes = new LinkedHashMap<>();
        for (String key = required(); !key.equals("]"); key = required()) {
            String value = valueOf(key);
            if (value.equals("[")) {
                skipList();
            }
            // A repeated key is a list, which no reader of numbers accepts.
            attributes.merge(
                    key,
                    value.equals("[") ? "" : unquoted(value),
                    (first, later) -> FileNotes.quote(first) + " and more");
        }
        return attributes;
    }

    private void skipList() {
        for (int depth = 1; depth > 0; ) {
            String token = required();
            depth += token.equals("[") ? 1 : token.equals("]") ? -1 : 0;
        }
    }

    private String valueOf(String key) {
        String value = Character.isLetter(key.charAt(0)) || key.startsWith("_") ? required() : "]";
        if (value.equals("]")) {
            throw new DataError(
                    line,
                    FileNotes.quote(key) + " is not a key with a value",
                    "put values with a blank in quotes, such as latency \"5 ms\"");
        }
        return value;
    }

    private static String unquoted(String value) {
        String inner = value.startsWith("\"") ? value.substring(1, value.length() - 1) : value;
        return inner.indexOf('&') < 0
                ? inner
                : CHARACTER
                        .matcher(inner)
                        .replaceAll(
                                code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1)))))
                        .replace("&quot;", "\"")
                        .replace("&amp;", "&");
    }

    private String required() {
        String token = next();
        if (token == null || token.equals("\"")) {
            throw new DataError(
                    line,
                    "the file ends inside a list or a text",
                    "close every bracket and quote; is the file complete?");
        }
        return token;
    }

    private @Nullable String next() {
        while (tokens.find()) {
            for (; counted < tokens.start(); counted++) {
                line += text.charAt(counted) == '\n' ? 1 : 0;
            }
            if (text.charAt(counted) != '#') {
                return tokens.group();
            }
        }
        return null;
    }
}
