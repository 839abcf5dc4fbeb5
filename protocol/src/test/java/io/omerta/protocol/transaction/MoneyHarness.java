package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.Instance;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.PropertySpec;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.v3.Founding;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Peers on a simulated network: a consumer (0) with money, a provider (1) and others, who are all neighbours. The
 * last is the steward and only witness. After every event the invariants of every session are evaluated over the honest peers.
 */
final class MoneyHarness {
    private static final int FORGIVEN_PERCENT = (int) RuleSet.STANDARD.shareOf(ProtocolRule.FORGIVEN_SHARE, 100);
    static final int CONSUMER = 0;
    static final int PROVIDER = 1;
    static final int FIRST_OTHER = 2;
    static final int PEERS = 8;
    static final long CREDIT = 1_000_000;

    /** What every provider asks for an hour. */
    static final long RATE = 2 * CREDIT;

    /** What the consumer has. */
    static final long FUNDS = 100 * CREDIT;

    static final long FEE = LedgerTerms.STANDARD.feeMicros();

    static final long HOUR = 3_600;
    static final long GRACE_SECONDS = 14L * MoneyTerms.DAY;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long START_MILLIS = 1_700_000_000_000L;

    /** The transactions as they come with the program. */
    static final List<TransactionSpec> SHIPPED = Stream.of(ShippedTransactions.values())
            .map(ShippedTransactions::compile)
            .toList();

    final SimulatedNetwork network;
    final Hasher hasher = new Sha256Hasher();
    final List<MoneyPeer> peers = new ArrayList<>();
    final List<String> violations = new ArrayList<>();

    /** How long a provider's machine takes to start. */
    long machineMillis = 100;

    /** Messages of sessions and their bytes. */
    long messages;

    long bytes;

    @Nullable
    Transcript transcript;

    /** Tries forgeries of what machines take, or null. */
    @Nullable
    Forgeries forgeries;

    private final Map<PeerId, Integer> addresses = new TreeMap<>();
    private final List<TransactionSpec> transactions;
    final TestKeys keys;
    private int salts;

    /**
     * @param isKnown whether the consumer is on the member list, and everybody trusts everybody from the start
     * @param forgivenPercent see {@link ProtocolRule#FORGIVEN_SHARE}
     */
    MoneyHarness(long seed, int count, boolean isKnown, int forgivenPercent, List<TransactionSpec> transactions) {
        this.network = new SimulatedNetwork(seed, START_MILLIS * NANOS_PER_MILLI);
        this.keys = TestKeys.simulated(seed);
        this.transactions = List.copyOf(transactions);
        List<NodeIdentity> identities =
                IntStream.range(0, count).mapToObj(this::identity).toList();
        List<PeerId> ids = identities.stream().map(NodeIdentity::peerId).toList();
        TreeMap<PeerId, Long> introduced = new TreeMap<>();
        if (isKnown) {
            ids.forEach(id -> introduced.put(id, 20 * CREDIT));
        }
        MoneyTerms locks = MoneyTerms.of(RuleSet.STANDARD
                .with(ProtocolRule.GRACE, 1_000L * GRACE_SECONDS)
                .with(ProtocolRule.FORGIVEN_SHARE, 10_000L * forgivenPercent));
        Reader reader =
                new Reader(new Network(Hash.ofWords(1, 2, 3, 4), locks, LedgerTerms.STANDARD), hasher, keys.verifier());
        NodeIdentity steward = identities.get(count - 1);
        Founding founding = Founding.of(
                reader,
                steward,
                ids.subList(isKnown ? CONSUMER : PROVIDER, count),
                List.of(steward.peerId()),
                Map.of(ids.get(CONSUMER), FUNDS));
        for (int i = 0; i < count; i++) {
            addresses.put(ids.get(i), i);
            peers.add(new MoneyPeer(
                    this,
                    i,
                    identities.get(i),
                    founding.newStore(),
                    store -> LedgerSetup.of(founding, store, RATE).withIntroduced(introduced)));
        }
        peers.forEach(peer -> peer.start(transactions));
        peers.forEach(MoneyPeer::meetAll);
    }

