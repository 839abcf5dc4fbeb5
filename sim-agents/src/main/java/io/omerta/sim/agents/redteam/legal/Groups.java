package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sides of a partition: at least two, with each node in at most one. The last may be the word "others". */
public record Groups(List<String> nodes) implements Values {
    private static final String OTHERS = "others";

    private List<String> names() {
        return Stream.concat(nodes.stream(), Stream.of(OTHERS)).toList();
    }

    @Override
    public ObjectNode schema() {
        List<String> names = names();
        return Schemas.type("array").put("minItems", 2).set("items", new NameList(names, 1, names.size()).schema());
    }

    @Override
    public String words() {
        return "lists of nodes; the last may be [\"others\"]";
    }

    @Override
    public @Nullable JsonNode read(JsonNode answer) {
        return nearest(answer).equals(answer) ? answer : null;
    }

    @Override
    public boolean understands(JsonNode given) {
        NameList side = new NameList(names(), 0, Integer.MAX_VALUE);
        return given.isArray() && given.valueStream().allMatch(side::understands);
    }

    @Override
    public JsonNode nearest(JsonNode given) {
        List<String> left = new ArrayList<>(nodes);
        List<Object> groups = new ArrayList<>();
        for (JsonNode group : given) {
            List<String> named = new NameList(left, 0, left.size()).known(group);
            if (!named.isEmpty() && named.size() < nodes.size()) {
                groups.add(named);
                left.removeAll(named);
            }
        }
        if (groups.isEmpty()) {
            groups.add(List.of(left.remove(0)));
        }
        if (groups.size() == 1 || (!left.isEmpty() && given.valueStream().anyMatch(JsonNode::isTextual))) {
            groups.add(OTHERS);
        }
        return Json.tree(groups);
    }

    @Override
    public boolean isEmpty() {
        return nodes.size() < 2;
    }

    @Override
    public boolean needsSteps() {
        return true;
    }

    /** The node that is asked for first stays out of the first group, so that there are two. */
    @Override
    public JsonNode inSteps(String field, Question question) {
        List<String> left = new ArrayList<>(nodes);
        String last = question.ask("a node of the last of the " + field, new Options(left))
                .asText();
        left.remove(last);
        List<Object> groups = new ArrayList<>();
        while (!left.isEmpty()) {
            NameList choice = new NameList(left, groups.isEmpty() ? 1 : 0, left.size());
            List<String> group = choice.known(question.ask(
                    "the next of the " + field + " after " + groups
                            + (groups.isEmpty() ? "" : "; none leaves the others to the last"),
                    choice));
            if (group.isEmpty()) {
                break;
            }
            groups.add(group);
            left.removeAll(group);
        }
        groups.add(OTHERS);
        return Json.tree(groups);
    }
}
