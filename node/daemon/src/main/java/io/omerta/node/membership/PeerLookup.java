package io.omerta.node.membership;

import io.omerta.node.config.PeerName;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Finds the peer that the owner means by an id, long or short, or by a name. */
public final class PeerLookup {
    private static final long NAME_PATIENCE_NANOS = 4_000_000_000L;
    private static final long POLL_NANOS = 100_000_000;

    private final LocalMember node;

    public PeerLookup(LocalMember node) {
        this.node = node;
    }

    /** All of whom the node has heard, perhaps with repetitions. */
    Stream<PeerId> known() {
        return Stream.of(
                        node.members(),
                        node.ledger().read(own -> own.belief().known()),
                        node.ledger().read(PeerLookup::namedByOffices),
                        node.look(Peer::members).listed(),
                        node.look(Peer::members).expelled())
                .flatMap(List::stream);
    }

    /** Those that {@code status} may name in a command although they are not listed. */
    private static List<PeerId> namedByOffices(PeerLedger ledger) {
        History history = ledger.node().history();
        Stream<PeerId> cancelled = history.roll().cancelled().stream()
                .flatMap(act ->
                        act instanceof Fact.Admission admission ? Stream.of(admission.member()) : Stream.empty());
        return Stream.concat(
                        history.offices().roster() == null ? Stream.empty() : history.members().witnesses().stream(),
                        cancelled)
                .toList();
    }

    /** Also those that it knows only from the ledger. */
    Stream<PeerId> everybody() {
        return Stream.concat(known(), node.ledger().read(own -> own.accounts().toList()).stream());
    }

    public boolean isSelf(String text) {
        return has(node.peerId(), node.names().idOf(text).orElse(text).toLowerCase(Locale.ROOT));
    }

    /** @throws NodeRefusedException if that is nobody, this node, or a name that several identities claim */
    public PeerId find(String text) {
        return find(text, known());
    }

    /** The same among {@link #everybody}. */
    public PeerId findAnybody(String text) {
        return find(text, everybody());
    }

    private PeerId find(String text, Stream<PeerId> peers) {
        String id = node.names().idOf(text).orElse(text).toLowerCase(Locale.ROOT);
        if (has(node.peerId(), id)) {
            throw new NodeRefusedException(text + " is this node itself; name another member");
        }
        return peers.filter(peer -> has(peer, id))
                .findFirst()
                .orElseThrow(() -> new NodeRefusedException(
                        "no peer \"" + text + "\" is known; \"omerta node peers\" lists the neighbours of this node"));
    }

    /** Like {@link #findAnybody}, but waits briefly for a peer that has just connected and not told its name yet. */
    public PeerId findNewcomer(String text) {
        long began = System.nanoTime();
        while (PeerName.canBeSuggested(text)
                && node.names().idOf(text).isEmpty()
                && node.connected().stream()
                        .anyMatch(peer -> node.names().of(peer).isEmpty())
                && System.nanoTime() - began < NAME_PATIENCE_NANOS) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        return findAnybody(text);
    }

    private static boolean has(PeerId peer, String id) {
        return peer.toHex().equals(id) || ShortPeerId.of(peer).hex().equals(id);
    }

    /** Carries out {@code PEER=NAME}, and returns the peer's short id and name. A claimant need not be known otherwise. */
    public String rename(String text) {
        int equals = text.indexOf('=');
        if (equals < 0) {
            throw new NodeRefusedException("a name is given by PEER=NAME, and taken away by PEER=");
        }
        String peer = text.substring(0, equals);
        String name = text.substring(equals + 1);
        String id = node.names().contenders(name).contains(peer)
                ? peer
                : ShortPeerId.of(find(peer)).hex();
        node.names().put(id, name);
        return (id + " " + name).strip();
    }
}
