package io.omerta.sim.history;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The built-in checkers; docs/histories.md defines their properties. */
public final class Checkers {
    /** A register, or one for each key, that holds null at first. */
    public static final Checker LINEARIZABLE = new Checker(
            "linearizable",
            "the history is linearizable",
            List.of(Call.READ, Call.WRITE, Call.CAS),
            Linearizability::judge);

    /** A set that only grows, and whose replicas agree in the end. A read returns a list. */
    public static final Checker SET = new Checker(
            "set",
            "the set loses and invents no element",
            List.of(Call.READ, Call.ADD),
            (history, steps) -> GrowingSet.ofElements(history).judge());

    /** Reliable broadcast. A read returns the list of the messages that its server has delivered. */
    public static final Checker BROADCAST = new Checker(
            "broadcast",
            "every server delivers each message once",
            List.of(Call.READ, Call.BROADCAST),
            (history, steps) -> GrowingSet.ofMessages(history).judge());

    /** A counter of whole numbers, from 0, whose replicas agree in the end. */
    public static final Checker COUNTER = new Checker(
            "counter", "the counter counts each addition once", List.of(Call.READ, Call.ADD), Counter::judge);

    public static final Checker UNIQUE_IDS = new Checker(
            "unique-ids", "no id is generated twice", List.of(Call.GENERATE), (history, steps) -> unique(history));

    private Checkers() {}

    private static Judgement unique(List<Operation> history) {
        Map<@Nullable Object, Operation> first = new LinkedHashMap<>();
        for (Operation operation : History.results(history)) {
            if (operation.result() == null) {
                return Judgement.violated("an operation succeeded without an id", operation);
            }
            Operation earlier = first.putIfAbsent(operation.result(), operation);
            if (earlier != null) {
                return Judgement.violated(
                        "the id " + Values.excerpt(operation.result()) + " was generated twice", earlier, operation);
            }
        }
        return first.size() < 2 ? Judgement.idle("fewer than two ids were generated") : Judgement.HOLDS;
    }
}
