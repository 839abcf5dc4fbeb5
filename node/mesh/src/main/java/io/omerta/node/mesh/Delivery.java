package io.omerta.node.mesh;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Gives what connections receive and find out to the parts of the mesh that want it, or to the layer above. */
final class Delivery implements MessageHandler {
    final Sightings sightings = new Sightings();

    private final MeshContext context;
    private final Agenda agenda;
    private final Connections connections;
    private final Neighbourhood neighbourhood;
    private final Traversal traversal;
    private final Requests requests;

    Delivery(
            MeshContext context,
            Agenda agenda,
            Connections connections,
            Neighbourhood neighbourhood,
            Traversal traversal,
            Requests requests) {
        this.context = context;
        this.agenda = agenda;
        this.connections = connections;
        this.neighbourhood = neighbourhood;
        this.traversal = traversal;
        this.requests = requests;
    }

    @Override
    public void received(Connection from, byte[] message) {
        ByteBuffer rest = ByteBuffer.wrap(message);
        byte kind = rest.hasRemaining() ? rest.get() : -1;
        if (kind == MessageKind.NOTICE) {
            context.rule.noticed(from.peer, Arrays.copyOfRange(message, 1, message.length));
            from.notices.send(agenda.now()); // the sender's rule may be out of date
            return;
        }
        if (from.isBarred()) {
            context.drop(Drop.FOREIGN);
            return;
        }
        boolean numbered = kind == MessageKind.REQUEST || kind == MessageKind.RESPONSE;
        if (kind < 0 || kind > MessageKind.TUNNEL || (numbered && rest.remaining() < Long.BYTES)) {
            context.drop(Drop.MALFORMED);
            return;
        }
        if (kind == MessageKind.TUNNEL) {
            context.effects.tunnelled(from.peer, message, from.outbox.roundTripNanos());
            return;
        }
        long number = numbered ? rest.getLong() : 0;
        byte[] content = Arrays.copyOfRange(message, rest.position(), message.length);
        switch (kind) {
            case MessageKind.PLAIN -> context.effects.received(from.peer, content);
            case MessageKind.REQUEST -> context.effects.requested(from.peer, number, content);
            case MessageKind.RESPONSE -> {
                if (requests.settle(number, from)) {
                    context.effects.responded(number, content);
                }
            }
            case MessageKind.ANNOUNCEMENTS -> neighbourhood.learn(content, from, agenda.now());
            default -> help(from, Control.decode(content));
        }
    }

    private void help(Connection from, @Nullable Control control) {
        if (control == null) {
            context.drop(Drop.MALFORMED);
        } else if (control.type() == Control.WHERE) {
            neighbourhood.asked(from, control.peer(), agenda.now());
        } else {
            traversal.received(from, control, agenda.now());
            agenda.wakeNow();
        }
    }

    @Override
    public void joined(Connection connection) {
        neighbourhood.greet(connection, agenda.now());
        traversal.joined(agenda.now());
        context.effects.joined(connection.peer);
    }

    @Override
    public void needsOthers(Connection connection) {
        neighbourhood.greet(connection, agenda.now());
    }

    @Override
    public void left(Connection connection) {
        context.effects.left(connection.peer);
    }

    @Override
    public void moved(Connection connection, @Nullable InetSocketAddress before, InetSocketAddress after) {
        connections.moved(connection, before, after);
        neighbourhood.reached(connection.peer, after);
    }

    @Override
    public void observed(Connection by, InetSocketAddress from, InetSocketAddress address) {
        sightings.add(StandIn.real(from), address);
        if (StandIn.isTcp(from)) {
            neighbourhood.observedOverTcp(address, agenda.now());
        }
        if (StandIn.is(from) || StandIn.is(address)) {
            return; // says nothing of the usual port
        }
        traversal.observed(from, address, agenda.now());
        neighbourhood.observed(by, from, address, agenda.now());
        agenda.wakeBy(neighbourhood.wakeAt());
    }
}
