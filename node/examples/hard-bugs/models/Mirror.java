import io.omerta.sim.history.Call;
import io.omerta.sim.network.client.Request;
import java.util.ArrayList;
import java.util.List;

/**
 * One of two replicas under a {@link Controller}, in the manner of an in-sync set. The primary copies every operation to the backup
 * before it answers. If the backup is silent, the primary asks the controller for leave to go on alone, and later to take the backup in again.
 */
final class Mirror extends Server {
    enum Bug {
        NONE,
        PROMOTES_STALE_BACKUP,
        ALONE_WHILE_JOINING,
        TRUNCATES_TO_WATERMARK,
        VERSIONS_BY_CLOCK
    }

    record Cell(int epoch, long version, Object value) {
        boolean isAfter(Cell other) {
            return epoch != other.epoch ? epoch > other.epoch : version > other.version;
        }
    }

    sealed interface Message {}

    record Ping() implements Message {}

    /** The replicas are the servers 1 and 2. */
    record Config(int epoch, int primary, boolean inSync) implements Message {
        static final Config FIRST = new Config(0, 1, true);

        int backup() {
            return 3 - primary;
        }
    }

    record Change(int epoch, boolean inSync) implements Message {}

    record Copy(Config config, Cell cell, Cell watermark) implements Message {}

    record Copied(Cell cell) implements Message {}

    private record Saved(Config config, boolean joining, Cell cell, Cell watermark) {}

    private record Waiting(Cell cell, Request request, Object result) {}

    private static final int CONTROLLER = 0;
    private static final int PATIENCE_TICKS = 3;
    private static final Cell EMPTY = new Cell(0, 0, null);

    private final Bug bug;
    private final List<Waiting> waiting = new ArrayList<>();
    private Config config = Config.FIRST;
    private Cell cell = EMPTY;

    /** The last cell that is known to be committed. */
    private Cell watermark = EMPTY;

    /** The primary has asked to take the backup in, and the controller may have done so. */
    private boolean joining;

    private Cell copied = EMPTY;
    private int silentTicks;

    static Server server(Cluster cluster, int self, Bug bug) {
        return self == CONTROLLER ? new Controller(cluster, self, bug) : new Mirror(cluster, self, bug);
    }

    private Mirror(Cluster cluster, int self, Bug bug) {
        super(cluster, self);
        this.bug = bug;
    }

    @Override
    void start() {
        if (disks.read(self, "state") instanceof Saved saved) {
            config = saved.config();
            joining = saved.joining();
            watermark = saved.watermark();
            cell = bug == Bug.TRUNCATES_TO_WATERMARK && !isPrimary() ? watermark : saved.cell();
        }
        report();
    }

    @Override
    void onRequest(Request request) {
        if (!isPrimary()) {
            cluster.turnAway(self, request);
            return;
        }
        boolean writes = request.call().is(Call.WRITE);
        advance(writes ? request.call().value() : cell.value());
        Waiting operation = new Waiting(cell, request, writes ? null : cell.value());
        whenDurable(() -> {
            if (isPrimary()) {
                waiting.add(operation);
                send(config.backup(), new Copy(config, operation.cell(), watermark));
                release();
            }
        });
    }

    private void advance(Object value) {
        long version = bug == Bug.VERSIONS_BY_CLOCK ? cluster.network.clockNanos(self) : cell.version() + 1;
        cell = new Cell(config.epoch(), version, value);
        save();
    }

    private void release() {
        boolean alone = !config.inSync() && (!joining || bug == Bug.ALONE_WHILE_JOINING);
        while (!waiting.isEmpty() && (alone || !waiting.getFirst().cell().isAfter(copied))) {
            Waiting done = waiting.removeFirst();
            watermark = done.cell();
            cluster.answer(self, done.request(), done.result());
        }
    }

    @Override
    void onTick() {
        send(CONTROLLER, new Ping());
        if (!isPrimary()) {
            return;
        }
        if (!copied.equals(cell)) {
            silentTicks++;
            sendDurably(config.backup(), new Copy(config, cell, watermark));
        }
        if (silentTicks > PATIENCE_TICKS && (config.inSync() || joining)) {
            sendDurably(CONTROLLER, new Change(config.epoch(), false));
        } else if (joining) {
            sendDurably(CONTROLLER, new Change(config.epoch(), true));
        }
    }

    @Override
    void onMessage(int from, Object message) {
        switch (message) {
            case Config next -> adopt(next);
            case Copy copy -> onCopy(from, copy);
            case Copied(Cell theirs) -> onCopied(theirs);
            default -> throw new IllegalArgumentException("a replica got " + message);
        }
    }

    private void adopt(Config next) {
        if (next.epoch() <= config.epoch()) {
            return;
        }
        config = next;
        joining = false;
        silentTicks = 0;
        report();
        if (isPrimary()) {
            advance(cell.value());
            release();
        } else {
            waiting.clear();
            save();
        }
    }

    private void onCopy(int from, Copy copy) {
        adopt(copy.config());
        if (copy.config().epoch() < config.epoch()) {
            return;
        }
        if (copy.cell().isAfter(cell)) {
            cell = copy.cell();
            watermark = copy.watermark();
            save();
        }
        sendDurably(from, new Copied(copy.cell()));
    }

    private void onCopied(Cell theirs) {
        if (!isPrimary()) {
            return;
        }
        copied = theirs;
        silentTicks = 0;
        release();
        if (!config.inSync() && !joining && copied.equals(cell)) {
            joining = true;
            save();
            report();
            sendDurably(CONTROLLER, new Change(config.epoch(), true));
        }
    }

    private boolean isPrimary() {
        return config.primary() == self;
    }

    private void save() {
        disks.write(self, "state", new Saved(config, joining, cell, watermark), 64);
    }

    private void report() {
        String role = !isPrimary() ? "BACKUP" : config.inSync() ? "PRIMARY" : joining ? "JOINING" : "ALONE";
        cluster.network.reportState(self, role, () -> "epoch " + config.epoch());
    }
}
