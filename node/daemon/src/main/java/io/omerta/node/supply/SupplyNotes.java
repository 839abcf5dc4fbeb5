package io.omerta.node.supply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.file.DurableFile;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.supply.Admitted;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a steward stores outside its chain: when it last saw each member, today's decision, and whether the owner has to confirm the
 * reserve. Losing the file cannot repeat a payment. Not thread-safe.
 */
final class SupplyNotes {
    private static final JsonMapper JSON = new JsonMapper();

    private final Path file;
    private final ObjectNode notes;
    private ObjectNode stored;

    /** A damaged file is treated like a restored one: payments wait for the owner. */
    SupplyNotes(Path file) throws IOException {
        this.file = file;
        this.notes = Files.exists(file) ? parse(Files.readAllBytes(file)) : empty();
        this.stored = notes.deepCopy();
    }

    private static ObjectNode empty() {
        ObjectNode empty = JSON.createObjectNode().put("unconfirmed", false);
        empty.putObject("seen_on_day");
        return empty;
    }

    private static ObjectNode parse(byte[] content) {
        try {
            if (JSON.readTree(content) instanceof ObjectNode read
                    && read.path("seen_on_day").isObject()) {
                return read;
            }
        } catch (IOException damaged) {
            // Same result as for valid JSON of another form.
        }
        return empty().put("unconfirmed", true);
    }

    boolean isUnconfirmed() {
        return notes.path("unconfirmed").asBoolean();
    }

    /** Each restore needs its own confirmation, also one that only the neighbours have revealed. */
    void noteRestore(long millis) {
        if (millis > notes.path("restored_millis").asLong()) {
            notes.put("restored_millis", millis).put("unconfirmed", true);
        }
    }

    void setUnconfirmed(boolean isUnconfirmed) {
        notes.put("unconfirmed", isUnconfirmed);
    }

    /** The start of the day on which a member was last connected, or {@link Admitted#NEVER}. */
    long seenSeconds(PeerId member) {
        JsonNode day = seen().path(member.toHex());
        return day.isInt() ? day.asLong() * MoneyTerms.DAY : Admitted.NEVER;
    }

    void see(PeerId member, long nowSeconds) {
        if (seenSeconds(member) == Admitted.NEVER && !notes.path("short").asBoolean()) {
            reconsider(); // so that a network's first members need not wait for midnight
        }
        seen().put(member.toHex(), (int) SupplyPolicy.day(nowSeconds));
    }

    void forget(PeerId member) {
        seen().remove(member.toHex());
    }

    private ObjectNode seen() {
        return (ObjectNode) notes.path("seen_on_day");
    }

    /** Whether money is short today; empty if that is not decided yet. */
    Optional<Boolean> decision(long nowSeconds) {
        return notes.path("decided_on_day").asLong(-1) == SupplyPolicy.day(nowSeconds)
                ? Optional.of(notes.path("short").asBoolean())
                : Optional.empty();
    }

    void decide(long nowSeconds, boolean isShort) {
        notes.put("decided_on_day", (int) SupplyPolicy.day(nowSeconds)).put("short", isShort);
    }

    void reconsider() {
        notes.remove("decided_on_day");
    }

    /** Replaces the file atomically if anything has changed. */
    void save() throws IOException {
        if (!notes.equals(stored)) {
            DurableFile.write(file, JSON.writeValueAsBytes(notes));
            stored = notes.deepCopy();
        }
    }
}
