package io.omerta.protocol.v3.exchange;

import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches what one neighbour holds and this node lacks. It descends into the ranges whose digests differ, in the order of their keys, so
 * that a history of any length passes a small waiting room. Only the node that asks keeps state.
 */
final class Reconciliation {
    /** What is left to do: a range to compare, or an id to fetch. */
    private record Step(@Nullable Range range, @Nullable Hash id) {}

    /** An honest neighbour leaves about a full answer's worth for each digit. */
    private static final int STEPS_MAX = 2 * (Range.DIGITS_MAX + 1) * Message.RANGES_MAX * Range.PARTS;

    private final Archive archive;
    private List<Step> steps = List.of(new Step(Range.ALL, null));
    private boolean hasGained;
    private boolean hasMissed;
    private int idleRounds;

    Reconciliation(Archive archive) {
        this.archive = archive;
    }

    boolean isDone() {
        return steps.isEmpty();
    }

    /** Whether the node has taken all that the last pass has found. */
    boolean isComplete() {
        return !hasMissed;
    }

    /** The answers since the last one that has brought a statement. */
    int idleRounds() {
        return idleRounds;
    }

    /** Asks for the ids before the first open range, and for the first ranges. It looks only so far ahead, which bounds the steps. */
    Message.Ask ask(long number, @Nullable Hash digest) {
        List<Step> next = steps.subList(0, Math.min(steps.size(), Message.IDS_MAX));
        return new Message.Ask(
                number,
                digest,
                next.stream().takeWhile(step -> step.id() != null).map(Step::id).toList(),
                next.stream()
                        .map(Step::range)
                        .filter(Objects::nonNull)
                        .limit(Message.RANGES_MAX)
                        .toList());
    }

    /**
     * Takes the answer to {@link #ask}, after its statements have been offered to the node.
     *
     * @return false if it does not fit the question, or no honest neighbour would give it
     */
    boolean advance(Message.Ask ask, Message.Answer answer) {
        if (!fits(ask, answer)) {
            return false;
        }
        idleRounds++;
        for (Hash id : ask.wanted().subList(0, (int) answer.served())) {
            if (archive.holds(id)) {
                hasGained = true;
                idleRounds = 0;
            } else {
                hasMissed = true;
            }
        }
        Iterator<Message.Description> descriptions = answer.descriptions().iterator();
        List<Step> next = new ArrayList<>();
        for (Step step : steps.subList((int) answer.served(), steps.size())) {
            if (step.range() != null && descriptions.hasNext()) {
                compare(descriptions.next(), next);
            } else if (step.id() == null || next.size() >= Message.IDS_MAX || !archive.holds(step.id())) {
                // Only what the next question can name is looked up, or each short answer would cost a read for every
                // step.
                next.add(step);
            }
        }
        steps = next;
        if (steps.isEmpty() && hasGained && hasMissed) {
            // What was refused may be welcome now, as a stranger's payment is once its funding has arrived.
            steps = List.of(new Step(Range.ALL, null));
            hasGained = false;
            hasMissed = false;
        }
        return steps.size() <= STEPS_MAX;
    }

    private static boolean fits(Message.Ask ask, Message.Answer answer) {
        List<Range> ranges = ask.ranges();
        return answer.served() <= ask.wanted().size()
                && answer.descriptions().size() == ranges.size()
                && IntStream.range(0, ranges.size()).allMatch(i -> ranges.get(i)
                        .contains(answer.descriptions().get(i).range()));
    }

    private void compare(Message.Description theirs, List<Step> next) {
        Range range = theirs.range();
        if (theirs.isLeaf()) {
            theirs.hashes().stream().filter(id -> !archive.holds(id)).forEach(id -> next.add(new Step(null, id)));
            return;
        }
        for (int digit = 0; digit < Range.PARTS && range.hasParts(); digit++) {
            Hash digest = theirs.hashes().get(digit);
            if (!digest.equals(Index.EMPTY) && !digest.equals(archive.index().digest(range.part(digit)))) {
                next.add(new Step(range.part(digit), null));
            }
        }
    }
}
