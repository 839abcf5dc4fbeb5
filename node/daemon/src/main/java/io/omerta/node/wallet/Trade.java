package io.omerta.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Money that has gone one way, to this node or from it.
 *
 * @param rentalSeconds the time that {@code rentalMicros} have paid for
 * @param otherMicros grants and gifts
 */
public record Trade(long rentalMicros, long rentalSeconds, long otherMicros) {
    public static final Trade NONE = new Trade(0, 0, 0);

    public long micros() {
        return rentalMicros + otherMicros;
    }

    /** The first part of one deal. */
    public Trade atMost(long microsMax) {
        if (micros() <= microsMax) {
            return this;
        }
        return rentalMicros == 0
                ? new Trade(0, 0, microsMax)
                : new Trade(microsMax, Math.round((double) rentalSeconds * microsMax / rentalMicros), 0);
    }

    public Trade plus(Trade more) {
        return new Trade(
                rentalMicros + more.rentalMicros, rentalSeconds + more.rentalSeconds, otherMicros + more.otherMicros);
    }

    public ObjectNode write(ObjectNode json) {
        return json.put("rental_micros", rentalMicros)
                .put("rental_seconds", rentalSeconds)
                .put("other_micros", otherMicros);
    }

    public static Trade read(JsonNode json) {
        return new Trade(
                json.required("rental_micros").asLong(),
                json.required("rental_seconds").asLong(),
                json.required("other_micros").asLong());
    }
}
