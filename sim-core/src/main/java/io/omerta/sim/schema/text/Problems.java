package io.omerta.sim.schema.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The problems found so far. Reading goes on after a problem, so that one attempt shows them all. */
public final class Problems {
    private static final int MOST_SHOWN = 20;

    /** Further problems are only counted, so that a large wrong file does not fill the heap. */
    private static final int MOST_KEPT = 1_000;

    private final Set<Problem> problems = new LinkedHashSet<>();
    private final List<Source> order = new ArrayList<>();
    private final Set<Problem> conflicts = new LinkedHashSet<>();
    private boolean comparing;
    private int omitted;

    /** Adds a problem; the same one again changes nothing. */
    public void add(Span span, String message, String hint) {
        // One long line can have a great many problems, and each search walks it.
        Optional<OddSpace> found = problems.size() < MOST_KEPT ? OddSpace.in(span) : Optional.empty();
        String odd = found.map(
                        space -> "column " + space.span().column() + " has " + space.name() + ", which counts as text")
                .orElse("");
        add(new Problem(span, message, odd.isEmpty() || hint.isEmpty() ? odd + hint : odd + "; " + hint));
    }

    /** Adds a problem; the same one again changes nothing. */
    public void add(Problem problem) {
        if (problems.size() == MOST_KEPT) {
            omitted += problems.contains(problem) ? 0 : 1;
            return;
        }
        Source source = problem.span().source();
        if (!order.contains(source)) {
            order.add(source);
        }
        if (problems.add(problem) && comparing) {
            conflicts.add(problem);
        }
    }

    /** Runs a check of how values go together. What it finds is no fault of any value by itself. */
    public void comparing(Runnable check) {
        boolean before = comparing;
        comparing = true;
        try {
            check.run();
        } finally {
            comparing = before;
        }
    }

    /** Whether a problem was found while {@link #comparing} values. */
    public boolean isConflict(Problem problem) {
        return conflicts.contains(problem);
    }

    /** How many there are. */
    public int count() {
        return problems.size() + omitted;
    }

    /** The first thousand, source by source in the order of their first problem, each in order of position. */
    public List<Problem> inOrder() {
        List<Problem> sorted = new ArrayList<>(problems);
        sorted.sort(Comparator.comparingInt(
                        (Problem problem) -> order.indexOf(problem.span().source()))
                .thenComparingInt(problem -> problem.span().line())
                .thenComparingInt(problem -> problem.span().column()));
        return sorted;
    }

    /** The first twenty as text for people; empty if there are none. */
    public String render() {
        List<Problem> sorted = inOrder();
        String text = sorted.stream().limit(MOST_SHOWN).map(Problem::render).collect(Collectors.joining("\n"));
        int more = count() - MOST_SHOWN;
        return more > 0 ? text + "\n... and " + more + " more" : text;
    }
}
