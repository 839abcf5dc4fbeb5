package io.omerta.sim.network.client;

import io.omerta.sim.history.Call;
import io.omerta.sim.history.History;
import io.omerta.sim.history.Operation;
import io.omerta.sim.network.client.ClientsSpec.Planned;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The property that a service works again after its faults: in the last phase a read succeeds, and then a write. Each is tried at one
 * server after the other, since many services answer only at their leader. The write comes last, so that no read depends on it.
 */
final class Progress {
    private static final int ROUNDS = 5;
    private static final int SHOWN_MAX = 5;

    /** A service that draws no operation of a kind so often has none. */
    private static final int DRAWS_MAX = 200;

    private enum Need {
        READ,
        /** Any change but a compare-and-set, which a working service may refuse. */
        WRITE;

        boolean isMetBy(Call call) {
            return this == READ ? call.is(Call.READ) : !call.is(Call.READ) && !call.is(Call.CAS);
        }
    }

    private final ClientsSpec spec;
    private final History history;
    private final RandomStreams streams;
    private final int servers;
    private final int firstClient;
    private final Deque<Need> needs = new ArrayDeque<>(List.of(Need.values()));
    private final List<Operation> lastPhase = new ArrayList<>();
    private final List<Call> succeeded = new ArrayList<>();
    private int tries;
    private boolean isOver;

    Progress(ClientsSpec spec, History history, RandomStreams streams, int servers, int firstClient) {
        this.spec = spec;
        this.history = history;
        this.streams = streams;
        this.servers = servers;
        this.firstClient = firstClient;
    }

    /** An operation of the last phase has ended. */
    void ended(Operation operation) {
        lastPhase.add(operation);
    }

    /** A call of the last phase was answered with success. After the timeout that counts too: the service is slow, not stuck. */
    void succeeded(Call call) {
        succeeded.add(call);
    }

    /** The next try, not before a time; null once the property is decided. */
    @Nullable
    Planned next(long id, long fromNanos) {
        for (; !needs.isEmpty(); needs.remove(), tries = 0) {
            Call call = succeeded.stream().anyMatch(needs.element()::isMetBy) ? null : draw(needs.element(), id);
            if (call == null) {
                continue;
            }
            if (tries == ROUNDS * servers) {
                break;
            }
            int server = tries % servers;
            // A service that refuses at once gets as much time for a round as one that is silent.
            long pauseNanos = tries > 0 && server == 0 ? spec.timeoutNanos() : 0;
            tries++;
            return new Planned(
                    fromNanos + Math.min(pauseNanos, Long.MAX_VALUE - fromNanos),
                    new Request(id, firstClient + server % spec.count(), server, call));
        }
        isOver = true;
        return null;
    }

    private Stream<Operation> attempts(Need need) {
        return lastPhase.stream().filter(each -> need.isMetBy(each.call()));
    }

    private @Nullable Call draw(Need need, long id) {
        RandomStream random = streams.stream("client probe", id);
        for (int i = 0; i < DRAWS_MAX; i++) {
            Call call = spec.service().draw(random, id, key -> null);
            if (need.isMetBy(call)) {
                return call;
            }
        }
        return null;
    }

    /** @param hasEndlessFault if so, a service that fails may be without blame */
    Check check(boolean hasEndlessFault) {
        String statement = "the service works again after the faults";
        Check held = new Check(Clients.PROGRESS, statement, true, "");
        if (isOver && needs.isEmpty()) {
            String kinds = succeeded.stream().map(Call::op).distinct().collect(Collectors.joining(" and "));
            return new Check(Clients.PROGRESS, statement, true, kinds + " succeeded in the last phase");
        }
        if (hasEndlessFault) {
            return held.undecided("a fault never ends, so the service need not answer; give the fault a duration");
        }
        return isOver
                ? new Check(
                        Clients.PROGRESS,
                        statement,
                        false,
                        violation(attempts(needs.element()).toList()))
                : held.undecided("the run ended before the clients' last phase did; remove or raise its duration");
    }

    private String violation(List<Operation> failed) {
        Operation last = failed.get(failed.size() - 1);
        return String.format(
                        Locale.ROOT,
                        "first at %.6f s: no %s succeeded in %d tries since %.3f s, when the faults and clients.settle were"
                                + " over",
                        last.ended().nanos() / 1e9,
                        last.call().op(),
                        failed.size(),
                        failed.get(0).called().nanos() / 1e9)
                + (failed.size() > SHOWN_MAX ? "\n  the last " + SHOWN_MAX + " tries:" : "")
                + failed.stream()
                        .skip(Math.max(0, failed.size() - SHOWN_MAX))
                        .map(history::line)
                        .collect(Collectors.joining());
    }
}