    /** All are members, and trust each other. */
    static MoneyHarness ofAcquaintances(long seed) {
        return ofAcquaintances(seed, PEERS, SHIPPED);
    }

    static MoneyHarness ofAcquaintances(long seed, int count, List<TransactionSpec> transactions) {
        return new MoneyHarness(seed, count, true, FORGIVEN_PERCENT, transactions);
    }

    /** The consumer is no member, and nobody has dealt with anybody. */
    static MoneyHarness ofStrangers(long seed) {
        return new MoneyHarness(seed, PEERS, false, FORGIVEN_PERCENT, SHIPPED);
    }

    /** The id of the transaction with a number, such as {@code 02@3} for {@code 02}. */
    static String id(String number) {
        return SHIPPED.stream()
                .map(spec -> spec.model().id())
                .filter(id -> id.startsWith(number))
                .findFirst()
                .orElseThrow();
    }

    /** While it sleeps, nothing becomes firm. */
    MoneyPeer steward() {
        return peers.get(peers.size() - 1);
    }

    /** What the provider has at risk with the consumer as a member. */
    long riskMicros() {
        return provider().money.node().serving().memberRiskMicros(peer(CONSUMER));
    }

    NodeIdentity identity(long number) {
        byte[] secret = ("secret " + number).getBytes(StandardCharsets.UTF_8);
        return new NodeIdentity(keys.signer(number), hasher, keys.verifier(), ByteString.of(secret));
    }

    MoneyPeer consumer() {
        return peers.get(CONSUMER);
    }

    MoneyPeer provider() {
        return peers.get(PROVIDER);
    }

    PeerId peer(int index) {
        return peers.get(index).id();
    }

    OptionalInt address(PeerId peer) {
        Integer address = addresses.get(peer);
        return address == null ? OptionalInt.empty() : OptionalInt.of(address);
    }

    long nowMillis() {
        return network.nowNanos() / NANOS_PER_MILLI;
    }

    void send(Packet packet, Runnable delivery) {
        messages++;
        bytes += packet.payload().length;
        network.send(packet, delivery);
    }

    void gossip(Packet packet, Runnable delivery) {
        network.send(packet, delivery);
    }

    /** The machine of a session starts when its provider wants it. */
    void stepped(MoneyPeer peer, SessionKey session, Outcome outcome) {
        if (transcript != null) {
            transcript.stepped(session, outcome);
        }
        if (session.transaction().equals("01@2")
                && session.role().equals("Provider")
                && outcome.next().state().name().equals("STARTING")) {
            network.after(
                    machineMillis * NANOS_PER_MILLI,
                    () -> trigger(
                            peer.index,
                            session,
                            "ready",
                            peer.compute.machine.peerId(),
                            ByteString.of(new byte[] {1}),
                            new Text("10.0.0.1:51820")));
        }
    }

    /** Lets the consumer lock some credits for some hours, with the peers from FIRST_OTHER on as meters or without meters. */
    Hash lock(long micros, long hours, boolean isMetered) {
        return lock(CONSUMER, PROVIDER, micros, hours, isMetered);
    }

    Hash lock(int consumer, int provider, long micros, long hours, boolean isMetered) {
        ByteString salt = salt(consumer);
        Hash session = SessionId.of(peer(consumer), salt, hasher);
        List<PeerId> meters = isMetered
                ? IntStream.range(FIRST_OTHER, FIRST_OTHER + 5)
                        .mapToObj(this::peer)
                        .toList()
                : List.of();
        trigger(
                consumer,
                new SessionKey("00@2", session, "Consumer"),
                "lock",
                salt,
                peer(provider),
                new Value.Int(micros),
                new Value.Int(RATE),
                new Value.Timestamp(nowMillis() + hours * HOUR * 1_000),
                ValueList.of(meters));
        return session;
    }

    /** A salt not used before. */
    ByteString salt(int peer) {
        return ByteString.of(new byte[] {(byte) ++salts, (byte) peer});
    }

    void trigger(int peer, SessionKey session, String trigger, Value... arguments) {
        peers.get(peer).take(new SessionCommand.Trigger(session, trigger, List.of(arguments)).toInput());
        check();
    }

