package io.omerta.scenarios.program;

import io.omerta.sim.schema.text.NearestMatch;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * What a program declares after a reset. All parts are sorted, since not every language keeps the order of a JSON object.
 *
 * @param metrics name to unit
 * @param checks id to statement
 * @param uses the parts of the protocol that it asks for; a program that knows none of them never meets them
 */
record Declaration(
        SortedSet<String> messages,
        SortedMap<String, String> metrics,
        SortedMap<String, String> checks,
        SortedSet<String> uses) {
    static final String STORAGE = "storage";
    static final String CLOCKS = "clocks";
    static final String DISCONNECT = "disconnect";
    static final String BATCHES = "batches";
    private static final List<String> USES = List.of(STORAGE, CLOCKS, DISCONNECT, BATCHES);

    static final Declaration EMPTY = of(List.of());
    private static final int NAMES_MAX = 1_000;

    /** Reads the answer to a reset. */
    static Declaration of(List<Effect> effects) {
        Declaration all = new Declaration(new TreeSet<>(), new TreeMap<>(), new TreeMap<>(), new TreeSet<>());
        for (Effect effect : effects) {
            if (effect.kind() != Effect.Kind.DECLARE) {
                throw new InvalidAnswer(
                        "a reset may be answered only with \"declare\", not with \"" + effect.kind() + "\"");
            }
            all.messages.addAll(effect.texts("messages"));
            all.metrics.putAll(effect.textsByName("metrics"));
            all.checks.putAll(effect.textsByName("checks"));
            all.uses.addAll(effect.texts("uses"));
        }
        for (String use : all.uses) {
            if (!USES.contains(use)) {
                throw new InvalidAnswer(
                        "\"uses\" cannot hold \"" + Excerpt.of(use) + "\"; allowed: " + String.join(", ", USES));
            }
        }
        require(all.messages, "message type", "\\P{Cntrl}{1,64}", "1 to 64 printable characters");
        require(
                all.metrics.keySet(),
                "metric",
                "[a-z][a-z0-9_]{0,63}",
                "up to 64 lower-case letters, digits and '_', starting with a letter");
        require(
                all.checks.keySet(),
                "check",
                "[A-Za-z0-9][A-Za-z0-9_.-]{0,63}",
                "up to 64 letters, digits, '-', '_' and '.'");
        for (String taken : List.of(ProgramModel.COMPLETES, ProgramModel.REPEATS)) {
            if (all.checks.containsKey(taken)) {
                throw new InvalidAnswer("the check \"" + taken + "\" is built in; choose another id");
            }
        }
        return all;
    }

    private static void require(Set<String> names, String noun, String pattern, String allowed) {
        if (names.size() > NAMES_MAX) {
            throw new InvalidAnswer("it declares " + names.size() + " " + noun + "s; the limit is " + NAMES_MAX);
        }
        Pattern valid = Pattern.compile(pattern);
        for (String name : names) {
            if (!valid.matcher(name).matches()) {
                throw new InvalidAnswer("\"" + Excerpt.of(name) + "\" cannot name a " + noun + "; use " + allowed);
            }
        }
    }

    /** Looks up a name that had to be declared in the field {@code list}. */
    static <T> T find(Map<String, T> declared, String name, String list) {
        T found = declared.get(name);
        if (found == null) {
            throw new InvalidAnswer("\"" + Excerpt.of(name) + "\" is not among the declared " + list + "; "
                    + (declared.isEmpty()
                            ? "declare it in the answer to the reset"
                            : NearestMatch.hint(name, declared.keySet())));
        }
        return found;
    }
}
