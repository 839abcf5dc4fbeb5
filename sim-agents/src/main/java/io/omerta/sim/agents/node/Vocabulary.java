package io.omerta.sim.agents.node;

import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.sim.agents.decision.Domain;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What an agent can name in a {@link DeclaredAction} at one moment.
 *
 * @param held the entries of its ledger
 * @param signed the names that it has given to the entries of its moves
 * @param leftMicros the most that one more payment may be
 */
record Vocabulary(
        String self, List<String> members, Map<String, Candidate> held, List<String> signed, long leftMicros) {
    /** Offers every argument of every action, with no values. */
    static final Vocabulary EMPTY = new Vocabulary("", List.of(), Collections.emptySortedMap(), List.of(), 0);

    static final String ALL = "all";

    /** Names with commas or spaces between them. */
    static final Domain LIST = new Domain.FreeText(1_000);

    Stream<String> entries() {
        return Stream.concat(held.keySet().stream(), signed.stream());
    }

    /** The members of a {@link #LIST}, each once. */
    List<String> members(String list) {
        return list.equals(ALL) ? members : words(list);
    }

    static List<String> words(String list) {
        return Pattern.compile("[,\\s]+")
                .splitAsStream(list)
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }
}
