package io.omerta.reports.view;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * The few operations of a history that cannot all be right, with the messages and faults that explain them. Times are nanoseconds.
 *
 * @param statement of the violated property
 * @param reason why the operations conflict, in the checker's words
 * @param historyLength how many operations there are in all
 * @param operations in the order of their calls
 * @param endNanos when the conflict is complete
 * @param omitted operations, messages and events that belong here, but would have made it unreadable
 */
public record Conflict(
        String statement,
        String reason,
        int historyLength,
        List<Operation> operations,
        List<Message> messages,
        List<Event> events,
        long endNanos,
        int omitted) {
    /** In place of a time that the run has not seen, and of an operation. */
    public static final int NONE = -1;

    /**
     * @param text such as "read() = 3"
     * @param endedNanos {@link #NONE} if its outcome is unknown, so that it may take effect at any later time
     */
    public record Operation(int client, String text, long calledNanos, long endedNanos) {}

    /** What became of a message. */
    public enum Fate {
        ARRIVED,
        LATE,
        DROPPED,
        REPEATED
    }

    /**
     * @param operation the place of the one that it serves, or {@link #NONE}
     * @param endNanos when it arrived or was dropped; {@link #NONE} if it was still on its way
     * @param why its fate in words, such as "delayed by 2 s"; "" for one that arrived as usual
     */
    public record Message(
            int operation,
            int from,
            int to,
            String kind,
            String content,
            long sentNanos,
            long endNanos,
            Fate fate,
            String why) {}

    /** What can happen at one node. */
    public enum Kind {
        /** It crashes or pauses. */
        DOWN,
        UP,
        LIE,
        WRITE,
        FLUSHED,
        STATE,
        PRINT
    }

    /** @param text such as "crashes; lost: cell", the key that is written, or the line that is printed */
    public record Event(long nanos, int node, Kind kind, String text) {}

    public Conflict {
        operations = List.copyOf(operations);
        messages = List.copyOf(messages);
        events = List.copyOf(events);
    }

    /** As the page reads it, with times in microseconds and their fractions, which keep the order of close events. */
    void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeStringField("statement", statement);
        json.writeStringField("reason", reason);
        json.writeNumberField("historyLength", historyLength);
        json.writeNumberField("omitted", omitted);
        time(json, "end", endNanos);
        json.writeArrayFieldStart("operations");
        for (Operation operation : operations) {
            json.writeStartObject();
            json.writeNumberField("client", operation.client);
            json.writeStringField("text", operation.text);
            time(json, "called", operation.calledNanos);
            time(json, "ended", operation.endedNanos);
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("messages");
        for (Message message : messages) {
            json.writeStartObject();
            json.writeNumberField("operation", message.operation);
            json.writeNumberField("from", message.from);
            json.writeNumberField("to", message.to);
            json.writeStringField("kind", message.kind);
            json.writeStringField("content", message.content);
            time(json, "sent", message.sentNanos);
            time(json, "end", message.endNanos);
            json.writeStringField("fate", message.fate.name().toLowerCase(Locale.ROOT));
            json.writeStringField("why", message.why);
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("events");
        for (Event event : events) {
            json.writeStartObject();
            time(json, "at", event.nanos);
            json.writeNumberField("node", event.node);
            json.writeStringField("kind", event.kind.name().toLowerCase(Locale.ROOT));
            json.writeStringField("text", event.text);
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void time(JsonGenerator json, String name, long nanos) throws IOException {
        json.writeNumberField(name, nanos < 0 ? NONE : nanos / 1e3);
    }
}
