package io.omerta.sim.history;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Judges a set that only grows. Broadcast is such a set that has no duplicates and must be read at every server. */
final class GrowingSet {
    private final List<Operation> history;
    private final boolean isBroadcast;

    /** For each element, the first addition that did not fail, or else one that did. */
    private final Map<@Nullable Object, Operation> additions = new LinkedHashMap<>();

    /** For each element, the first result that showed it to be in the set. */
    private final Map<@Nullable Object, Operation> known = new LinkedHashMap<>();

    private GrowingSet(List<Operation> history, boolean isBroadcast) {
        this.history = history;
        this.isBroadcast = isBroadcast;
        for (Operation operation : history) {
            if (!operation.call().is(Call.READ)) {
                additions.merge(
                        operation.call().value(),
                        operation,
                        (first, next) -> first.outcome() == Operation.Outcome.FAILED ? next : first);
            }
        }
    }

    static GrowingSet ofElements(List<Operation> history) {
        return new GrowingSet(history, false);
    }

    static GrowingSet ofMessages(List<Operation> history) {
        return new GrowingSet(history, true);
    }

    Judgement judge() {
        Set<Integer> finallyRead = new LinkedHashSet<>();
        for (Operation operation : History.results(history)) {
            if (!operation.call().is(Call.READ)) {
                known.putIfAbsent(operation.call().value(), operation);
                continue;
            }
            Judgement judgement = read(operation);
            if (judgement.kind() == Judgement.Kind.VIOLATED) {
                return judgement;
            }
            if (operation.isFinal()) {
                finallyRead.add(operation.server());
            }
        }
        if (finallyRead.isEmpty()) {
            return Judgement.idle("no final read succeeded");
        }
        if (isBroadcast && history.stream().anyMatch(read -> read.isFinal() && !finallyRead.contains(read.server()))) {
            return Judgement.idle("a server answered no final read");
        }
        return known.values().stream().allMatch(Operation::isProbe)
                ? Judgement.idle("no " + verb() + " succeeded")
                : Judgement.HOLDS;
    }

    private Judgement read(Operation read) {
        if (!(read.result() instanceof List<?> elements)) {
            return Judgement.violated("a read must return a list", read);
        }
        Set<@Nullable Object> present = new LinkedHashSet<>();
        for (Object element : elements) {
            Operation addition = additions.get(element);
            if (addition == null) {
                return Judgement.violated("a read has " + Values.excerpt(element) + ", which no client sent", read);
            }
            if (!addition.mayAffect(read)) {
                return Judgement.violated(
                        "a read has " + Values.excerpt(element) + ", whose " + verb() + " had failed or not begun",
                        addition,
                        read);
            }
            if (!present.add(element) && isBroadcast) {
                return Judgement.violated(Values.excerpt(element) + " was delivered twice", addition, read);
            }
            known.putIfAbsent(element, read);
        }
        return read.isFinal() ? complete(read, present) : Judgement.HOLDS;
    }

    private Judgement complete(Operation read, Set<@Nullable Object> present) {
        List<Map.Entry<@Nullable Object, Operation>> lost = known.entrySet().stream()
                .filter(entry -> entry.getValue().precedes(read) && !present.contains(entry.getKey()))
                .toList();
        if (lost.isEmpty()) {
            return Judgement.HOLDS;
        }
        Object element = lost.get(0).getKey();
        Operation proof = lost.get(0).getValue();
        return Judgement.violated(
                "a final read lacks " + Values.excerpt(element) + ", which was "
                        + (proof.call().is(Call.READ) ? "read before" : "acknowledged")
                        + (lost.size() == 1 ? "" : ", and " + (lost.size() - 1) + " more"),
                additions.getOrDefault(element, proof),
                proof,
                read);
    }

    private String verb() {
        return isBroadcast ? "broadcast" : "addition";
    }
}
