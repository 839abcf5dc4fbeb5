package io.omerta.sim.history;

import io.omerta.sim.history.Operation.Moment;
import io.omerta.sim.history.Operation.Outcome;
import io.omerta.sim.kernel.BeyondLimit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Records the calls and results of one replication. It lies outside the nodes, so no crash or wrong clock affects it. */
public final class History {
    public static final int OPERATIONS_MAX = 1_000_000;

    private final Checker checker;
    private final LongSupplier trueNanos;
    private final IntFunction<String> names;
    private final Map<Long, Operation> operations = new LinkedHashMap<>();
    private int order;
    private long measuredFromNanos;

    /**
     * @param trueNanos such as {@code network.kernel()::now}
     * @param names of nodes, such as {@code network.population()::id}
     */
    public History(Checker checker, LongSupplier trueNanos, IntFunction<String> names) {
        this.checker = checker;
        this.trueNanos = trueNanos;
        this.names = names;
    }

    /** Records a call, and returns the id for {@link #complete}. */
    public long call(int client, Call call) {
        long id = operations.size() + 1L;
        call(id, client, Operation.NO_SERVER, call, false);
        return id;
    }

    /**
     * Records a call. Its outcome is unknown until it is completed.
     *
     * @param isFinal see {@link Operation#isFinal}
     * @throws IllegalArgumentException if the id is taken, or the checker does not know the operation
     */
    public void call(long id, int client, int server, Call call, boolean isFinal) {
        if (!checker.operations().contains(call.op())) {
            throw new IllegalArgumentException(names.apply(client) + " called " + Values.excerpt(call.op())
                    + ", but the check \"" + checker.id() + "\" knows only " + String.join(", ", checker.operations()));
        }
        if (operations.containsKey(id)) {
            throw new IllegalArgumentException(names.apply(client) + " called an operation with the id " + id
                    + ", which an earlier one has; ids must differ across all nodes and restarts");
        }
        if (operations.size() == OPERATIONS_MAX) {
            throw new BeyondLimit(
                    names.apply(client)
                            + " called more operations than a history can hold, which is 1,000,000; use more and shorter replications");
        }
        operations.put(
                id, new Operation(id, client, server, call, isFinal, now(), Moment.NEVER, Outcome.UNKNOWN, null));
    }

    /**
     * Records how an operation ended.
     *
     * @param node where that became known
     * @param result one of {@link Values}; it counts only if the outcome is ok
     * @throws IllegalArgumentException if no such operation is open
     */
    public void complete(long id, int node, Outcome outcome, @Nullable Object result) {
        Operation open = operations.get(id);
        if (open == null) {
            throw new IllegalArgumentException(names.apply(node)
                    + " recorded a result without a call: no operation has the id " + id + "; record the call first");
        }
        if (!open.ended().equals(Moment.NEVER)) {
            throw new IllegalArgumentException(names.apply(node) + " recorded a second result for the operation " + id
                    + "; ignore replies that come twice or after a timeout");
        }
        Object kept = outcome == Outcome.OK ? Values.copyOf(result) : null;
        operations.put(
                id,
                new Operation(
                        id,
                        open.client(),
                        open.server(),
                        open.call(),
                        open.isFinal(),
                        open.called(),
                        now(),
                        outcome,
                        kept));
    }

    private Moment now() {
        return new Moment(trueNanos.getAsLong(), order++);
    }

    /** The operation with this id, or null. */
    public @Nullable Operation find(long id) {
        return operations.get(id);
    }

    /** In the order of their calls. */
    public List<Operation> operations() {
        return List.copyOf(operations.values());
    }

    /** An operation as an indented line of a verdict, after a line break. */
    public String line(Operation operation) {
        return JudgedHistory.line(operation, names);
    }

    /** Earlier calls are left out of the metrics. They are still checked. */
    public void warmUpEnded() {
        measuredFromNanos = trueNanos.getAsLong();
    }

    /** @param steps see {@link Checker#judge} */
    public JudgedHistory judge(long steps) {
        List<Operation> all = operations();
        return new JudgedHistory(checker, all, checker.judge(all, steps), names, measuredFromNanos);
    }

    /** The operations that succeeded, in the order of their results. */
    static List<Operation> results(List<Operation> history) {
        return history.stream()
                .filter(Operation::isOk)
                .sorted(Comparator.comparingInt(operation -> operation.ended().order()))
                .toList();
    }
}