    void runSeconds(long seconds) {
        runMillis(1_000 * seconds);
    }

    void runMillis(long millis) {
        long until = network.nowNanos() + millis * NANOS_PER_MILLI;
        while (network.step(until)) {
            check();
        }
        network.advanceTo(until);
    }

    /** Lets time pass until a condition holds, at most some time. */
    void runUntil(long seconds, BooleanSupplier condition) {
        long until = network.nowNanos() + seconds * 1_000 * NANOS_PER_MILLI;
        while (!condition.getAsBoolean()) {
            if (!network.step(until)) {
                throw new AssertionError("the condition did not come about in " + seconds + " s");
            }
            check();
        }
    }

    /** Evaluates the invariants of every session of which a machine took an input. */
    private void check() {
        Map<Hash, List<String>> sessions = new LinkedHashMap<>();
        for (MoneyPeer peer : peers) {
            for (SessionKey key : peer.changed) {
                List<String> changed = sessions.computeIfAbsent(key.session(), session -> new ArrayList<>());
                if (!changed.contains(key.transaction())) {
                    changed.add(key.transaction());
                }
            }
            peer.changed.clear();
        }
        sessions.forEach((session, changed) -> {
            for (TransactionSpec transaction : transactions) {
                if (changed.contains(transaction.model().id())) {
                    check(transaction, instances(transaction.model().id(), session));
                }
            }
        });
    }

    private Map<String, List<Instance>> instances(String transaction, Hash session) {
        Map<String, List<Instance>> instances = new LinkedHashMap<>();
        for (MoneyPeer peer : peers) {
            peer.last.forEach((key, configuration) -> {
                if (peer.honest
                        && key.transaction().equals(transaction)
                        && key.session().equals(session)) {
                    instances
                            .computeIfAbsent(key.role(), role -> new ArrayList<>())
                            .add(new Instance(peer.id(), configuration));
                }
            });
        }
        return instances;
    }

    private void check(TransactionSpec transaction, Map<String, List<Instance>> instances) {
        for (PropertySpec property : transaction.properties()) {
            if (property.deadlineMillis() == 0
                    && !(property.evaluate(instances, hasher, keys.verifier()) instanceof PropertySpec.Verdict.Holds)) {
                violations.add(property.model().name());
            }
        }
    }

    String state(int peer, String transaction, Hash session, String role) {
        return peers.get(peer).state(new SessionKey(id(transaction), session, role));
    }

    /** Of the consumer's and the provider's machine. */
    String states(String transaction, Hash session) {
        return state(CONSUMER, transaction, session, "Consumer") + " "
                + state(PROVIDER, transaction, session, "Provider");
    }

    Value variable(int peer, String transaction, Hash session, String role, String name) {
        Configuration configuration = peers.get(peer).last.get(new SessionKey(id(transaction), session, role));
        for (int i = 0; i < configuration.actor().variables().size(); i++) {
            if (configuration.actor().variables().get(i).name().equals(name)) {
                return configuration.variable(i);
            }
        }
        throw new AssertionError("no variable " + name);
    }

    /** Blocks of a type on a peer's chain, in order. */
    List<Struct> blocks(int peer, String type) {
        Chain chain = peers.get(peer).host.chain();
        List<Struct> blocks = new ArrayList<>();
        for (long height = 0; height <= chain.height(); height++) {
            Block block = chain.blockAt(height);
            if (block != null && block.type().equals(type)) {
                blocks.add(block.body());
            }
        }
        return blocks;
    }

    /** What a lock has paid by one peer's ledger. */
    long paid(int peer, Hash lock) {
        return peers.get(peer).money.counted().paidMicros(lock);
    }

    /** What an account can spend by one peer's ledger. */
    long free(int peer, int account) {
        return peers.get(peer).money.counted().freeMicros(peer(account));
    }

    /** No invariant was violated and no step of any machine undone. */
    void assertSound() {
        assertEquals(List.of(), violations);
        peers.forEach(peer -> assertEquals(List.of(), peer.faults, "peer " + peer.index));
    }
}
