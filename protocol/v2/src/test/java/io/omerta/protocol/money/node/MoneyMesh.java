package io.omerta.protocol.money.node;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.MoneyEffects;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.catchup.Question;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementStorage;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The money of some peers on a simulated network: each has six neighbours, and believes those that it began with. */
final class MoneyMesh {
    static final long FUNDS = 100_000_000;
    static final Hash OFFER = Hash.ofWords(0, 0, 0, 1);
    private static final int NEIGHBOURS = 3;
    private static final long FOUNDED_MILLIS = 1_000_000_000_000L;

    private record Event(long atMillis, long order, Runnable action) {}

    final SimulatedIdentities identities;
    final Hasher hasher = new Sha256Hasher();
    final List<Node> nodes = new ArrayList<>();
    final StatementReader reader;
    MoneyTerms terms;
    CarriedBalances carried = CarriedBalances.NONE;
    StatementStorage storage;
    MoneyChoices choices = MoneyChoices.DEFAULT;
    BiConsumer<Node, Question> jury = Node::ask;
    boolean checksEachInput = true;
    long verifications;
    long messages;
    long bytes;
    long nowMillis = FOUNDED_MILLIS;

    private final SplittableRandom random;
    private final TreeMap<PeerId, Integer> places = new TreeMap<>();
    private final PriorityQueue<Event> events = new PriorityQueue<>((one, other) -> {
        int byTime = Long.compare(one.atMillis, other.atMillis);
        return byTime != 0 ? byTime : Long.compare(one.order, other.order);
    });

    /** Of a small network; 0 in a large one. */
    private final int founders;

    private final List<TreeSet<Integer>> overlay;
    private Set<PeerId> listed = Set.of();
    private long orders;
    private boolean isLive;

    /** One peer, with its journal. */
    final class Node implements MoneyEffects {
        final int place;
        final String name;
        final NodeIdentity identity;
        final List<StatementRefusal> refusals = new ArrayList<>();
        final TreeSet<PeerId> liars = new TreeSet<>();
        List<byte[]> journal = new ArrayList<>();
        MoneyNode money;
        boolean isAsleep;
        boolean isAnnouncing;
        boolean asks = true;
        boolean isLazy = true;
        int inviter;
        long clockAheadMillis;

        /** Nodes on different sides cannot reach each other. */
        int side;

        int questions;

        /** The words that it gives whatever it is asked; null if it is honest. */
        @Nullable
        ValueList lies;

        /** What it says of accounts in place of the truth, or null. */
        @Nullable
        ValueList falseBalances;

        @SuppressWarnings("NullAway.Init")
        Node(int place, NodeIdentity identity) {
            this.place = place;
            this.name = "node " + place;
            this.identity = identity;
        }

        long clockMillis() {
            return nowMillis + clockAheadMillis;
        }

        void start() {
            TreeMap<PeerId, Long> introduced = new TreeMap<>();
            neighbours(place).stream()
                    .filter(other -> founders == 0 || other < founders)
                    .forEach(other -> introduced.put(peer(other), Anchors.INTRODUCED_MICROS));
            money = new MoneyNode(
                    identity,
                    isLive
                            ? MoneySetup.ofNode(
                                    terms,
                                    Anchors.introductions(
                                            identity.peerId(), terms.grantsMicros(), List.of(peer(inviter))),
                                    2_000_000,
                                    choices)
                            : new MoneySetup(
                                            terms,
                                            introduced,
                                            MoneySetup.COMPANIONS,
                                            2_000_000,
                                            founders > 0,
                                            FOUNDED_MILLIS,
                                            carried,
                                            0)
                                    .withStorage(storage),
                    new MoneyObserver() {
                        @Override
                        public void refused(StatementRefusal reason) {
                            refusals.add(reason);
                        }

                        @Override
                        public void lied(PeerId liar) {
                            liars.add(liar);
                        }
                    });
            money.writeTo(this);
            money.start(List.copyOf(journal), clockMillis());
            money.listMembers(listed);
            neighbours(place).forEach(other -> join(peer(other)));
        }

