package io.omerta.node.devnet;

import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What the members of a devnet begin with.
 *
 * @param privateKeys of the members' identities, in their order
 * @param witnesses the steward first; none to leave the choice to the steward
 * @param grantMicros what admission creates for each member
 * @param parameters of the transactions, by name, where they are other than built in
 * @param timeMillis what the members' clocks show at the founding
 */
public record Founding(
        List<ByteString> privateKeys,
        PeerId steward,
        List<PeerId> witnesses,
        long grantMicros,
        GracePeriod grace,
        Map<String, Value> parameters,
        long timeMillis) {
    private static final long GRANT_MICROS = 1_000_000_000;

    public Founding {
        privateKeys = List.copyOf(privateKeys);
        witnesses = List.copyOf(witnesses);
        parameters = Map.copyOf(parameters);
    }

    /** New identities with 1,000 credits each. The first is the steward. */
    public static Founding drawn(int nodes) {
        SecureRandom random = new SecureRandom();
        List<ByteString> keys = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            byte[] key = new byte[KeyPair.PRIVATE_KEY_BYTES];
            random.nextBytes(key);
            keys.add(ByteString.of(key));
        }
        return new Founding(
                keys,
                idOf(keys.get(0)),
                List.of(),
                GRANT_MICROS,
                GracePeriod.DEFAULT,
                Map.of(),
                System.currentTimeMillis());
    }

    public List<PeerId> members() {
        return privateKeys.stream().map(Founding::idOf).toList();
    }

    private static PeerId idOf(ByteString privateKey) {
        return KeyPair.ofPrivateKey(privateKey.toByteArray()).peerId();
    }

    NetworkTerms terms(Appointment first) {
        return NetworkTerms.created(first, grantMicros, grace, parameters);
    }
}
