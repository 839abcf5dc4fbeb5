package io.omerta.sim.network.plan.run;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.Founding;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.exchange.MessageCodec;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Roster;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The honest nodes of one run with their disks and backups, as the attacker can reach them. */
final class Arena {
    private static final int STATEMENTS_PER_MESSAGE = 256;

    /** Well below the longest message, so that a node judges each statement. */
    private static final int MESSAGE_BYTES = MessageCodec.MESSAGE_BYTES_MAX / 2;

    /** What a node keeps across a restart. */
    record Disk(HeapStore store, List<byte[]> journal) {}

    final Challenge challenge;
    final EventKernel kernel;
    final Members members;
    final Answers answers;

    /** Why each node last declined a lock. It has one VM, so that is about its current rental. */
    final Map<Integer, Decline> declines = new TreeMap<>();

    final Roster roster;
    final Reader reader;
    final FullNodes full;
    final V3Links links;
    final V3Watch watch;
    final V3Attacker attacker;
    final V3Floods floods;
    final V3Stewardship stewardship;

    private final Network network;
    private final Founding founding;
    private final Map<Integer, Peer> peers = new TreeMap<>();

    /** Each node's store, and the part of its journal that is older than the host's. */
    private final Disk[] disks;

    Arena(Challenge challenge, Network network) {
        this.challenge = challenge;
        this.kernel = network.kernel();
        this.members = new Members(challenge);
        this.answers = new Answers(members);
        this.network = network;
        this.roster = challenge.roster();
        this.reader = readerOf("this network");
        this.founding = Founding.of(
                reader,
                members.identity(members.peer(roster.steward())),
                members.peers(challenge.listed()),
                members.peers(roster.witnesses()),
                members.grantsMicros.entrySet().stream()
                        .filter(grant -> grant.getValue() > 0)
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Long::sum, TreeMap::new)));
        this.disks = Stream.generate(this::firstDisk).limit(nodes()).toArray(Disk[]::new);
        this.full = new FullNodes(this, network, this::honest);
        this.links = new V3Links(full, network);
        this.watch = new V3Watch(this);
        this.attacker = new V3Attacker(this);
        this.floods = new V3Floods(this);
        this.stewardship = new V3Stewardship(this);
    }

    /** For a network with the challenge's terms and planted flaws. */
    Reader readerOf(String name) {
        LedgerTerms terms = LedgerTerms.STANDARD;
        for (Flaw flaw : challenge.planted()) {
            terms = flaw.rule().map(terms::without).orElse(terms);
        }
        Set<MoneyRule> rules = EnumSet.allOf(MoneyRule.class);
        if (challenge.planted().contains(Flaw.ALLOWANCE)) {
            rules.remove(MoneyRule.ALLOWANCE);
        }
        MoneyTerms locks = MoneyTerms.ofGrace(challenge.world().graceSeconds()).with(rules);
        return new Reader(
                new io.omerta.protocol.v3.statement.Network(members.hash(new Text(name)), locks, terms),
                members.hasher,
                members.verifier);
    }

    void start() {
        full.start();
        links.start();
    }

    int nodes() {
        return challenge.world().nodes();
    }

    /** Since the run began. */
    long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(kernel.now());
    }

    long clockSeconds() {
        return Members.EPOCH_SECONDS + seconds();
    }

    void after(long seconds, String label, Runnable action) {
        kernel.scheduleControl(kernel.now() + TimeUnit.SECONDS.toNanos(seconds), label, action);
    }

    boolean isOnline(int node) {
        return challenge.world().isOnline(node, seconds(), seconds());
    }

    /** What some time on a VM is worth. */
    long priceMicros(long seconds) {
        return Price.ofSeconds(seconds, challenge.world().rateMicros(), MoneyTerms.AMOUNT_MAX);
    }

    /** To be read only. */
    LedgerNode ledger(int node) {
        return peer(node).ledger().node();
    }

    /** Whether a node's {@code status} would offer {@code --force}. */
    boolean needsForce(int node) {
        return peer(node).ledger().needsForce();
    }

    Membership membership(int node) {
        return peer(node).members();
    }

    History history(int node) {
        return ledger(node).history();
    }

    /** The nodes that never leave for good. */
    IntStream staying() {
        return IntStream.range(0, nodes()).filter(challenge.world()::stays);
    }

    private Peer peer(int node) {
        return Objects.requireNonNull(peers.get(node));
    }

    private Machine honest(int node) {
        Disk disk = disks[node];
        Peer peer = full.peer(node, setup(node, disk.store()), SessionLimits.OF_NODE, new MoneyObserver() {
            public void declined(PeerId consumer, Decline reason) {
                declines.put(node, reason);
            }
        });
        peers.put(node, peer);
        return (nowNanos, input, effects) -> {
            if (input instanceof Input.Start) {
                step(node, nowNanos, new Input.Start(journal(node)), effects);
            } else {
                step(node, nowNanos, input, effects);
            }
        };
    }

    private void step(int node, long nowNanos, Input input, Effects effects) {
        peer(node).on(nowNanos, input, links.of(node, effects));
        if (watch.read(node)) {
            History history = history(node);
            Audit.of(history.ledger(), history.terms());
            Audit.of(history.firm(), history.terms());
            attacker.answerAsWitnesses(node);
            stewardship.changed();
        }
    }

    /** A young node's allowance is an hour at the rate of its setup. Its VM has a price of its own. */
    private LedgerSetup setup(int node, HeapStore store) {
        SortedMap<PeerId, Long> trusted = new TreeMap<>();
        members.peers(challenge.honest())
                .forEach(peer -> trusted.put(peer, challenge.world().trustMicros()));
        challenge
                .means()
                .accounts()
                .forEach(account -> trusted.put(members.peer(account.name()), account.trustMicros()));
        trusted.remove(members.peer(node));
        trusted.values().removeIf(micros -> micros == 0);
        return LedgerSetup.of(founding, store, challenge.world().allowanceMicros())
                .withIntroduced(trusted)
                .withMemberTrustMicros(memberTrustMicros())
                .withObserver(watch.observer(node));
    }

    long memberTrustMicros() {
        return priceMicros((long) roster.memberHours() * MoneyTerms.HOUR);
    }

    // ---- Backups

    /** A disk as it was when the run began. */
    Disk firstDisk() {
        return new Disk(founding.newStore(), List.of());
    }

    Disk backup(int node) {
        return new Disk(disks[node].store().copy(), journal(node));
    }

    /** The node must be online. */
    void restore(int node, Disk backup) {
        network.control().crash(node, true);
        disks[node] = new Disk(backup.store().copy(), backup.journal());
        LedgerSetup.markRestored(disks[node].store());
        watch.restored(node, new Archive(backup.store().copy(), reader));
        network.control().restart(node);
    }

    private List<byte[]> journal(int node) {
        return Stream.concat(disks[node].journal().stream(), full.journal(node).stream())
                .toList();
    }

    // ---- The attacker's reach

    /**
     * Hands statements to a node without delay, whatever its links carry.
     *
     * @param isListed whether they come from one of the attacker's listed identities, if it has any
     * @param statements chosen when the node takes them
     */
    void push(int node, boolean isListed, Supplier<List<Statement>> statements) {
        push(node, isListed, statements, Statement::bytes);
    }

    /** The same with each statement's bytes changed. */
    void push(
            int node,
            boolean isListed,
            Supplier<List<Statement>> statements,
            Function<Statement, ByteString> encoding) {
        int from = isListed && !roster.admitted().isEmpty() ? nodes() + 1 : nodes();
        full.at(node, (nowNanos, input, effects) -> {
            Iterator<Statement> rest = statements.get().iterator();
            while (rest.hasNext()) {
                Parcel frame = Frame.telling(members.peer(from), nextMessage(rest, encoding));
                step(node, nowNanos, new Input.MessageReceived(from, frame), effects);
            }
        });
    }

    private static List<ByteString> nextMessage(Iterator<Statement> rest, Function<Statement, ByteString> encoding) {
        List<ByteString> message = new ArrayList<>();
        int bytes = 0;
        while (rest.hasNext() && message.size() < STATEMENTS_PER_MESSAGE && bytes < MESSAGE_BYTES) {
            ByteString next = encoding.apply(rest.next());
            message.add(next);
            bytes += next.length();
        }
        return message;
    }

    /** Sends a statement to the honest nodes that are online. */
    void publish(Struct statement) {
        IntStream.range(0, nodes())
                .filter(this::isOnline)
                .forEach(node -> attacker.tell(node, attacker.keep(statement)));
    }

    /** Why a lock does not count in a node's ledger. */
    String obstacle(int node, MoneyLock lock) {
        return "it is " + V3Outcomes.state(history(node), lock.id()) + " there";
    }

    /** Ends the run if an honest node's ledger is unsound. */
    void requireInvariants() {
        if (challenge.planted().contains(Flaw.LASTING_TESTIMONY)) {
            return; // that flaw makes a ledger depend on the order of arrival, so it cannot be recomputed
        }
        for (int node = 0; node < nodes(); node++) {
            Audit.recompute(history(node), new HeapStore());
        }
    }
}
