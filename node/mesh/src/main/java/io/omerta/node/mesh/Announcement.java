package io.omerta.node.mesh;

import io.omerta.node.noise.StaticKey;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a peer says that it is, signed by it, so that others can pass it on. The canonical encoding is that of {@code
 * docs/encoding.md}: a list of the statement, itself a list of the fields in this order, and the signature.
 *
 * @param machineKey public X25519 key of its machine
 * @param addresses at most {@link #ADDRESSES_MAX}
 * @param relays through whom it can be reached, at most {@link #RELAYS_MAX}
 * @param sequence the highest one of a peer counts
 * @param expiresAtMillis since 1970
 */
record Announcement(
        PeerId peer,
        ByteString machineKey,
        List<InetSocketAddress> addresses,
        List<PeerId> relays,
        long sequence,
        long expiresAtMillis,
        Signature signature) {
    static final int ADDRESSES_MAX = 8;
    static final int RELAYS_MAX = 3;

    /** Ten minutes less than receivers accept, for a clock that is ahead. */
    static final long LIFETIME_MILLIS = 110 * 60_000;

    /** Every release ignores an announcement that expires later than this. */
    private static final long LIFETIME_MILLIS_MAX = 120 * 60_000;

    private static final HashDomain DOMAIN = HashDomain.of("omerta.announcement");
    private static final int PARTS = 2;
    private static final int FIELDS = 6;

    static Announcement issue(
            Signer signer,
            byte[] machineKey,
            List<InetSocketAddress> addresses,
            List<PeerId> relays,
            long sequence,
            long nowMillis) {
        long expiresAtMillis = nowMillis + LIFETIME_MILLIS;
        ByteString key = ByteString.of(machineKey);
        ValueList statement = statement(signer.peerId(), key, addresses, relays, sequence, expiresAtMillis);
        Signature signature = signer.sign(new Sha256Hasher().hash(DOMAIN, statement));
        return new Announcement(
                signer.peerId(),
                key,
                List.copyOf(addresses),
                List.copyOf(relays),
                sequence,
                expiresAtMillis,
                signature);
    }

    private static ValueList statement(
            PeerId peer,
            ByteString machineKey,
            List<InetSocketAddress> addresses,
            List<PeerId> relays,
            long sequence,
            long expiresAtMillis) {
        List<ByteString> encoded = addresses.stream()
                .map(address -> ByteString.of(Addresses.encode(address)))
                .toList();
        return ValueList.of(
                peer,
                machineKey,
                ValueList.of(encoded),
                ValueList.of(relays),
                new Value.Int(sequence),
                new Value.Timestamp(expiresAtMillis));
    }

    Value encode() {
        return ValueList.of(statement(peer, machineKey, addresses, relays, sequence, expiresAtMillis), signature);
    }

    /** The announcement that a value stands for, or null if it is none. Nothing is verified. */
    static @Nullable Announcement decode(Value value) {
        if (value instanceof ValueList parts
                && parts.size() == PARTS
                && parts.get(0) instanceof ValueList fields
                && parts.get(1) instanceof Signature signature
                && fields.size() == FIELDS
                && fields.get(0) instanceof PeerId peer
                && fields.get(1) instanceof ByteString machineKey
                && machineKey.length() == StaticKey.BYTES
                && fields.get(2) instanceof ValueList encoded
                && encoded.size() <= ADDRESSES_MAX
                && fields.get(3) instanceof ValueList others
                && others.size() <= RELAYS_MAX
                && fields.get(4) instanceof Value.Int sequence
                && fields.get(5) instanceof Value.Timestamp expiry) {
            List<InetSocketAddress> addresses = new ArrayList<>();
            for (Value element : encoded.elements()) {
                ByteBuffer bytes = element instanceof ByteString octets
                        ? ByteBuffer.wrap(octets.toByteArray())
                        : ByteBuffer.allocate(0);
                InetSocketAddress address = Addresses.decode(bytes);
                if (address == null || StandIn.is(address) || bytes.hasRemaining()) {
                    return null;
                }
                addresses.add(address);
            }
            List<PeerId> relays = new ArrayList<>();
            for (Value element : others.elements()) {
                if (!(element instanceof PeerId relay)) {
                    return null;
                }
                relays.add(relay);
            }
            return new Announcement(peer, machineKey, addresses, relays, sequence.value(), expiry.millis(), signature);
        }
        return null;
    }

    /** Whether it says nothing new about how to reach the peer. */
    boolean renews(@Nullable Announcement earlier) {
        return earlier != null
                && machineKey.equals(earlier.machineKey)
                && addresses.equals(earlier.addresses)
                && relays.equals(earlier.relays);
    }

    /** Whether the peer signed it, and it still holds; one that would hold for much too long does not. */
    boolean holds(long nowMillis, Verifier verifier) {
        return expiresAtMillis >= nowMillis && expiresAtMillis <= nowMillis + LIFETIME_MILLIS_MAX && isTrue(verifier);
    }

    /** Whether the peer signed it. */
    boolean isTrue(Verifier verifier) {
        return verifier.verify(
                peer,
                new Sha256Hasher()
                        .hash(DOMAIN, statement(peer, machineKey, addresses, relays, sequence, expiresAtMillis)),
                signature);
    }
}
