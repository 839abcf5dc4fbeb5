import io.omerta.sim.network.client.Request;

/** Says which {@link Mirror} is the primary and whether the other is in sync. Every change begins a new epoch. */
final class Controller extends Server {
    private static final long SILENCE = 350 * Cluster.MILLISECOND;

    private final Mirror.Bug bug;
    private final long[] heard = new long[Cluster.SIZE];
    private Mirror.Config config;

    Controller(Cluster cluster, int self, Mirror.Bug bug) {
        super(cluster, self);
        this.bug = bug;
    }

    @Override
    void start() {
        config = disks.read(self, "config") instanceof Mirror.Config stored ? stored : Mirror.Config.FIRST;
    }

    @Override
    void onRequest(Request request) {
        cluster.turnAway(self, request);
    }

    @Override
    void onMessage(int from, Object message) {
        heard[from] = cluster.network.monotonicNanos(self);
        if (message instanceof Mirror.Change(int epoch, boolean inSync) && epoch == config.epoch()) {
            publish(config.primary(), inSync);
        } else {
            sendDurably(from, config);
        }
    }

    @Override
    void onTick() {
        boolean eligible = config.inSync() || bug == Mirror.Bug.PROMOTES_STALE_BACKUP;
        if (eligible && isSilent(config.primary()) && !isSilent(config.backup())) {
            publish(config.backup(), false);
        }
    }

    private boolean isSilent(int replica) {
        return cluster.network.monotonicNanos(self) - heard[replica] > SILENCE;
    }

    private void publish(int primary, boolean inSync) {
        Mirror.Config next = new Mirror.Config(config.epoch() + 1, primary, inSync);
        config = next;
        disks.write(self, "config", next, 16);
        whenDurable(() -> {
            send(next.primary(), next);
            send(next.backup(), next);
        });
    }
}
