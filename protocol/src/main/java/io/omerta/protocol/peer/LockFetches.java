package io.omerta.protocol.peer;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.node.RestoredAccount;
import io.omerta.protocol.money.statement.SignedLock;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the own account's locks from older programs by transaction 03, if their answer to {@link Recall} may lack the last one.
 *
 * <p>The transaction's requester accepts only locks that follow its ledger, and a restored ledger may be empty. So it only sends the
 * requests, one session for each page, and the pages are read here.
 */
final class LockFetches {
    private static final HashDomain SALT = HashDomain.of("omerta.peer.lock-fetch");

    /** LINE_MAX of transaction 03: a shorter page is the last. */
    private static final int PAGE = 16;

    /** QUERY_TIMEOUT of transaction 03. */
    private static final long TIMEOUT_MILLIS = 30_000;

    private record Request(Hash session, Hash after, long sentMillis) {}

    private final NodeIdentity identity;
    private final StatementReader reader;
    private final Map<PeerId, Request> requests = new TreeMap<>();

    /** Each request is journalled, and a peer could repeat a page for ever. */
    private final HourlyAllowance pages = new HourlyAllowance(1_024);

    LockFetches(NodeIdentity identity) {
        this.identity = identity;
        this.reader = new StatementReader(identity.hasher(), identity.verifier());
    }

    boolean isEmpty() {
        return requests.isEmpty();
    }

    void clear() {
        requests.clear();
    }

    /** Begins to read from a peer, or goes on after a request that has timed out. */
    void begin(PeerId peer, RestoredAccount account, PeerTurn turn) {
        Request last = requests.get(peer);
        if (last == null) {
            request(
                    peer,
                    account.lastLock().map(MoneyLock::id).orElseGet(() -> reader.beginning(identity.peerId())),
                    turn);
        } else if (turn.nowMillis() - last.sentMillis() >= TIMEOUT_MILLIS) {
            request(peer, last.after(), turn);
        }
    }

    private void request(PeerId peer, Hash after, PeerTurn turn) {
        ByteString salt = ByteString.of(identity.hasher()
                .hash(SALT, ValueList.of(identity.secret(), peer, after, new Value.Int(turn.nowMillis())))
                .toByteArray());
        Hash session = SessionId.of(identity.peerId(), salt, identity.hasher());
        requests.put(peer, new Request(session, after, turn.nowMillis()));
        turn.command(new SessionCommand.Trigger(
                new SessionKey(ShippedTransactions.WORDS.id(), session, "Requester"),
                "fetch",
                List.of(salt, peer, identity.peerId(), after)));
    }

    /** Returns whether the frame is the page that a peer was asked for. */
    boolean receive(PeerId from, Parcel frame, RestoredAccount account, PeerTurn turn) {
        Request request = requests.get(from);
        Envelope envelope = request == null ? null : Frame.envelope(frame.bytes());
        if (request == null || envelope == null || !envelope.session().equals(request.session())) {
            return false;
        }
        if (new CanonicalDecoder().decode(envelope.body()) instanceof Decoded.Accepted decoded
                && decoded.value() instanceof Struct line
                && line.get("locks") instanceof ValueList locks
                && locks.size() <= PAGE) {
            read(from, locks, account, turn);
        }
        return true;
    }

    private void read(PeerId from, ValueList page, RestoredAccount account, PeerTurn turn) {
        Hash last = null;
        for (Value element : page.elements()) {
            byte[] bytes = CanonicalEncoder.encodeToBytes(element).toByteArray();
            MoneyLock lock = reader.parse(bytes)
                    .filter(StatementReader::isLock)
                    .flatMap(reader::signedLock)
                    .map(SignedLock::lock)
                    .orElse(null);
            if (lock == null || !lock.account().equals(identity.peerId())) {
                return;
            }
            account.recall(bytes);
            last = lock.id();
        }
        if (last == null || page.size() < PAGE) {
            requests.remove(from);
            account.answered(from);
        } else if (pages.take(turn.nowMillis())) {
            request(from, last, turn);
        }
    }
}
