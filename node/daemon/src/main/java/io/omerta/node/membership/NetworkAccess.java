package io.omerta.node.membership;

import io.omerta.node.folder.NetworkKeys;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.StewardFile;
import io.omerta.node.host.Recurring;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.mesh.AccessRule;
import io.omerta.node.ops.EventLog;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.rent.api.RentalServices;
import io.omerta.node.udp.UdpMesh;
import io.omerta.node.wallet.OfficeText;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.KeyAccess;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.members.SharedKey;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.rental.Parting;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies {@link KeyAccess} on a live node: keeps the key files, the mesh and the rentals in step with the members. Thread-safe. */
public final class NetworkAccess implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final int NOTICES_MAX = 4;
    private static final int REFUSING_MAX = 16;
    private static final Duration CLOSING_PATIENCE = Duration.ofSeconds(15);
    private static final Duration DELIVERY = Duration.ofSeconds(2);
    private static final long POLL_NANOS = 50_000_000;

    private record Notice(PeerId from, ByteString statements) {}

    private final LocalMember node;
    private final UdpMesh mesh;

    private final RentalServices rentals;
    private final EventLog log;
    private final NodeIdentity identity;
    private final NetworkKeys files;
    private final BlockingQueue<Notice> notices = new ArrayBlockingQueue<>(NOTICES_MAX);
    private final KeyExchange exchange;
    private final Recurring steps;

    private final AtomicBoolean haveMembersChanged = new AtomicBoolean();

    /** The latest peers that have sent a notice, with its hash code, so that a repeated one costs the peer nothing. */
    private final SequencedMap<PeerId, Integer> noticed = new LinkedHashMap<>();

    private volatile List<PeerId> refusing = List.of();
    private @Nullable Choice written;

    private volatile KeyAccess access;
    private volatile String failure = "";
    private volatile boolean closed;

    public NetworkAccess(LocalMember node, UdpMesh mesh, RentalServices rentals, EventLog log) {
        this.node = node;
        this.mesh = mesh;

        this.rentals = rentals;
        this.log = log;
        this.identity = NodeFolder.inProtocol(node.identity().signer());
        this.files = node.folder().networkKeys();
        node.ledger().listen(new V3Observer() {
            @Override
            public void membersChanged() {
                haveMembersChanged.set(true);
            }
        });
        this.written = new StewardFile(node.folder()).read().orElse(null);
        this.access = read(node.look(Peer::members), List.of());
        apply(access);
        this.exchange = new KeyExchange(mesh, this::get);
        this.steps = new Recurring("network keys", PERIOD, PERIOD, this::step);
    }

    public KeyAccess get() {
        return access;
    }

    /** The latest peers that have turned this node away. */
    List<PeerId> refusing() {
        return refusing;
    }

    /** Changes the key files or the steward, and applies the result as a whole. */
    synchronized void change(Runnable edit) {
        try {
            edit.run();
        } finally {
            noticed.clear();
            refusing = List.of();
            update(List.of());
        }
    }

    /** Applies what this node has just signed. */
    synchronized void refresh() {
        update(List.of());
    }

    private synchronized void step() {
        try {
            takeNotices();

            KeyAccess now = access;
            List<SharedKey> arrived = exchange.poll(
                    now,
                    now.hasChanged() && now.list().isListed(node.peerId())
                            ? node.connected().stream()
                                    .filter(now.list()::isListed)
                                    .toList()
                            : List.of());
            if (haveMembersChanged.getAndSet(false) || (now.wantsKeys() && !arrived.isEmpty()) || !failure.isEmpty()) {
                update(arrived);
            }
            failure = "";
        } catch (RuntimeException e) {
            String why = String.valueOf(e.getMessage());
            if (!closed && !why.equals(failure)) {
                log.warn("cannot apply the members and keys now; trying again", "why", why);
            }
            failure = why;
        }
    }

    private void takeNotices() {
        noticed.keySet().removeIf(node::isConnected);
        for (Notice notice = notices.poll(); notice != null; notice = notices.poll()) {
            Integer before = noticed.putLast(notice.from(), notice.statements().hashCode());
            if (noticed.size() > REFUSING_MAX) {
                noticed.pollFirstEntry();
            }
            if (before == null || before != notice.statements().hashCode()) {
                new NodeMembers(node).command(new MemberCommand.Notice(notice.from(), notice.statements()));
                haveMembersChanged.set(true);
            }
        }
        refusing = List.copyOf(noticed.keySet());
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
                node.look(Peer::members),
                Stream.concat(before.named().stream(), arrived.stream()).toList());
        if (!next.list().equals(before.list())) {
            // What a notice has brought in vain may count now.
            noticed.replaceAll((peer, hash) -> 0);
        }
        if (!next.list().keyIds().equals(before.list().keyIds())) {
            // A key whose change a crash has lost would isolate this node.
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
            Choice choice = next.list().choice();
            if (choice != null && !choice.equals(written)) {
                new StewardFile(node.folder()).write(choice);
                written = choice;
            }
        } finally {
            access = next;
        }
    }

    private AccessRule rule(KeyAccess decided) {
        ByteString offices =
                node.look(peer -> peer.ledger().node().memberships().notice());
        return new AccessRule() {
            @Override
            public boolean admits(PeerId peer, String keyId) {
                return decided.admits(peer, keyId);
            }

            @Override
            public byte[] notice() {
                return offices.toByteArray();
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
    public void requireIn() {
        out().ifPresent(why -> {
            throw new NodeRefusedException(why);
        });
    }

    /** Why this node is out of the network, if it is. */
    public Optional<String> out() {
        return Optional.of(access).filter(KeyAccess::isOut).map(this::outText);
    }

    private String outText(KeyAccess state) {
        return (state.list().expelled().contains(node.peerId())
                        ? "this node was expelled"
                        : "this node's invite was revoked before it was admitted")
                + ", so it trades with nobody. It keeps its money. To return, ask the steward "
                + node.names().text(state.list().steward().orElseThrow())
                + " to admit it, or run \"omerta node rekey -\" with a new invite";
    }

    /** Why money that is locked for a peer would not reach it. */
    public Optional<String> obstacle(PeerId peer) {
        return out().or(() -> access.list().expelled().contains(peer) && !node.isConnected(peer)
                ? Optional.of(node.names().text(peer) + " was expelled from the network")
                : Optional.empty());
    }

    /** For {@code status}. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        KeyAccess now = access;
        NodeMembers members = new NodeMembers(node);
        if (!failure.isEmpty()) {
            warnings.add("the members and keys cannot be applied: " + failure);
        }
        List<PeerId> behind = exchange.behind();
        if (now.lacksPresentKey() && !now.isOut()) {
            warnings.add(
                    "the steward has changed the network key. This node gets it from the first listed member that has it, and cannot invite until then");
        } else if (!behind.isEmpty()) {
            warnings.add(
                    "members that run release 0.5 or follow another steward still accept a former network key, so expelled members can trade through them: "
                            + members.names(behind)
                            + ". Each must upgrade, or run \"omerta node rekey -\" with a new invite");
        }
        warnOfRefusals(now).ifPresent(warnings::add);
        List<PeerId> returned =
                now.list().expelled().stream().filter(node::isConnected).toList();
        if (!returned.isEmpty()) {
            warnings.add("expelled, but back with a new invite: " + members.names(returned)
                    + "; the steward can admit them, or expel them again");
        }
        return warnings;
    }

    /** A member that a former steward has misled follows no term of its own that would show it. */
    private Optional<String> warnOfRefusals(KeyAccess now) {
        List<PeerId> listed = refusing.stream()
                .filter(now.list()::isListed)
                .filter(peer -> !node.isConnected(peer))
                .toList();
        if (listed.isEmpty() || !now.list().isListed(node.peerId())) {
            return Optional.empty();
        }
        OfficeText offices = new V3Status(node).waits();
        return Optional.of(listed.stream()
                        .filter(peer -> offices.otherSteward(peer).isEmpty())
                        .toList())
                .filter(peers -> !peers.isEmpty())
                .map(offices::refusal);
    }

    @Override
    public void close() {
        closed = true;
        steps.close();
    }
}
