package io.omerta.protocol.risk;

import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Set;
import java.util.TreeSet;

/** Identities by number, of which all are listed that a test does not expel. */
final class Club {
    static final long NOW = 1_800_000_000;
    static final long DAY = 86_400;

    final Set<PeerId> unlisted = new TreeSet<>();
    private final SimulatedIdentities identities = new SimulatedIdentities(1);

    PeerId id(int member) {
        return identities.signer(member).peerId();
    }

    ComplaintList.Keys keys(int member, int network) {
        byte[] id = new byte[Hash.BYTES];
        id[0] = (byte) network;
        return ComplaintList.Keys.of(
                new NodeIdentity(
                        identities.signer(member), new Sha256Hasher(), identities.verifier(), ByteString.of(id)),
                Hash.of(id));
    }

    Complaints book(int member) {
        return new Complaints(RuleSet.STANDARD, id(member), keys(member, 0), peer -> !unlisted.contains(peer));
    }

    ComplaintList accusation(int accuser, long atSeconds, int... providers) {
        Complaints book = book(accuser);
        for (int provider : providers) {
            book.complain(id(provider), atSeconds);
        }
        return book.listOf(id(accuser));
    }

    int weight(Complaints book, int provider, long nowSeconds) {
        return book.weightsPermille(nowSeconds, accuser -> false).getOrDefault(id(provider), 0);
    }
}
