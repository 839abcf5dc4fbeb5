package io.omerta.scenarios.program;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.history.Call;
import io.omerta.sim.history.History;
import io.omerta.sim.history.JudgedHistory;
import io.omerta.sim.history.Operation;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The history of a program's replication, if it has one: from ready-made clients, or from the effects {@code call} and {@code result}. */
final class ProgramHistory {
    private final @Nullable HistorySpec spec;
    private final Network network;
    private final @Nullable ProgramClients clients;
    private final @Nullable History history;
    private @Nullable JudgedHistory judged;
    private long setupNanos;

    /** @param send hands a ready-made client's request to the network */
    ProgramHistory(
            @Nullable HistorySpec spec,
            @Nullable Dialect dialect,
            WorkloadContext context,
            ProgramClients.Sender send) {
        this.spec = spec;
        this.network = context.network();
        if (spec != null && spec.clients() != null) {
            this.clients = new ProgramClients(spec.clients(), dialect, context, send);
            this.history = clients.clients.history();
        } else {
            this.clients = null;
            this.history =
                    spec == null ? null : new History(spec.checker(), network.kernel()::now, network.population()::id);
        }
    }

    /** The program hosts the nodes below this number. */
    int hosted() {
        return clients == null ? network.nodes() : clients.firstClient;
    }

    void requireOwnIds(Declaration declaration) {
        if (spec != null && declaration.checks().containsKey(spec.checker().id())) {
            throw new InvalidInputException(
                    "the program declares the check \"" + spec.checker().id()
                            + "\", which is the id of the check of its history; remove it, or choose another id");
        }
    }

    void start() {
        if (clients != null) {
            clients.clients.start();
        }
    }

    /** The nodes' setup has lasted until now. */
    void extendSetup() {
        setupNanos = network.kernel().now();
    }

    boolean finished() {
        return clients != null && clients.clients.finished();
    }

    /** @throws InvalidAnswer unless this is a reply that a client can read */
    void requireReply(int from, int client, String type, Body body) {
        Objects.requireNonNull(clients).requireReply(from, client, type, body);
    }

    void onReply(int client, int from, Body body) {
        Objects.requireNonNull(clients).onReply(client, from, body);
    }

    /** Reads a {@code call} now, and records it when the returned action runs. */
    Runnable call(int node, Effect effect) {
        History own = own(node, effect);
        long id = effect.integer("id", "a whole number", ProgramClients.ID_MAX);
        Call call = new Call(effect.text("op"), effect.json("key"), effect.json("value"), effect.json("expected"));
        boolean isFinal = effect.has("final") && effect.flag("final");
        return refusing(() -> own.call(id, node, Operation.NO_SERVER, call, isFinal));
    }

    /** The same for a {@code result}. */
    Runnable result(int node, Effect effect) {
        History own = own(node, effect);
        long id = effect.integer("id", "a whole number", ProgramClients.ID_MAX);
        Operation.Outcome outcome = ProgramClients.outcome(effect.json("outcome"));
        Object value = effect.json("value");
        return refusing(() -> own.complete(id, node, outcome, value));
    }

    private History own(int node, Effect effect) {
        if (history == null || clients != null) {
            throw new InvalidAnswer(network.population().id(node) + " recorded a " + effect.kind()
                    + (clients == null
                            ? ", but nothing checks it; add a key such as workload.history: {type: register}"
                            : ", but the ready-made clients record the history; only reply to their requests"));
        }
        return history;
    }

    /** The action may wait for {@code busy}, and then runs outside the answer that could be refused. */
    private static Runnable refusing(Runnable action) {
        return () -> {
            try {
                action.run();
            } catch (IllegalArgumentException wrong) {
                throw new InvalidInputException("invalid answer from the program: " + wrong.getMessage(), wrong);
            }
        };
    }

    void warmUpEnded() {
        if (history != null) {
            history.warmUpEnded();
        }
    }

    /** Once the run has ended. */
    Optional<JudgedHistory> judged() {
        if (judged == null && history != null && spec != null) {
            judged = history.judge(spec.checkSteps());
        }
        return Optional.ofNullable(judged);
    }

    /** @param isComplete false if the program failed: a part of a run would bias the means */
    Stream<Observation> observations(boolean isComplete) {
        return Stream.concat(
                        judged().map(JudgedHistory::observations).orElse(List.of()).stream(),
                        wire().flatMap(wire ->
                                wire
                                        .observations(
                                                Objects.requireNonNull(history).operations())
                                        .stream()))
                .map(each -> isComplete
                        ? each
                        : new Observation(each.name(), each.label(), each.unit(), Double.NaN).as(each.kind()));
    }

    /** @param isComplete false if the program failed, and so left its clients without a reply */
    Stream<Check> checks(boolean isComplete) {
        List<Check> checks = new ArrayList<>();
        Dialect.Wire wire = clients == null ? null : clients.wire;
        List<Operation> operations = history == null || wire == null ? List.of() : history.operations();
        judged().map(JudgedHistory::check)
                .map(check -> wire == null ? check : wire.weighed(check, operations))
                .ifPresent(checks::add);
        if (isComplete && clients != null) {
            clients.clients.progress().ifPresent(checks::add);
        }
        if (isComplete && wire != null) {
            wire.check(operations, setupNanos).ifPresent(checks::add);
        }
        return checks.stream();
    }

    private Stream<Dialect.Wire> wire() {
        return Stream.ofNullable(clients == null ? null : clients.wire);
    }

    Stream<Notice> notices() {
        return Stream.concat(
                clients == null
                        ? Stream.empty()
                        : Stream.concat(
                                clients.clients.notices().stream(),
                                wire().flatMap(
                                                wire -> wire
                                                        .notices(
                                                                Objects.requireNonNull(history)
                                                                        .operations(),
                                                                setupNanos)
                                                        .stream())),
                judged().stream().flatMap(each -> each.notices().stream()));
    }
}
