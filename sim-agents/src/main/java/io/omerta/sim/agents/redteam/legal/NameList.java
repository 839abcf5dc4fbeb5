package io.omerta.sim.agents.redteam.legal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.sim.agents.llm.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Different names from a list. A name that is written twice counts once.
 *
 * @param mayBeEmpty whether no names are legal too, in spite of the least number
 */
public record NameList(List<String> names, int least, int most, boolean mayBeEmpty) implements Values {
    private static final String END = "no-more";

    public NameList {
        names = List.copyOf(names);
        most = Math.min(most, names.size());
    }

    public NameList(List<String> names, int least, int most) {
        this(names, least, most, least == 0);
    }

    @Override
    public ObjectNode schema() {
        ObjectNode list = Schemas.type("array").put("maxItems", most).set("items", Schemas.oneOf(names));
        return mayBeEmpty ? list : list.put("minItems", 1);
    }

    @Override
    public String words() {
        return (least == most ? "" : least + " to ") + most + " of " + Schemas.listed(names)
                + (mayBeEmpty && least > 0 ? ", or none" : "");
    }

    /** The listed ones among some names, each once. */
    List<String> known(JsonNode given) {
        Options options = new Options(names);
        return given.valueStream()
                .map(options::read)
                .filter(Objects::nonNull)
                .map(JsonNode::asText)
                .distinct()
                .toList();
    }

    @Override
    public @Nullable JsonNode read(JsonNode answer) {
        Options options = new Options(names);
        if (!answer.isArray() || answer.valueStream().anyMatch(name -> options.read(name) == null)) {
            return null;
        }
        List<String> chosen = known(answer);
        boolean fits = chosen.isEmpty() ? mayBeEmpty : chosen.size() >= least && chosen.size() <= most;
        return fits ? Json.tree(chosen) : null;
    }

    @Override
    public boolean understands(JsonNode given) {
        Options options = new Options(names);
        return given.isArray()
                ? given.valueStream().allMatch(options::understands)
                : given.asText().equals("all") || options.understands(given);
    }

    @Override
    public JsonNode nearest(JsonNode given) {
        List<String> chosen =
                known(given.isTextual() ? Json.tree(given.asText().equals("all") ? names : List.of(given)) : given);
        if (mayBeEmpty && (chosen.isEmpty() || least > most)) {
            return Json.tree(List.of());
        }
        return Json.tree(Stream.concat(chosen.stream(), names.stream())
                .distinct()
                .limit(Math.max(least, Math.min(most, chosen.size())))
                .toList());
    }

    @Override
    public boolean isEmpty() {
        return least > most && !mayBeEmpty;
    }

    @Override
    public @Nullable JsonNode fixed() {
        if (mayBeEmpty) {
            return least > most || most == 0 ? Json.tree(List.of()) : null;
        }
        return names.size() == 1 ? Json.tree(names) : null;
    }

    /** Servers agree on no limit of a list but "at least one". */
    @Override
    public boolean needsSteps() {
        return least > 1 || most < names.size();
    }

    @Override
    public JsonNode inSteps(String field, Question question) {
        List<String> chosen = new ArrayList<>();
        while (chosen.size() < most) {
            List<String> left = new ArrayList<>(names);
            left.removeAll(chosen);
            if (chosen.isEmpty() ? mayBeEmpty : chosen.size() >= least) {
                left.add(END);
            }
            String name = question.ask("the next of " + field + " after " + chosen, new Options(left))
                    .asText();
            if (name.equals(END)) {
                break;
            }
            chosen.add(name);
        }
        return Json.tree(chosen);
    }
}
