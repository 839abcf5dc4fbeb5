package io.omerta.sim.network.client;

import io.omerta.sim.history.Call;
import io.omerta.sim.history.History;
import io.omerta.sim.history.Operation;
import io.omerta.sim.history.Operation.Outcome;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.client.ClientsSpec.Planned;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The clients of one replication. Each calls one operation at a time. When all are done and the faults are over, they wait, make the
 * final reads, see whether the service makes {@link Progress}, and end the run. The form of requests and replies is left to the model; {@link ServiceModel} has one.
 *
 * <p>Clients keep true time. One that is crashed or paused when an operation is due leaves it out.
 */
@API(status = API.Status.STABLE)
public final class Clients {
    /** The id of {@link #progress}. */
    public static final String PROGRESS = "progress";

    private static final int FINAL_READ_TRIES = 5;

    private final ClientsSpec spec;
    private final Network network;
    private final EventKernel kernel;
    private final RandomStreams streams;
    private final List<Fault> faults;
    private final long recoveredNanos;
    private final Consumer<Request> send;
    private final History history;
    private final Progress progress;
    private final List<Client> clients;
    private final int servers;
    private final int firstClient;
    private final int dueEvent;
    private final int timeoutEvent;
    private final int callTimer;
    private final List<Notice> notices = new ArrayList<>();
    private int active;
    private long lastId;
    private long settledNanos;
    private boolean isLastPhase;
    private boolean isProbing;
    private boolean isFinished;

    private static final class Client {
        final int node;
        final Deque<Planned> queue = new ArrayDeque<>();
        final Map<@Nullable Object, Long> lastSeen = new LinkedHashMap<>();
        long drawn;
        int tries;
        long timeoutHandle;

        @Nullable
        Request current;

        Client(int node) {
            this.node = node;
        }
    }

    /** @param send hands a request to the network; the model passes the reply to {@link #onReply} when it has reached the client */
    public Clients(ClientsSpec spec, WorkloadContext context, Consumer<Request> send) {
        this.spec = spec;
        this.network = context.network();
        this.kernel = network.kernel();
        this.streams = context.streams();
        this.faults = context.faults();
        this.recoveredNanos =
                context.recovery() == null ? 0 : context.recovery().healedNanos();
        this.send = send;
        this.servers = spec.servers(network.nodes());
        this.firstClient = network.nodes() - spec.count();
        if (servers < 1) {
            throw new IllegalArgumentException(
                    spec.count() + " clients leave no server among " + network.nodes() + " nodes");
        }
        this.history = new History(spec.service().checker(), kernel::now, network.population()::id);
        this.progress = new Progress(spec, history, streams, servers, firstClient);
        network.conditions().setFirstClient(firstClient);
        this.clients = IntStream.range(firstClient, network.nodes())
                .mapToObj(Client::new)
                .toList();
        this.dueEvent =
                kernel.eventType("client: operation due", (node, source, id, b, c, body) -> onDue(client(node), id));
        this.timeoutEvent = kernel.eventType(
                "client: timeout", (node, source, id, b, c, body) -> end(client(node), Outcome.UNKNOWN, null));
        this.callTimer = network.timerKind("call", (node, id) -> call(client(node), id));
    }

    /** The nodes below this number are servers. */
    public int servers() {
        return servers;
    }

    public History history() {
        return history;
    }

    /** Schedules the first operations. */
    public void start() {
        if (spec.operations() != null) {
            spec.operations().stream()
                    .sorted(Comparator.comparingLong(Planned::atNanos))
                    .forEach(planned -> client(planned.request().client()).queue.add(planned));
        }
        startAll();
    }

    /** Whether the last phase is over. */
    public boolean finished() {
        return isFinished;
    }

    /** A reply has reached a client. The history ignores one that comes twice or after the timeout. */
    public void onReply(int client, int from, long id, Outcome outcome, @Nullable Object result) {
        Operation operation = history.find(id);
        if (operation == null || operation.client() != client) {
            if (notices.isEmpty()) {
                notices.add(
                        Notice.warning(
                                "reply without a call",
                                network.population().id(from) + " sent "
                                        + network.population().id(client) + " a reply with the id " + id
                                        + ", which that client has not called; it was ignored. Reply to a request's client, with its id"));
            }
            return;
        }
        if (operation.isFinal() && outcome == Outcome.OK) {
            progress.succeeded(operation.call());
        }
        Client waiting = client(client);
        if (waiting.current != null && waiting.current.id() == id) {
            kernel.cancel(waiting.timeoutHandle);
            end(waiting, outcome, result);
        }
    }

    /** The property {@code progress}, once the run has ended; empty if the scenario has no last phase. */
    public Optional<Check> progress() {
        return spec.finalReads() ? Optional.of(progress.check(hasEndlessFault())) : Optional.empty();
    }

    /** Warnings, once the run has ended. */
    public List<Notice> notices() {
        List<Notice> all = new ArrayList<>(notices);
        if (spec.service().isEventuallyConsistent() && spec.finalReads() && (hasEndlessFault() || !isFinished)) {
            all.add(
                    Notice.warning(
                            WarningId.NOT_CHECKED,
                            "clients",
                            hasEndlessFault()
                                    ? "the clients made no final reads, since a fault never ends; give it a duration"
                                    : "the run ended before the clients had made their final reads; remove or raise its duration"));
        }
        return all;
    }

    private Client client(int node) {
        return clients.get(node - firstClient);
    }