        void join(PeerId neighbour) {
            money.join(neighbour, clockMillis());
            if (isLazy) {
                money.announceLazilyTo(neighbour);
            }
        }

        void restartFromCheckpoint() {
            journal = new ArrayList<>(money.checkpoint());
            start();
        }

        void tick() {
            if (!isAsleep) {
                money.tick(clockMillis());
                if (asks) {
                    money.question().ifPresent(question -> jury.accept(this, question));
                }
                afterInput();
            }
            after(MoneyNode.TICK_MILLIS, this::tick);
        }

        /** Transaction 03 without its messages. */
        private void ask(Question question) {
            questions++;
            for (PeerId witness : question.witnesses()) {
                Node other = places.containsKey(witness) ? nodes.get(places.get(witness)) : null;
                if (other != null && !other.isAsleep && other.side == side) {
                    other.money.advance(other.clockMillis());
                    MoneyNatives theirs = other.money.natives();
                    money.natives()
                            .hearWords(
                                    witness,
                                    other.lies == null ? theirs.ownWords(ValueList.of(question.locks())) : other.lies,
                                    other.falseBalances == null
                                            ? theirs.ownBalances(ValueList.of(question.accounts()))
                                            : other.falseBalances);
                }
            }
        }

        private void afterInput() {
            if (checksEachInput) {
                money.books().requireInvariants(name);
            }
            announceSoon();
        }

        void announceSoon() {
            if (!isAnnouncing && money.hasNews()) {
                isAnnouncing = true;
                after(MoneyNode.NEWS_MILLIS, () -> {
                    isAnnouncing = false;
                    money.announce(clockMillis());
                    afterInput();
                });
            }
        }

        /** Hears a statement as from a session of its own. */
        Outcome hear(Struct statement) {
            money.advance(clockMillis());
            Outcome result = money.hear(statement);
            afterInput();
            return result;
        }

        StatementWriter writer() {
            return new StatementWriter(identity.signer(), hasher);
        }

        /** A signed lock of this peer for an hour. */
        Struct lock(@Nullable Hash before, int provider, long amount) {
            return lock(before, provider, amount, 1);
        }

        Struct lock(@Nullable Hash before, int provider, long amount, long hours) {
            return datedLock(before, provider, amount, hours, 0);
        }

        Struct datedLock(@Nullable Hash before, int provider, long amount, long hours, long startsInHours) {
            long start = nowMillis / 1000 + 3_600 * startsInHours;
            Struct lock = writer().lock(
                            before,
                            peer(provider),
                            amount,
                            2_000_000,
                            start,
                            start + 3_600 * hours,
                            List.of(),
                            0,
                            List.of(),
                            OFFER);
            return writer().signed(lock, List.of());
        }

        @Override
        public void send(PeerId to, Parcel parcel) {

            messages++;
            bytes += parcel.length();
            if (!isAsleep && places.containsKey(to) && nodes.get(places.get(to)).side == side) {
                Node other = nodes.get(places.get(to));
                after(random.nextLong(20, 60), () -> other.receive(identity.peerId(), parcel));
            }
        }

        void receive(PeerId from, byte[] payload) {
            receive(from, new Parcel.Bytes(payload));
        }

        void receive(PeerId from, Parcel payload) {
            if (!isAsleep) {
                money.receive(from, payload, clockMillis());
                afterInput();
            }
        }

        @Override
        public void append(byte[] entry) {
            journal.add(entry);
        }

        @Override
        public boolean keepsEntries() {
            return true;
        }
    }

    MoneyMesh(long seed, int size) {
        this(seed, size, 0);
    }

    /** As live nodes begin: all are neighbours and believe the founders, who are the first. */
    static MoneyMesh ofFounders(long seed, int size, int founders) {
        return new MoneyMesh(seed, size, founders);
    }

