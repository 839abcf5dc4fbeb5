package io.omerta.node.service;

import io.omerta.node.identity.NetworkKey;
import io.omerta.node.mesh.AccessRule;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.rent.api.RentalServices;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.members.KeyAccess;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.members.SharedKey;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.rental.Parting;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Applies {@link KeyAccess} on a live node: keeps the key files, the mesh and the rentals in step with the member list. Thread-safe. */
final class NetworkAccess implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final int NOTICES_MAX = 4;
    private static final int CONTRADICTING_MAX = 16;
    private static final Duration CLOSING_PATIENCE = Duration.ofSeconds(15);
    private static final Duration DELIVERY = Duration.ofSeconds(2);
    private static final long POLL_NANOS = 50_000_000;

    private record Notice(PeerId from, ByteString list) {}

    private final RunningNode node;
    private final UdpMesh mesh;

    private final RentalServices rentals;
    private final EventLog log;
    private final NodeIdentity identity;
    private final NetworkKeys files;
    private final BlockingQueue<Notice> notices = new ArrayBlockingQueue<>(NOTICES_MAX);
    private final KeyExchange exchange;
    private final Recurring steps;

    /** The newest list that came as a notice, which the peer may not have taken yet. */
    private Membership noticed;

    /** The latest peers that were turned away with a list that contradicts this node's. */
    private volatile List<PeerId> contradicting = List.of();

    private volatile KeyAccess access;
    private volatile String failure = "";
    private volatile boolean closed;

    NetworkAccess(RunningNode node, UdpMesh mesh, RentalServices rentals, EventLog log) {
        this.node = node;
        this.mesh = mesh;

        this.rentals = rentals;
        this.log = log;
        this.identity = NodeFolder.inProtocol(node.identity().signer());
        this.files = node.folder().networkKeys();
        this.noticed = appointed();
        this.access = read(newest(), List.of());
        apply(access);
        this.exchange = new KeyExchange(mesh, this::get);
        this.steps = new Recurring("network keys", PERIOD, PERIOD, this::step);
    }

    KeyAccess get() {
        return access;
    }

    /** Peers that are no neighbours, and whose lists contradict this node's. */
    List<PeerId> contradicting() {
        return contradicting;
    }

    /** Changes the key files or the steward, and applies the result as a whole. */
    synchronized void change(Runnable edit) {
        try {
            edit.run();
        } finally {
            noticed = appointed();
            contradicting = List.of();
            update(List.of());
        }
    }

    /** Applies a list that this node has just signed. */
    synchronized void refresh() {
        update(List.of());
    }

    private Membership appointed() {
        return Membership.under(new StewardFile(node.folder()).read().orElse(null));
    }

    private Membership newest() {
        Membership own = node.look(Peer::members);
        return own.appointment().equals(noticed.appointment()) && own.number() >= noticed.number() ? own : noticed;
    }

    private synchronized void step() {
        try {
            takeNotices();
            contradicting = contradicting.stream()
                    .filter(peer -> !node.isConnected(peer))
                    .toList();
            KeyAccess now = access;
            List<SharedKey> arrived = exchange.poll(
                    now,
                    now.hasChanged() && now.list().isListed(node.peerId())
                            ? node.connected().stream()
                                    .filter(now.list()::isListed)
                                    .toList()
                            : List.of());
            if (!newest().equals(now.list()) || (now.wantsKeys() && !arrived.isEmpty()) || !failure.isEmpty()) {
                update(arrived);
            }
            failure = "";
        } catch (RuntimeException e) {
            String why = String.valueOf(e.getMessage());
            if (!closed && !why.equals(failure)) {
                log.warn("cannot apply the member list now; trying again", "why", why);
            }
            failure = why;
        }
    }

    private void takeNotices() {
        List<Notice> waiting = new ArrayList<>();
        notices.drainTo(waiting);
        for (Notice each : waiting) {
            byte[] notice = each.list().toByteArray();
            if (!contradicting.contains(each.from()) && newest().isContradictedBy(notice, identity)) {
                log.warn(
                        "a peer has a validly signed member list that contradicts this node's",
                        "peer",
                        node.names().text(each.from()));
                contradicting = Stream.concat(Stream.of(each.from()), contradicting.stream())
                        .limit(CONTRADICTING_MAX)
                        .toList();
            }
            Optional<Membership> next = newest().afterNotice(notice, identity);
            if (next.isPresent() && !(next.get().hasConflict() && noticed.hasConflict())) {
                new NodeMembers(node).command(new MemberCommand.Notice(each.list()));
                noticed = next.get();
            }
        }
    }

    private KeyAccess read(Membership list, List<SharedKey> arrived) {
        return new KeyAccess(
                identity,
                list,
                files.all().stream().map(NetworkAccess::shared).toList(),
                Stream.concat(files.revoked().stream().map(NetworkAccess::shared), arrived.stream())
                        .toList());
    }

    private void update(List<SharedKey> arrived) {
        KeyAccess before = access;
        KeyAccess next = read(
                newest(),
                Stream.concat(before.named().stream(), arrived.stream()).toList());
        if (!next.list().keyIds().equals(before.list().keyIds())) {
            // A key whose list a crash has lost would isolate this node.
            var unused = node.peer().lookWhenSynced(Peer::members).join();
            endRentals(peer -> next.cutsOff(peer, before));
        }
        if (next.isOut() && !before.isOut()) {
            log.warn(outText(next));
        } else if (!next.key().equals(before.key())) {
            log.info("network key changed", "network", next.key().id());
        }
        apply(next);
    }

    /** Without its closing, a lock would tie up the consumer's money for the grace period. */
    private void endRentals(Predicate<PeerId> isCutOff) {
        rentals.releaseAll(isCutOff);
        SessionBook book = node.peer().book();

        Set<SessionKey> stopped = new HashSet<>();
        Supplier<Stream<SessionKey>> closings = () -> book.machines().entrySet().stream()
                .flatMap(each ->
                        Parting.awaited(each.getKey(), each.getValue(), isCutOff.and(node::isConnected)).stream());
        waitWhile(CLOSING_PATIENCE, () -> {
            // In each round, since a lock that was being made begins its session meanwhile.
            book.machines().forEach((key, machine) -> {
                List<SessionCommand> commands = Parting.commands(key, machine, isCutOff);
                if (!commands.isEmpty()
                        && !stopped.contains(key)
                        && commands.stream().allMatch(node.peer()::command)) {
                    stopped.add(key);
                }
            });
            return closings.get()
                    .anyMatch(key -> book.machine(key).filter(Parting::isClosed).isEmpty());
        });
        // A closing leaves this node only when it is on the disk, and is lost with the link until it has arrived.
        var unused = node.peer().lookWhenSynced(Peer::members).join();
        waitWhile(DELIVERY, () -> closings.get().anyMatch(Parting::isProviders));
    }

    private void waitWhile(Duration patience, BooleanSupplier condition) {
        long began = System.nanoTime();
        while (condition.getAsBoolean() && !closed && System.nanoTime() - began < patience.toNanos()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** The mesh comes first, so that a full disk keeps nobody in. */
    private void apply(KeyAccess next) {
        var unused = mesh.use(next.usable().stream().map(NetworkAccess::network).toList(), rule(next))
                .join();
        try {
            files.keep(next.named().stream()
                    .filter(key -> !key.equals(next.key()))
                    .map(NetworkAccess::network)
                    .toList());
            files.replace(network(next.key()));
        } finally {
            access = next;
        }
    }

    private AccessRule rule(KeyAccess decided) {
        return new AccessRule() {
            @Override
            public boolean admits(PeerId peer, String keyId) {
                return decided.admits(peer, keyId);
            }

            @Override
            public byte[] notice() {
                return decided.list().notice();
            }

            @Override
            public void noticed(PeerId from, byte[] notice) {
                // A dropped one comes again with the next handshake.
                var unused = notices.offer(new Notice(from, ByteString.of(notice)));
            }
        };
    }

    private static SharedKey shared(NetworkKey key) {
        return new SharedKey(ByteString.of(key.secret()));
    }

    private static NetworkKey network(SharedKey key) {
        return new NetworkKey(key.secret().toByteArray());
    }

    /** @throws NodeRefusedException if this node is out of the network */
    void requireIn() {
        out().ifPresent(why -> {
            throw new NodeRefusedException(why);
        });
    }

    /** Why this node is out of the network, if it is. */
    Optional<String> out() {
        return Optional.of(access).filter(KeyAccess::isOut).map(this::outText);
    }

    private String outText(KeyAccess state) {
        return (state.list().expelled().contains(node.peerId())
                        ? "this node was expelled"
                        : "this node's invite was revoked before it was admitted")
                + ", so it trades with nobody. It keeps its money. To return, ask the steward "
                + node.names().text(state.list().steward().orElseThrow())
                + " to admit it, or run \"omerta node rekey INVITE\" with a new invite";
    }

    /** Why money that is locked for a peer would not reach it. */
    Optional<String> obstacle(PeerId peer) {
        return out().or(() -> access.list().expelled().contains(peer) && !node.isConnected(peer)
                ? Optional.of(node.names().text(peer) + " was expelled from the network")
                : Optional.empty());
    }

    /** For {@code status}. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        KeyAccess now = access;
        NodeMembers members = new NodeMembers(node);
        if (!failure.isEmpty()) {
            warnings.add("the member list cannot be applied: " + failure);
        }
        List<PeerId> behind = exchange.behind();
        if (now.lacksPresentKey() && !now.isOut()) {
            warnings.add(
                    "the steward has changed the network key. This node gets it from the first listed member that has it, and cannot invite until then");
        } else if (!behind.isEmpty()) {
            warnings.add(
                    "members with another list still accept a former network key, so expelled members can trade through them: "
                            + members.names(behind)
                            + ". Each must run \"omerta node rekey INVITE\" with a new invite, and then \"omerta node rekey done\"");
        }
        List<PeerId> returned =
                now.list().expelled().stream().filter(node::isConnected).toList();
        if (!returned.isEmpty()) {
            warnings.add("expelled, but back with a new invite: " + members.names(returned)
                    + "; the steward can admit them, or expel them again");
        }
        return warnings;
    }

    @Override
    public void close() {
        closed = true;
        steps.close();
    }
}