    private void startAll() {
        active = clients.size();
        clients.forEach(this::next);
    }

    private void next(Client client) {
        Planned planned = spec.operations() == null && !isLastPhase ? draw(client) : client.queue.poll();
        client.current = planned == null ? null : planned.request();
        if (planned != null) {
            schedule(
                    Math.max(planned.atNanos(), kernel.now()),
                    dueEvent,
                    client,
                    planned.request().id());
        } else if (--active == 0) {
            endPhase();
        }
    }

    private @Nullable Planned draw(Client client) {
        long id = client.drawn++ * clients.size() + (client.node - firstClient) + 1;
        RandomStream random = streams.stream("client operation", id);
        double pauseNanos = random.nextExponential() * spec.intervalNanos();
        if (pauseNanos >= spec.untilNanos() - kernel.now()) {
            return null;
        }
        int server = spec.service().server(random, client.node - firstClient, servers);
        Call call = spec.service().draw(random, id, client.lastSeen::get);
        return new Planned(kernel.now() + (long) pauseNanos, new Request(id, client.node, server, call));
    }

    private long schedule(long nanos, int type, Client client, long id) {
        return kernel.schedule(
                Math.min(nanos, EventKernel.MAX_TIME_NANOS), EventKernel.CONTROL, type, client.node, id, 0, 0, null);
    }

    private void onDue(Client client, long id) {
        client.timeoutHandle = schedule(kernel.now() + spec.timeoutNanos(), timeoutEvent, client, id);
        if (network.isAwake(client.node)) {
            network.startTimer(client.node, callTimer, 0, id); // makes the call a step of the node
        }
    }

    private void call(Client client, long id) {
        Request request = client.current;
        if (request != null && request.id() == id) {
            lastId = Math.max(lastId, id);
            history.call(id, client.node, request.server(), request.call(), isLastPhase);
            send.accept(request);
        }
    }

    private void end(Client client, Outcome outcome, @Nullable Object result) {
        Request request = client.current;
        if (request == null) {
            return;
        }
        if (history.find(request.id()) != null) {
            history.complete(request.id(), client.node, outcome, result);
            Operation ended = Objects.requireNonNull(history.find(request.id()));
            remember(client, ended);
            if (isLastPhase) {
                progress.ended(ended);
            }
        }
        boolean isLacking = isLastPhase
                && !isProbing
                && outcome != Outcome.OK
                && spec.service().isEventuallyConsistent();
        if (isLacking && ++client.tries < FINAL_READ_TRIES) {
            client.queue.addFirst(finalRead(client, request.server(), request.call(), spec.intervalNanos()));
        } else {
            client.tries = 0;
        }
        next(client);
    }

    private static void remember(Client client, Operation operation) {
        if (operation.isOk() && !Boolean.FALSE.equals(operation.result())) {
            Call call = operation.call();
            if ((call.is(Call.READ) ? operation.result() : call.value()) instanceof Long value) {
                client.lastSeen.put(call.key(), value);
            }
        }
    }

    private void endPhase() {
        if (isLastPhase) {
            probe();
        } else if (!spec.finalReads() || (spec.service().isEventuallyConsistent() && hasEndlessFault())) {
            finish();
        } else {
            beginLastPhase();
        }
    }

    private void finish() {
        isFinished = true;
        kernel.stop();
    }

    private void probe() {
        isProbing = true;
        Planned next = progress.next(++lastId, Math.max(kernel.now(), settledNanos));
        if (next == null) {
            finish();
            return;
        }
        Client client = client(next.request().client());
        client.queue.add(next);
        active = 1;
        next(client);
    }

    private void beginLastPhase() {
        isLastPhase = true;
        settledNanos = Math.max(quietNanos() + spec.settleNanos(), recoveredNanos);
        long waitNanos = settledNanos - kernel.now();
        List<Call> reads = history.operations().stream()
                .filter(operation -> spec.service().checker().operations().contains(Call.READ))
                .map(operation -> Call.of(Call.READ).at(operation.call().key()))
                .distinct()
                .toList();
        int turn = 0;
        for (Call read : reads) {
            for (int server = 0; server < servers; server++) {
                Client client = clients.get(turn++ % clients.size());
                client.queue.add(finalRead(client, server, read, waitNanos));
            }
        }
        startAll();
    }

    /** When the faults that end have ended, and what they have delayed has arrived. The delays of overlapping faults add up. */
    private long quietNanos() {
        List<Fault> lingering =
                faults.stream().filter(fault -> fault.lingerNanos() > 0).toList();
        long quietNanos = kernel.now();
        for (Fault fault : faults) {
            if (fault.healedAt() != Fault.FOREVER) {
                long nanos = Math.min(fault.healedAt(), EventKernel.MAX_TIME_NANOS);
                for (Fault other : lingering) {
                    if (other.at() <= fault.healedAt() && other.healedAt() >= fault.at()) {
                        nanos += Math.min(other.lingerNanos(), EventKernel.MAX_TIME_NANOS - nanos);
                    }
                }
                quietNanos = Math.max(quietNanos, nanos);
            }
        }
        return quietNanos;
    }

    private Planned finalRead(Client client, int server, Call read, long afterNanos) {
        return new Planned(kernel.now() + afterNanos, new Request(++lastId, client.node, server, read));
    }

    private boolean hasEndlessFault() {
        return faults.stream().anyMatch(fault -> fault.healedAt() == Fault.FOREVER);
    }
}
