package io.omerta.node.rent.consumer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.file.DurableFile;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What changes about a rental when it is renewed, stored as {@code ID.renewal} beside the order. A paid rental of one session has no such
 * file. Guarded by its {@link Rental}.
 */
public final class RentalState {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int VERSION = 1;

    /**
     * One session of a rental, with what holds while it is the current one.
     *
     * @param seconds length of the whole rental
     * @param microsPerHourMax the highest price to which the owner has agreed
     * @param untilMillis about when its lock runs out
     * @param isLast whether its lock covers the rest of the rental
     */
    public record Term(
            Hash session, long seconds, long microsPerHour, long microsPerHourMax, long untilMillis, boolean isLast) {
        Term upTo(long limitMicros) {
            return new Term(session, seconds, microsPerHour, limitMicros, untilMillis, isLast);
        }

        private ObjectNode toJson() {
            return JSON.createObjectNode()
                    .put("session", session.toHex())
                    .put("seconds", seconds)
                    .put("micros_per_hour", microsPerHour)
                    .put("micros_per_hour_max", microsPerHourMax)
                    .put("until_millis", untilMillis)
                    .put("last", isLast);
        }

        private static Term of(JsonNode json) {
            return new Term(
                    hash(json.required("session").asText()),
                    json.required("seconds").asLong(),
                    json.required("micros_per_hour").asLong(),
                    json.required("micros_per_hour_max").asLong(),
                    json.required("until_millis").asLong(),
                    json.required("last").asBoolean());
        }
    }

    // These two are also read by the peer's thread, which must not wait for the rental.
    volatile Term current;
    public volatile @Nullable Term next;

    /** When the VM began to run; 0 before. */
    long startedMillis;

    /** What the other sessions have cost that are closed. */
    long paidMicros;

    /** How many other sessions have had a lock. */
    long otherLocks;

    /** The other sessions that are not closed yet, with what was signed for each. */
    final Map<Hash, Long> closing = new LinkedHashMap<>();

    boolean isLeftToMeters;

    /** Why the last renewal has failed, or an empty text. */
    String problem = "";

    private final Path file;
    private @Nullable JsonNode written;

    /** @param firstSeconds what the first lock covers */
    public RentalState(Path folder, Rented rented, long firstSeconds) {
        this.file = folder.resolve(rented.session().toHex() + ".renewal");
        this.current = new Term(
                rented.session(),
                rented.seconds(),
                rented.microsPerHour(),
                rented.microsPerHour(),
                rented.sinceMillis() + firstSeconds * 1_000,
                firstSeconds >= rented.seconds());
    }

    public static RentalState read(Path folder, Rented rented) throws IOException {
        RentalState state = new RentalState(folder, rented, rented.seconds());
        if (Files.exists(state.file)) {
            try {
                state.take(JSON.readTree(state.file.toFile()));
            } catch (JsonProcessingException | IllegalArgumentException e) {
                throw new IOException(
                        state.file + " is damaged or from a newer program; restore it, or delete it to give up the VM "
                                + rented.id(),
                        e);
            }
        }
        return state;
    }

    private void take(JsonNode json) {
        if (json.path("version").asInt() != VERSION) {
            throw new IllegalArgumentException("not of version " + VERSION);
        }
        current = Term.of(json.required("current"));
        next = json.has("next") ? Term.of(json.required("next")) : null;
        startedMillis = json.path("started_millis").asLong();
        paidMicros = json.path("paid_micros").asLong();
        otherLocks = json.path("other_locks").asLong();
        json.path("closing")
                .properties()
                .forEach(
                        each -> closing.put(hash(each.getKey()), each.getValue().asLong()));
        isLeftToMeters = json.path("left_to_meters").asBoolean();
        problem = json.path("problem").asText();
        written = json;
    }

    private static Hash hash(String hex) {
        return Hash.of(HexFormat.of().parseHex(hex));
    }

    /** Writes what has changed, atomically and durably. */
    public void save() throws IOException {
        Term coming = next;
        if (written == null && coming == null && current.isLast() && !isLeftToMeters && current.microsPerHour() > 0) {
            return;
        }
        ObjectNode json = JSON.createObjectNode()
                .put("version", VERSION)
                .put("started_millis", startedMillis)
                .put("paid_micros", paidMicros)
                .put("left_to_meters", isLeftToMeters)
                .put("problem", problem);
        json.set("current", current.toJson());
        if (otherLocks > 0) {
            json.put("other_locks", otherLocks);
        }
        if (coming != null) {
            json.set("next", coming.toJson());
        }
        ObjectNode open = json.putObject("closing");
        closing.forEach((session, micros) -> open.put(session.toHex(), micros));
        if (!json.equals(written)) {
            DurableFile.write(file, JSON.writeValueAsBytes(json));
            written = json;
        }
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
