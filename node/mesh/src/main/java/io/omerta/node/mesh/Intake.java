package io.omerta.node.mesh;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Reads of each datagram what stands outside its seal, and gives it to whom it is for. */
final class Intake {
    private final MeshContext context;
    private final Agenda agenda;
    private final Connections connections;
    private final Responder responder;
    private final Traversal traversal;
    private boolean decrypted;

    Intake(MeshContext context, Agenda agenda, Connections connections, Responder responder, Traversal traversal) {
        this.context = context;
        this.agenda = agenda;
        this.connections = connections;
        this.responder = responder;
        this.traversal = traversal;
    }

    /** Takes a datagram: the first {@code length} bytes of the array, which is written to. */
    Arrival take(InetSocketAddress from, byte[] datagram, int length) {
        long dropped = context.dropped();
        decrypted = false;
        dispatch(from, datagram, length);
        if (decrypted) {
            return Arrival.AUTHENTIC;
        }
        return context.dropped() == dropped ? Arrival.PLAUSIBLE : Arrival.DROPPED;
    }

    private void dispatch(InetSocketAddress from, byte[] datagram, int length) {
        if (length < Datagram.HEADER_BYTES + Datagram.INDEX_BYTES
                || ByteBuffer.wrap(datagram).getInt() != Datagram.MAGIC) {
            context.drop(Drop.MALFORMED);
            return;
        }
        byte type = datagram[Datagram.TYPE_AT];
        switch (type) {
            case Datagram.DATA, Datagram.QUICK_DATA -> data(from, datagram, length);
            case Datagram.HELLO, Datagram.STRANGER_HELLO -> {
                boolean unasked = !context.contacts.hasHost(from);
                if (responder.greeted(agenda.now(), from, type, Arrays.copyOf(datagram, length), connections.at(from))
                        && unasked) {
                    traversal.reachedUnasked(from, agenda.now());
                }
                wakeForStrangers();
            }
            case Datagram.ANSWER, Datagram.STRANGER_ANSWER -> answer(type, from, Arrays.copyOf(datagram, length));
            case Datagram.STRANGER_FINISH -> finish(from, Arrays.copyOf(datagram, length));
            case Datagram.COOKIE -> {
                ByteBuffer reply = ByteBuffer.wrap(datagram, Datagram.HEADER_BYTES, length - Datagram.HEADER_BYTES);
                if (context.owner(reply.getInt()) instanceof Dial dial) {
                    dial.demanded(from, reply);
                } else {
                    context.drop(Drop.UNKNOWN_SESSION);
                }
            }
            case Datagram.RELAYED -> relayed(from, datagram, length);
            case Datagram.CALL -> called(from, datagram, length);
            default -> context.drop(Drop.MALFORMED);
        }
    }

    /** A datagram on a route: for this node as its end, or as the relay. */
    private void relayed(InetSocketAddress from, byte[] datagram, int length) {
        int header = Datagram.ROUTE_HEADER_BYTES;
        if (length < header + Datagram.HEADER_BYTES || datagram[header + Datagram.TYPE_AT] == Datagram.RELAYED) {
            context.drop(Drop.MALFORMED);
            return;
        }
        long route = ByteBuffer.wrap(datagram).getLong(Datagram.HEADER_BYTES);
        Connection relay = context.routes.relay(route);
        if (relay != null && relay.reachability.sendsFrom(from, agenda.now())) {
            dispatch(StandIn.ofRoute(route), Arrays.copyOfRange(datagram, header, length), length - header);
        } else if (!traversal.desk().forward(from, datagram, length, agenda.now())) {
            context.drop(Drop.UNKNOWN_SESSION);
        }
    }

    /** Whether a datagram is as long as it must be and bears the network's code before its end; else it is dropped. */
    private boolean isOfMember(byte[] datagram, int codeAt, boolean isLongEnough) {
        if (!isLongEnough) {
            context.drop(Drop.MALFORMED);
        } else if (context.signer(datagram, codeAt) == null) {
            context.drop(Drop.FOREIGN);
        } else {
            return true;
        }
        return false;
    }

    private void called(InetSocketAddress from, byte[] datagram, int length) {
        int codeAt = Datagram.HEADER_BYTES + Long.BYTES;
        if (isOfMember(datagram, codeAt, length == codeAt + Datagram.MAC_BYTES)) {
            traversal.called(from, ByteBuffer.wrap(datagram).getLong(Datagram.HEADER_BYTES), agenda.now());
        }
    }

    private void wakeForStrangers() {
        if (responder.isWaiting()) {
            agenda.wakeNow();
        }
    }

    private void data(InetSocketAddress from, byte[] datagram, int length) {
        if (length < Datagram.DATA_HEADER_BYTES) {
            context.drop(Drop.MALFORMED);
            return;
        }
        int index = ByteBuffer.wrap(datagram).getInt(Datagram.HEADER_BYTES);
        if (!(context.owner(index) instanceof Session session)) {
            context.drop(Drop.UNKNOWN_SESSION);
            return;
        }
        long latest = session.latest();
        ByteBuffer frames = session.open(datagram, length, context);
        if (frames == null) {
            return;
        }
        decrypted = true;
        if (session.connection == null) {
            connections.adopt(session, from);
        }
        Connection connection = session.connection;
        if (connection != null) {
            connection.received(session, from, frames, session.latest() > latest, agenda.now());
            connections.wake(connection);
        }
    }

    private void answer(byte type, InetSocketAddress from, byte[] datagram) {
        int messageAt = Datagram.HEADER_BYTES + 2 * Datagram.INDEX_BYTES;
        int codeAt = datagram.length - Datagram.MAC_BYTES;
        if (isOfMember(datagram, codeAt, codeAt >= messageAt)) {
            ByteBuffer indices = ByteBuffer.wrap(datagram, Datagram.HEADER_BYTES, 2 * Datagram.INDEX_BYTES);
            int remoteIndex = indices.getInt();
            if (context.owner(indices.getInt()) instanceof Dial dial) {
                byte[] message = Arrays.copyOfRange(datagram, messageAt, codeAt);
                Session session = dial.answered(type, remoteIndex, message, agenda.now());
                if (session != null) {
                    if (session.finish != null) {
                        context.send(from, session.finish, session.finish.length);
                    }
                    connections.adopt(session, from);
                }
            } else {
                context.drop(Drop.UNKNOWN_SESSION);
            }
        }
    }

    private void finish(InetSocketAddress from, byte[] datagram) {
        int messageAt = Datagram.HEADER_BYTES + Datagram.INDEX_BYTES;
        int codeAt = datagram.length - Datagram.MAC_BYTES;
        if (!isOfMember(datagram, codeAt, codeAt >= messageAt)) {
            return;
        }
        if (context.owner(ByteBuffer.wrap(datagram).getInt(Datagram.HEADER_BYTES)) instanceof HalfStranger half) {
            Session session =
                    responder.finished(agenda.now(), from, half, Arrays.copyOfRange(datagram, messageAt, codeAt));
            if (session != null) {
                connections.adopt(session, from);
            }
        } else {
            context.drop(Drop.UNKNOWN_SESSION);
        }
    }
}
