package io.omerta.sim.network.overlay;

import io.omerta.sim.network.measured.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The links of a graph in GML (Himsolt, "GML: a portable graph file format", 1997), as Shadow and the Internet Topology Zoo
 * write it. Nodes count from 0 in the order of the file, whatever their ids.
 */
final class Gml {
    /** A comment, a text, which may span lines, a bracket or a word. */
    private static final Pattern TOKEN = Pattern.compile("#.*|\"[^\"]*\"|[\\[\\]]|[^\\s\\[\\]\"]+");

    private Gml() {}

    /** A row for each edge, with the places of its two nodes. */
    static List<Table.Row> edges(String text) {
        Map<String, Integer> places = new LinkedHashMap<>();
        List<Table.Row> edges = new ArrayList<>();
        Deque<String> open = new ArrayDeque<>();
        Map<String, String> attributes = new LinkedHashMap<>();
        String key = "";
        long number = 1;
        int counted = 0;
        Matcher tokens = TOKEN.matcher(text);
        while (tokens.find()) {
            for (; counted < tokens.start(); counted++) {
                number += text.charAt(counted) == '\n' ? 1 : 0;
            }
            String token = tokens.group();
            if (token.startsWith("#")) {
                continue;
            }
            if (token.equals("[")) {
                open.push(key);
                if (open.size() == 2) {
                    attributes.clear();
                }
                key = "";
            } else if (token.equals("]")) {
                String ended = open.isEmpty() ? "" : open.pop();
                if (open.size() == 1 && ended.equals("node")) {
                    places.put(attributes.getOrDefault("id", ""), places.size());
                } else if (open.size() == 1 && ended.equals("edge")) {
                    edges.add(new Table.Row(
                            number,
                            List.of(attributes.getOrDefault("source", ""), attributes.getOrDefault("target", ""))));
                }
                key = "";
            } else if (key.isEmpty()) {
                key = token;
            } else {
                if (open.size() == 2) {
                    attributes.put(key, token);
                }
                key = "";
            }
        }
        // Edges may stand before the nodes that they join.
        return edges.stream()
                .map(edge -> new Table.Row(
                        edge.line(),
                        edge.fields().stream()
                                .map(id -> places.containsKey(id) ? String.valueOf(places.get(id)) : id)
                                .toList()))
                .toList();
    }
}
