package io.omerta.sim.history;

import io.omerta.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Writes histories for tests. Each call and result takes a millisecond. */
final class Histories {
    final History history;
    private long nanos;

    Histories(Checker checker) {
        history = new History(checker, () -> nanos += 1_000_000, node -> "node_" + node);
    }

    long call(Call call) {
        return history.call(0, call);
    }

    Histories end(long id, Outcome outcome, Object result) {
        history.complete(id, 0, outcome, result);
        return this;
    }

    Histories ok(Call call, Object result) {
        return end(call(call), Outcome.OK, result);
    }

    Histories finalRead(int server, Outcome outcome, Object result) {
        long id = history.operations().size() + 1L;
        history.call(id, 0, server, Call.of(Call.READ), true);
        return end(id, outcome, result);
    }

    JudgedHistory judged() {
        return history.judge(Checker.STEPS_DEFAULT);
    }

    /**
     * Operations of concurrent clients on a service that applies each at one instant. One of unknown outcome may be applied much later.
     *
     * @param service applies a call and returns its result
     * @param finalFrom reads from this id on are final
     */
    static List<Operation> served(
            Checker checker,
            Random random,
            int count,
            int clients,
            double unknown,
            long finalFrom,
            LongFunction<Call> draw,
            Function<Call, Object> service) {
        History history = new Histories(checker).history;
        long[] ids = new long[clients];
        boolean[] applied = new boolean[clients];
        Object[] results = new Object[clients];
        List<Call> late = new ArrayList<>();
        for (int called = 0, open = 0; called < count || (open > 0 && random.nextInt(20) > 0); ) {
            int client = random.nextInt(clients);
            if (!late.isEmpty() && random.nextInt(10) == 0) {
                Object unused = service.apply(late.remove(random.nextInt(late.size())));
            }
            if (ids[client] == 0) {
                if (called < count) {
                    ids[client] = ++called;
                    Call call = draw.apply(called);
                    history.call(called, client, random.nextInt(2), call, called >= finalFrom && call.is(Call.READ));
                    applied[client] = false;
                    open++;
                }
                continue;
            }
            Call call = history.find(ids[client]).call();
            Outcome outcome = random.nextDouble() < unknown ? Outcome.UNKNOWN : Outcome.OK;
            if (!applied[client] && outcome == Outcome.OK) {
                if (random.nextInt(12) > 0) {
                    results[client] = service.apply(call);
                    applied[client] = true;
                    continue;
                }
                outcome = Outcome.FAILED;
            } else if (!applied[client] && random.nextBoolean()) {
                late.add(call);
            }
            history.complete(ids[client], client, outcome, results[client]);
            ids[client] = 0;
            open--;
        }
        return history.operations();
    }
}
