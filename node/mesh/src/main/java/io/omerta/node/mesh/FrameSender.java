package io.omerta.node.mesh;

import io.omerta.node.transfer.Inbox;
import io.omerta.node.transfer.Outbox;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** Writes frames for one peer, seals them in its current session and sends them. Without a session nothing is sent. */
final class FrameSender {
    private final MeshContext context;
    private final SessionPair sessions;

    FrameSender(MeshContext context, SessionPair sessions) {
        this.context = context;
        this.sessions = sessions;
    }

    /** @param datagram over the context's room for one */
    private void transmit(Session session, ByteBuffer datagram, InetSocketAddress to) {
        context.send(to, context.datagram, session.seal(context.datagram, datagram.position()));
    }

    void ping(InetSocketAddress to, long token) {
        Session session = sessions.current();
        if (session != null) {
            ByteBuffer datagram = Session.begin(context.datagram, Datagram.BYTES_SAFE);
            transmit(session, datagram.put(Frame.PING).putLong(token), to);
        }
    }

    /** Shows the peer that this side knows the quick cipher, by an empty datagram; who does not know it drops that. */
    void offerQuickCipher(InetSocketAddress to) {
        Session session = sessions.current();
        if (session != null && session.offersQuickly()) {
            ByteBuffer datagram = Session.begin(context.datagram, Datagram.BYTES_SAFE);
            datagram.put(Frame.PADDING);
            context.send(to, context.datagram, session.sealQuickly(context.datagram, datagram.position()));
        }
    }

    void pong(InetSocketAddress to, long token) {
        Session session = sessions.current();
        if (session != null) {
            ByteBuffer datagram = Session.begin(context.datagram, Datagram.BYTES_SAFE);
            datagram.put(Frame.PONG).putLong(token).put(Addresses.encode(context.real(to)));
            transmit(session, datagram, to);
        }
    }

    /** Sends what may be sent now of messages, and receipts that are due. */
    void flush(InetSocketAddress to, Outbox outbox, Inbox inbox, long now) {
        for (Session session = sessions.current(); session != null; session = sessions.current()) {
            ByteBuffer datagram = Session.begin(context.datagram, Datagram.BYTES_SAFE);
            int empty = datagram.position();
            if (inbox.acknowledgeAt() <= now) {
                datagram.put(Frame.RECEIPTS);
                inbox.acknowledge(datagram, now);
            }
            while (outbox.write(datagram, Frame.PIECE, now)) {
                // as many as fit
            }
            if (datagram.position() == empty) {
                return;
            }
            transmit(session, datagram, to);
        }
    }

    /** Tells a peer that another node has its identity, too. */
    void twin(Session session, InetSocketAddress to, long beganMillis, InetSocketAddress twin) {
        ByteBuffer datagram = Session.begin(context.datagram, Datagram.BYTES_SAFE);
        datagram.put(Frame.TWIN).putLong(beganMillis).put(Addresses.encode(context.real(twin)));
        transmit(session, datagram, to);
    }

    void goodbye(InetSocketAddress to) {
        Session session = sessions.current();
        if (session != null) {
            transmit(
                    session,
                    Session.begin(context.datagram, Datagram.BYTES_SAFE).put(Frame.GOODBYE),
                    to);
        }
    }
}
