package io.omerta.scenarios.program;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Writes the lines that a program is sent, one at a time. */
final class EventLines {
    private static final byte[] NO_BODY = {};

    private final ProgramClocks clocks;
    private final StringBuilder event = new StringBuilder();

    /** By kind of message, the fields between its sender and its body. */
    private final List<String> typeFields = new ArrayList<>();

    EventLines(ProgramClocks clocks) {
        this.clocks = clocks;
    }

    /** Adds a kind of message, and returns its number. They count up from 0, as the network's do. */
    int declare(String type) {
        typeFields.add(",\"type\":" + ProgramModel.quoted(type) + ",\"body\":");
        return typeFields.size() - 1;
    }

    byte[] message(long timeNanos, int kind, int to, int from, Body body) {
        begin("message", to, timeNanos).append(",\"from\":").append(from).append(typeFields.get(kind));
        return complete(body.json);
    }

    /** @param id may be {@link ProgramTimers#NO_ID} */
    byte[] numbered(String name, int node, long timeNanos, long id) {
        begin(name, node, timeNanos);
        if (id != ProgramTimers.NO_ID) {
            event.append(",\"id\":").append(id);
        }
        return complete();
    }

    byte[] end(long timeNanos) {
        event.setLength(0);
        event.append("{\"event\":\"end\",\"now\":").append(timeNanos);
        return complete();
    }

    /** Begins a node's event, to which the caller appends fields before it calls {@link #complete()}. */
    StringBuilder begin(String name, int node, long timeNanos) {
        event.setLength(0);
        event.append("{\"event\":\"").append(name).append("\",\"node\":").append(node);
        clocks.append(event, node, timeNanos);
        return event;
    }

    byte[] complete() {
        return complete(NO_BODY);
    }

    private byte[] complete(byte[] body) {
        byte[] head = event.toString().getBytes(StandardCharsets.UTF_8);
        byte[] line = Arrays.copyOf(head, head.length + body.length + 2);
        System.arraycopy(body, 0, line, head.length, body.length);
        line[line.length - 2] = '}';
        line[line.length - 1] = '\n';
        return line;
    }
}
