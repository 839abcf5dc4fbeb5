import io.omerta.sim.history.Call;
import io.omerta.sim.network.client.Request;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The register of Attiya, Bar-Noy and Dolev, with many writers. The server that a client asks queries a majority, and then stores at a
 * majority: a new cell for a write, and the newest one for a read. A restarted server catches up from its neighbour.
 */
final class Quorums extends Server {
    enum Bug {
        NONE,
        REUSES_STAMPS,
        ACKS_FROM_MEMORY,
        COPIES_OLDER_PEER
    }

    /** @param life the number of the writer's start */
    record Cell(long counter, int writer, int life, Object value) {
        static final Comparator<Cell> ORDER =
                Comparator.comparingLong(Cell::counter).thenComparingInt(Cell::writer).thenComparingInt(Cell::life);

        boolean isAfter(Cell other) {
            return ORDER.compare(this, other) > 0;
        }
    }

    sealed interface Message {}

    record Query(long id) implements Message {}

    record Answer(long id, Cell cell) implements Message {}

    record Store(long id, Cell cell) implements Message {}

    record Stored(long id) implements Message {}

    record Fetch() implements Message {}

    record Fetched(Cell cell) implements Message {}

    private static final Cell EMPTY = new Cell(0, 0, 0, null);
    private static final int TRIES = 10;

    private static final class Round {
        final Request request;
        final BitSet heard = new BitSet();
        Cell cell = EMPTY;
        boolean storing;
        int ticks;

        Round(Request request) {
            this.request = request;
        }
    }

    private final Bug bug;
    private final Map<Long, Round> rounds = new LinkedHashMap<>();
    private Cell cell;
    private int life;
    private long issued;
    private boolean ready;

    Quorums(Cluster cluster, int self, Bug bug) {
        super(cluster, self);
        this.bug = bug;
    }

    @Override
    void start() {
        cell = disks.read(self, "cell") instanceof Cell stored ? stored : EMPTY;
        life = disks.read(self, "life") instanceof Integer last ? last + 1 : 0;
        disks.write(self, "life", life, 4);
        whenDurable(() -> ready = true);
        if (life > 0) {
            send((self + 1) % Cluster.SIZE, new Fetch());
        }
    }

    @Override
    void onRequest(Request request) {
        if (!ready) {
            cluster.turnAway(self, request);
            return;
        }
        Round round = new Round(request);
        rounds.put(request.id(), round);
        ask(round);
    }

    @Override
    void onTick() {
        rounds.values().removeIf(round -> ++round.ticks > TRIES);
        List.copyOf(rounds.values()).stream().filter(round -> round.ticks > 1).forEach(this::ask);
    }

    private void ask(Round round) {
        long id = round.request.id();
        Message message = round.storing ? new Store(id, round.cell) : new Query(id);
        for (int server = 0; server < Cluster.SIZE; server++) {
            if (!round.heard.get(server)) {
                send(server, message);
            }
        }
    }

    @Override
    void onMessage(int from, Object message) {
        switch ((Message) message) {
            case Query(long id) -> send(from, new Answer(id, cell));
            case Answer(long id, Cell theirs) -> onAnswer(from, rounds.get(id), theirs);
            case Store(long id, Cell offered) -> {
                if (offered.isAfter(cell)) {
                    keep(offered);
                } else if (bug == Bug.ACKS_FROM_MEMORY) {
                    send(from, new Stored(id));
                    return;
                }
                sendDurably(from, new Stored(id));
            }
            case Stored(long id) -> onStored(from, rounds.get(id));
            case Fetch() -> send(from, new Fetched(cell));
            case Fetched(Cell theirs) -> {
                if (theirs.isAfter(cell) || bug == Bug.COPIES_OLDER_PEER) {
                    keep(theirs);
                }
            }
        }
    }

    private void keep(Cell next) {
        cell = next;
        disks.write(self, "cell", cell, 32);
    }

    private void onAnswer(int from, Round round, Cell theirs) {
        if (round == null || round.storing) {
            return;
        }
        round.cell = theirs.isAfter(round.cell) ? theirs : round.cell;
        round.heard.set(from);
        if (round.heard.cardinality() < Cluster.MAJORITY) {
            return;
        }
        Call call = round.request.call();
        if (call.is(Call.WRITE)) {
            issued = Math.max(issued, round.cell.counter()) + 1;
            round.cell = new Cell(issued, self, bug == Bug.REUSES_STAMPS ? 0 : life, call.value());
        }
        round.storing = true;
        round.heard.clear();
        ask(round);
    }

    private void onStored(int from, Round round) {
        if (round == null) {
            return;
        }
        round.heard.set(from);
        if (round.heard.cardinality() == Cluster.MAJORITY) {
            rounds.remove(round.request.id());
            cluster.answer(self, round.request, round.request.call().is(Call.READ) ? round.cell.value() : null);
        }
    }
}
