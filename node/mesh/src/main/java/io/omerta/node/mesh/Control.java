package io.omerta.node.mesh;

import io.omerta.protocol.wire.PeerId;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message with which nodes help each other to find peers and to get through routers. All have the same fields; those that a
 * type has no use for are zero.
 *
 * @param type one of the constants
 * @param number a route, a token or an attempt
 * @param detail what the type says
 * @param peer a third party
 * @param addresses at most {@link #ADDRESSES_MAX}
 */
record Control(byte type, long number, int detail, PeerId peer, List<InetSocketAddress> addresses) {
    /** Please relay for me. */
    static final byte RESERVE = 1;

    /** I do, for {@code detail} seconds. */
    static final byte RESERVED = 2;

    /** Please join me with {@code peer}. */
    static final byte CONNECT = 3;

    /** The route {@code number} leads to {@code peer}. */
    static final byte ROUTE = 4;

    /** I do not relay for you, or not to {@code peer}, for the reason {@code detail}. */
    static final byte REFUSED = 5;

    /** The route {@code number} has ended, for the reason {@code detail}. */
    static final byte CLOSED = 6;

    /** Please have me called from elsewhere with the token {@code number}. */
    static final byte CHECK = 7;

    /** Please call the one address with the token {@code number}. */
    static final byte CALL = 8;

    /** Attempt {@code number} to meet directly: I may be at these addresses, behind what {@code detail} says. */
    static final byte OFFER = 9;

    /** The same, as the answer. */
    static final byte ACCEPT = 10;

    /** Begin with attempt {@code number} now. */
    static final byte GO = 11;

    /** Please send the announcement of {@code peer}, if you have one. */
    static final byte WHERE = 12;

    static final int ADDRESSES_MAX = 16;

    private static final PeerId NOBODY = PeerId.of(new byte[PeerId.BYTES]);
    private static final int ADDRESS_BYTES_MAX = 19;
    private static final int FIXED_BYTES = 1 + Long.BYTES + Short.BYTES + PeerId.BYTES + 1;

    Control {
        addresses = List.copyOf(addresses);
    }

    static Control of(byte type, long number, int detail) {
        return new Control(type, number, detail, NOBODY, List.of());
    }

    static Control of(byte type, long number, int detail, PeerId peer) {
        return new Control(type, number, detail, peer, List.of());
    }

    static Control of(byte type, long number, int detail, List<InetSocketAddress> addresses) {
        return new Control(type, number, detail, NOBODY, addresses);
    }

    /** Whether it speaks of a third party. */
    boolean hasPeer() {
        return !peer.equals(NOBODY);
    }

    byte[] encode() {
        ByteBuffer to = ByteBuffer.allocate(FIXED_BYTES + addresses.size() * ADDRESS_BYTES_MAX)
                .put(type)
                .putLong(number)
                .putShort((short) detail)
                .put(peer.toByteArray())
                .put((byte) addresses.size());
        addresses.forEach(address -> to.put(Addresses.encode(address)));
        byte[] encoded = new byte[to.position()];
        to.get(0, encoded);
        return encoded;
    }

    /** The message that bytes stand for, or null if they are none. */
    static @Nullable Control decode(byte[] encoded) {
        ByteBuffer from = ByteBuffer.wrap(encoded);
        if (encoded.length < FIXED_BYTES) {
            return null;
        }
        byte type = from.get();
        long number = from.getLong();
        int detail = Short.toUnsignedInt(from.getShort());
        byte[] peer = new byte[PeerId.BYTES];
        from.get(peer);
        int count = from.get();
        if (type < RESERVE || type > WHERE || count < 0 || count > ADDRESSES_MAX) {
            return null;
        }
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            InetSocketAddress address = Addresses.decode(from);
            if (address == null || StandIn.is(address)) {
                return null;
            }
            addresses.add(address);
        }
        return from.hasRemaining() ? null : new Control(type, number, detail, PeerId.of(peer), addresses);
    }
}
