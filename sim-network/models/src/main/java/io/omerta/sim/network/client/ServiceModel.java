package io.omerta.sim.network.client;

import io.omerta.sim.history.JudgedHistory;
import io.omerta.sim.history.Operation.Outcome;
import io.omerta.sim.history.Values;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.workload.Agreement;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings.Check;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The base of a plug-in's model that has only servers. It brings the clients, their messages, the checks and the metrics. */
@API(status = API.Status.STABLE)
public abstract class ServiceModel implements ReplicationModel {
    private static final int MESSAGE_BYTES = 64;

    private record Reply(long id, Outcome outcome, @Nullable Object value) {}

    private final ClientsSpec spec;
    private final Network network;
    private final Clients clients;
    private final Agreement agreement;
    private final int replyKind;
    private @Nullable JudgedHistory judged;

    protected ServiceModel(ClientsSpec spec, WorkloadContext context) {
        this.spec = spec;
        this.network = context.network();
        this.agreement = new Agreement(network);
        int requestKind = network.messageKind(
                "request", (to, from, id, bytes, body) -> onRequest(to, (Request) Objects.requireNonNull(body)));
        this.clients = new Clients(spec, context, request -> context.network()
                .send(request.client(), request.server(), requestKind, MESSAGE_BYTES, request.id(), request));
        this.replyKind = network.messageKind("reply", (to, from, id, bytes, body) -> {
            Reply reply = (Reply) Objects.requireNonNull(body);
            clients.onReply(to, from, reply.id(), reply.outcome(), reply.value());
        });
        network.addLifecycle(new NodeLifecycle() {
            @Override
            public void onRestart(int node) {
                if (node < servers()) {
                    startServer(node);
                }
            }
        });
    }

    /** The workload of such a model. It ends by itself, and its failures can be minimised to single operations. */
    public static ModelledWorkload workload(
            String type, ClientsSpec clients, BiFunction<ClientsSpec, WorkloadContext, ServiceModel> maker) {
        return new ServiceWorkload(type, clients, maker);
    }

    /** Called at time 0 and after each crash: set up what the server keeps in memory. */
    protected void startServer(int server) {}

    /** A request has arrived. Any server may answer it, now or later. */
    protected abstract void onRequest(int server, Request request);

    /** The servers are the nodes below this number. */
    protected final int servers() {
        return clients.servers();
    }

    /** Tells the client that its operation has taken effect, with this result. */
    protected final void reply(int server, Request request, @Nullable Object result) {
        send(server, request, new Reply(request.id(), Outcome.OK, Values.copyOf(result)));
    }

    /** Tells the client that its operation has not taken effect, and never will. */
    protected final void refuse(int server, Request request) {
        send(server, request, new Reply(request.id(), Outcome.FAILED, null));
    }

    /** States a server's final decision for a key; see {@link Agreement#decide}. */
    protected final void decide(int server, @Nullable Object key, @Nullable Object value) {
        agreement.decide(server, key, value);
    }

    private void send(int server, Request request, Reply reply) {
        network.send(server, request.client(), replyKind, MESSAGE_BYTES, request.id(), reply);
    }

    @Override
    public final void start() {
        for (int server = 0; server < servers(); server++) {
            int starting = server;
            network.actAs(server, () -> startServer(starting));
        }
        clients.start();
    }

    @Override
    public final boolean finished() {
        return clients.finished();
    }

    @Override
    public void warmUpEnded() {
        clients.history().warmUpEnded();
    }

    @Override
    public List<Observation> observations() {
        return judged().observations();
    }

    @Override
    public List<Panel> panels() {
        return List.of();
    }

    @Override
    public List<Records> records() {
        return List.of(judged().records());
    }

    @Override
    public List<Check> checks() {
        List<Check> checks = new ArrayList<>(List.of(judged().check()));
        clients.progress().ifPresent(checks::add);
        if (agreement.isUsed()) {
            checks.add(agreement.check());
        }
        return checks;
    }

    @Override
    public Highlights highlights() {
        return JudgedHistory.HIGHLIGHTS;
    }

    @Override
    public List<Notice> notices() {
        return Stream.concat(clients.notices().stream(), judged().notices().stream())
                .toList();
    }

    private JudgedHistory judged() {
        if (judged == null) {
            judged = clients.history().judge(spec.checkSteps());
        }
        return judged;
    }
}
