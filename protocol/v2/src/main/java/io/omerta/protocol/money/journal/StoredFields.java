package io.omerta.protocol.money.journal;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The four fields in which every entry is stored. A reader throws {@link IllegalArgumentException} if its value is not there. */
record StoredFields(long seconds, ByteString bytes, long number, List<PeerId> peers) {
    private static final ByteString EMPTY = ByteString.of(new byte[0]);

    static StoredFields at(long seconds) {
        return new StoredFields(seconds, EMPTY, 0, List.of());
    }

    StoredFields withBytes(ByteString value) {
        return new StoredFields(seconds, value, number, peers);
    }

    /** Appends to the bytes. */
    StoredFields append(byte[] more) {
        return withBytes(ByteString.ofOwned(ByteBuffer.allocate(bytes.length() + more.length)
                .put(bytes.toByteArray())
                .put(more)
                .array()));
    }

    StoredFields append(Hash hash) {
        return append(hash.toByteArray());
    }

    StoredFields append(long value) {
        return append(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }

    StoredFields append(List<Hash> hashes) {
        ByteBuffer all = ByteBuffer.allocate(hashes.size() * Hash.BYTES);
        hashes.forEach(hash -> all.put(hash.toByteArray()));
        return append(all.array());
    }

    StoredFields withNumber(long value) {
        return new StoredFields(seconds, bytes, value, peers);
    }

    StoredFields withFlag(boolean value) {
        return withNumber(value ? 1 : 0);
    }

    StoredFields withPeer(PeerId peer) {
        return withPeers(List.of(peer));
    }

    /** Appends to the peers. */
    StoredFields withPeers(List<PeerId> more) {
        return new StoredFields(
                seconds,
                bytes,
                number,
                Stream.concat(peers.stream(), more.stream()).toList());
    }

    boolean flag() {
        return number > 0;
    }

    Hash hash() {
        return Hash.of(slice(0, Hash.BYTES));
    }

    Hash secondHash() {
        return Hash.of(slice(Hash.BYTES, Hash.BYTES));
    }

    List<Hash> hashes() {
        byte[] all = bytes.toByteArray();
        return IntStream.range(0, all.length / Hash.BYTES)
                .mapToObj(i -> Hash.of(Arrays.copyOfRange(all, i * Hash.BYTES, (i + 1) * Hash.BYTES)))
                .toList();
    }

    long longAfterHash() {
        return ByteBuffer.wrap(slice(Hash.BYTES, Long.BYTES)).getLong();
    }

    byte[] slice(int offset, int length) {
        if (bytes.length() < offset + length) {
            throw new IllegalArgumentException(
                    "the entry needs " + (offset + length) + " bytes, but has " + bytes.length());
        }
        return Arrays.copyOfRange(bytes.toByteArray(), offset, offset + length);
    }

    PeerId peer() {
        if (peers.isEmpty()) {
            throw new IllegalArgumentException("the entry names no peer");
        }
        return peers.get(0);
    }

    PeerId secondPeer() {
        return at(seconds).withPeers(otherPeers()).peer();
    }

    List<PeerId> otherPeers() {
        return peers.stream().skip(1).toList();
    }
}
