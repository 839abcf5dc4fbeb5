package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.exchange.Download;
import io.omerta.protocol.v3.exchange.Exchange;
import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.exchange.MessageCodec;
import io.omerta.protocol.v3.exchange.Transport;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** What a {@link LedgerNode} hears from its peers and asks of them. Calls that pass a time are inputs of the node. */
public final class Links {
    private final PeerId self;
    private final Reader reader;
    private final Exchange exchange;
    private final Intake intake;
    private final Visitors visitors;
    private final LongConsumer wake;

    private @Nullable MessageCodec codec;
    private boolean isFetching;

    Links(PeerId self, Reader reader, Exchange exchange, Intake intake, Visitors visitors, LongConsumer wake) {
        this.self = self;
        this.reader = reader;
        this.exchange = exchange;
        this.intake = intake;
        this.visitors = visitors;
        this.wake = wake;
    }

    public void linkUp(PeerId peer, long nowMillis) {
        visitors.forget(peer);
        exchange.linkUp(peer, nowMillis);
        wake.accept(nowMillis);
    }

    public void linkDown(PeerId peer, long nowMillis) {
        visitors.forget(peer);
        unlink(peer, nowMillis);
        wake.accept(nowMillis);
    }

    /**
     * Lets a peer that is no neighbour exchange statements, until it has been silent for a minute. Call it before each
     * {@link #reconcile} with such a peer, and before each of its messages. For a neighbour it does nothing.
     */
    public void visit(PeerId peer, long nowMillis) {
        if (!exchange.isLinked(peer)) {
            exchange.linkVisitor(peer);
        } else if (!visitors.has(peer)) {
            return;
        }
        visitors.note(peer, nowMillis);
        // Not left to the next wake: a message that cannot be read brings none.
        endVisits(nowMillis);
    }

    /** Takes statements that a session has fetched from a peer, as if that had pushed them. */
    public void receive(PeerId from, List<ByteString> statements, long nowMillis) {
        visit(from, nowMillis);
        if (intake.reads(from, nowMillis)) {
            for (ByteString bytes : statements) {
                reader.read(bytes, intake::refuse).ifPresent(statement -> intake.offer(statement, from, nowMillis));
            }
            intake.hasRead(
                    from, statements.stream().mapToInt(ByteString::length).sum(), nowMillis);
        }
        wake.accept(nowMillis);
    }

    /** Never throws, whatever the bytes are. */
    public void receive(PeerId from, byte[] message, long nowMillis) {
        if (codec == null) {
            codec = new MessageCodec(reader);
        }
        if (intake.reads(from, nowMillis)) {
            Optional<Message> read = codec.decode(message, intake::refuse);
            read.ifPresent(whole -> take(from, whole, nowMillis));
            intake.hasRead(from, Math.min(message.length, MessageCodec.MESSAGE_BYTES_MAX), nowMillis);
        }
    }

    /** Ignores a message whose link is down. */
    public void receive(PeerId from, Message message, long nowMillis) {
        if (intake.reads(from, nowMillis)) {
            take(from, message, nowMillis);
            intake.hasRead(from, message.body().bytes(), nowMillis);
        }
    }

    private void take(PeerId from, Message message, long nowMillis) {
        if (exchange.isLinked(from)) {
            isFetching = message.body() instanceof Message.Answer answer && answer.served() > 0;
            message.body().statements().forEach(statement -> intake.offer(statement, from, nowMillis));
            isFetching = false;
            exchange.receive(from, message, nowMillis);
            wake.accept(nowMillis);
        }
    }

    /** Takes statements that an earlier store of this node has held, each after all that it names. Their signatures are checked. */
    public void takeAgain(List<ByteString> statements, long nowMillis) {
        isFetching = true;
        for (ByteString bytes : statements) {
            reader.read(bytes, intake::refuse).ifPresent(statement -> intake.offer(statement, self, nowMillis));
        }
        isFetching = false;
        wake.accept(nowMillis);
    }

    /** Exchanges statements with a neighbour, and tells the {@link Transport} how that ended. With a payee, this makes forks rare. */
    public void reconcile(PeerId peer, long nowMillis) {
        exchange.meet(peer, nowMillis);
        wake.accept(nowMillis);
    }

    /** Whether the node is fetching what it lacks from any peer. */
    public boolean isReconciling() {
        return exchange.isFetching();
    }

    /** How far the node has come with that; empty if it has brought nothing. */
    public Optional<Download> download() {
        return exchange.download();
    }

    public boolean isReconcilingWith(PeerId peer) {
        return exchange.reconciling().contains(peer);
    }

    /** Whether a peer has sent all that it had since its link came up, and nothing is being fetched from it now. */
    public boolean isInStepWith(PeerId peer) {
        return exchange.isInStepWith(peer);
    }

    /** A message that pushes any bytes as statements to a peer. */
    public byte[] encodeNews(PeerId peer, List<ByteString> statements) {
        return exchange.encodeNews(peer, statements);
    }

    /** Whether the statement that is being taken was fetched, not pushed. */
    boolean isFetching() {
        return isFetching;
    }

    /** Nothing is pushed to a visitor, and a neighbour's pushes may wait for a batch. So one that needs a statement is told. */
    void tellParty(PeerId peer, Statement statement) {
        if (visitors.has(peer) || (exchange.batches() && exchange.isLinked(peer))) {
            exchange.tell(peer, statement);
        }
    }

    /** Exchanges statements with these, neighbours or not. It is no input. */
    void meet(List<PeerId> peers, long nowMillis) {
        for (PeerId peer : peers) {
            if (!peer.equals(self)) {
                visit(peer, nowMillis);
                exchange.meet(peer, nowMillis);
            }
        }
    }

    void endVisits(long nowMillis) {
        for (PeerId gone = visitors.nextGone(nowMillis); gone != null; gone = visitors.nextGone(nowMillis)) {
            unlink(gone, nowMillis);
        }
    }

    private void unlink(PeerId peer, long nowMillis) {
        exchange.linkDown(peer);
        intake.linkDown(peer, nowMillis);
    }
}