    /** Nodes that are set up as live ones are, all invited by the first. */
    static MoneyMesh ofLiveNodes(long seed, int size, int founders, int graceDays) {
        MoneyMesh mesh = new MoneyMesh(seed, size, founders);
        mesh.isLive = true;
        return mesh.withGrace(graceDays);
    }

    /** Starts all nodes afresh under terms with a grace period. */
    MoneyMesh withGrace(int days) {
        terms = terms.withGrace((long) days * MoneyTerms.DAY, 0);
        for (Node node : nodes) {
            node.journal.clear();
            node.start();
        }
        return this;
    }

    /** Starts all nodes afresh without a rule. */
    MoneyMesh without(MoneyRule rule) {
        terms = terms.with(MoneyRule.without(rule));
        return withGrace((int) (terms.graceSeconds() / MoneyTerms.DAY));
    }

    /** Puts all nodes on the member list. */
    MoneyMesh listed() {
        listed = places.keySet();
        nodes.forEach(node -> node.money.listMembers(listed));
        return this;
    }

    /** Nodes with the given neighbours, whom they trust, and a shared table of statements. */
    static MoneyMesh ofOverlay(long seed, List<TreeSet<Integer>> overlay) {
        return new MoneyMesh(seed, overlay.size(), 0, overlay, StatementStorage.shared());
    }

    private MoneyMesh(long seed, int size, int founders) {
        this(seed, size, founders, List.of(), StatementStorage.HEAP);
    }

    private MoneyMesh(long seed, int size, int founders, List<TreeSet<Integer>> overlay, StatementStorage storage) {
        this.overlay = overlay;
        this.storage = storage;
        this.founders = founders;
        this.random = new SplittableRandom(seed);
        this.identities = new SimulatedIdentities(seed);
        Verifier verifier = (signer, message, signature) -> {
            verifications++;
            return identities.verifier().verify(signer, message, signature);
        };
        this.reader = new StatementReader(hasher, identities.verifier());
        TreeMap<PeerId, Long> grants = new TreeMap<>();
        for (int place = 0; place < size; place++) {
            NodeIdentity identity = new NodeIdentity(
                    identities.signer(place), hasher, verifier, ByteString.of(new byte[] {(byte) place}));
            nodes.add(new Node(place, identity));
            places.put(identity.peerId(), place);
            if (place < founders || founders == 0) {
                grants.put(identity.peerId(), place == 0 ? FUNDS : 0L);
            }
        }
        this.terms = MoneyTerms.of(grants);
        nodes.forEach(Node::start);
        nodes.forEach(node -> after(random.nextLong(MoneyNode.TICK_MILLIS), node::tick));
    }

    private List<Integer> neighbours(int place) {
        if (!overlay.isEmpty()) {
            return List.copyOf(overlay.get(place));
        }
        TreeSet<Integer> neighbours = new TreeSet<>();
        for (int step = 1; step <= NEIGHBOURS; step++) {
            neighbours.add((place + step * step) % nodes.size());
            neighbours.add(Math.floorMod(place - step * step, nodes.size()));
        }
        if (founders > 0) {
            neighbours.addAll(places.values());
        }
        neighbours.remove(place);
        return List.copyOf(neighbours);
    }

    PeerId peer(int place) {
        return nodes.get(place).identity.peerId();
    }

    Hash id(Struct signedLock) {
        return reader.id((Struct) signedLock.get(0));
    }

    void after(long delayMillis, Runnable action) {
        events.add(new Event(nowMillis + delayMillis, orders++, action));
    }

    void runMinutes(long minutes) {
        runSeconds(60 * minutes);
    }

    void runSeconds(long seconds) {
        long until = nowMillis + 1_000 * seconds;
        for (Event next = events.peek(); next != null && next.atMillis <= until; next = events.peek()) {
            events.remove();
            nowMillis = next.atMillis;
            next.action.run();
        }
        nowMillis = until;
    }
}
