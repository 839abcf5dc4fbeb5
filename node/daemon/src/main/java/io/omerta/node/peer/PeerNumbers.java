package io.omerta.node.peer;

import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.wire.PeerId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Numbers by which a machine knows peers, while the link knows them by their keys. Whoever is spoken of has one: whether
 * he can be reached is for the link to find out. The peer that was not spoken of for longest loses his; no number is given
 * twice. For use by several threads.
 */
final class PeerNumbers implements AddressBook {
    /** The machine itself. */
    static final int SELF = 0;

    private final int peersMax;
    private final Map<PeerId, Integer> numbers = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Integer, PeerId> peers = new HashMap<>();
    private int next = SELF;

    PeerNumbers(PeerId self, int peersMax) {
        this.peersMax = peersMax;
        number(self);
    }

    synchronized int number(PeerId peer) {
        Integer known = numbers.get(peer);
        if (known != null) {
            return known;
        }
        if (numbers.size() == peersMax) {
            forgetOldest();
        }
        int number = next++;
        numbers.put(peer, number);
        peers.put(number, peer);
        return number;
    }

    private void forgetOldest() {
        Iterator<Integer> oldest = numbers.values().iterator();
        int number = oldest.next();
        if (number == SELF) {
            number = oldest.next();
        }
        oldest.remove();
        peers.remove(number);
    }

    @Override
    public OptionalInt address(PeerId peer) {
        return OptionalInt.of(number(peer));
    }

    @Override
    public synchronized Optional<PeerId> peer(int address) {
        return Optional.ofNullable(peers.get(address));
    }
}
