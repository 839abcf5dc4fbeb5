package io.omerta.sim.network;

/** One kind of message: who receives it, how it is counted, and the types of the events that carry it. */
final class MessageKind {
    final int index;
    final Traffic traffic;
    final MessageHandler handler;
    int delivery;
    int downlink;

    MessageKind(int index, String name, MessageHandler handler) {
        this.index = index;
        this.traffic = new Traffic(name);
        this.handler = handler;
    }
}
