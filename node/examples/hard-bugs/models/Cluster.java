import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeTimer;
import io.omerta.sim.network.client.ClientsSpec;
import io.omerta.sim.network.client.Request;
import io.omerta.sim.network.client.ServiceModel;
import io.omerta.sim.network.workload.WorkloadContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** Hosts three servers. Each start makes a new {@link Server}, so only the disk outlives a crash. */
final class Cluster extends ServiceModel {
    static final int SIZE = 3;
    static final int MAJORITY = 2;
    static final long MILLISECOND = 1_000_000;
    private static final long TICK = 100 * MILLISECOND;

    final Network network;
    final NodeTimer timeout;
    private final NodeTimer tick;
    private final BiFunction<Cluster, Integer, Server> maker;
    private final Server[] running = new Server[SIZE];
    private final Map<Class<?>, Integer> kinds = new HashMap<>();

    /** Stands for a layer that filters repeated requests, even across crashes. */
    private final Set<Long> delivered = new HashSet<>();

    /** @param messages a sealed interface, whose records are the types of message */
    Cluster(
            ClientsSpec clients, WorkloadContext context, Class<?> messages, BiFunction<Cluster, Integer, Server> maker) {
        super(clients, context);
        if (servers() != SIZE) {
            throw new IllegalArgumentException(
                    "this model has three servers, not " + servers() + "; set network.nodes to clients.count + 3");
        }
        this.network = context.network();
        this.maker = maker;
        for (Class<?> type : messages.getPermittedSubclasses()) {
            String name = type.getSimpleName().toLowerCase(Locale.ROOT);
            kinds.put(type, network.messageKind(name, (to, from, _, _, body) -> running[to].onMessage(from, body)));
        }
        tick = network.timer("tick", this::onTick);
        timeout = network.timer("timeout", server -> running[server].onTimeout());
    }

    @Override
    protected void startServer(int server) {
        running[server] = maker.apply(this, server);
        running[server].start();
        tick.start(server, TICK);
    }

    @Override
    protected void onRequest(int server, Request request) {
        if (delivered.add(request.id())) {
            running[server].onRequest(request);
        }
    }

    private void onTick(int server) {
        tick.start(server, TICK);
        running[server].onTick();
    }

    void send(int from, int to, Object message) {
        network.send(from, to, kinds.get(message.getClass()), 64, 0, message);
    }

    void answer(int server, Request request, Object result) {
        reply(server, request, result);
    }

    void turnAway(int server, Request request) {
        refuse(server, request);
    }
}
