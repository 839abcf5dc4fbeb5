package io.omerta.protocol.envelope;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import org.jspecify.annotations.Nullable;

/**
 * The payloads of one transaction that were found right last, by the hash of their encoding. What a peer sends to many who
 * share this is read and verified once, and they share the value. Not for use by several threads.
 */
public final class KnownPayloads {
    /** Longer payloads are read again each time, so that nobody can fill the memory with them. */
    private static final int PAYLOAD_BYTES_MAX = 1 << 14;

    /**
     * @param message number of its type
     * @param sender whose signature the payload bears, if messages of the type are signed
     */
    private record Known(Hash hash, int message, PeerId sender, Struct payload) {}

    /** At the place that its hash gives; of two with the same place the later one is known. */
    private final @Nullable Known[] places;

    /** @param payloadsMax how many are known at most, a power of two */
    public KnownPayloads(int payloadsMax) {
        if (Integer.bitCount(payloadsMax) != 1) {
            throw new IllegalArgumentException("payloads are remembered in a power of two, not in " + payloadsMax);
        }
        this.places = new Known[payloadsMax];
    }

    /** The payload of a hash that was right as a message of that type from that sender, or null if that is not known. */
    @Nullable
    Struct find(Hash hash, int message, PeerId sender) {
        Known known = places[place(hash)];
        return known != null
                        && known.message() == message
                        && known.hash().equals(hash)
                        && known.sender().equals(sender)
                ? known.payload()
                : null;
    }

    void remember(Hash hash, int message, PeerId sender, Struct payload) {
        if (payload.encodedBytes() <= PAYLOAD_BYTES_MAX) {
            places[place(hash)] = new Known(hash, message, sender, payload);
        }
    }

    private int place(Hash hash) {
        return hash.hashCode() & places.length - 1;
    }
}
