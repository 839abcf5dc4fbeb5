package io.omerta.node.service;

import io.omerta.node.identity.NetworkKey;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.steward.SupplyBlocks;
import io.omerta.protocol.supply.Grant;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Founds a network of protocol v2 as release 0.5 did, for tests of migration. No command does that any more. */
public final class V2Folder {
    private V2Folder() {}

    /** Creates the steward, which holds all the money, with the default grace period. */
    public static PeerId found(NodeFolder folder, long moneyMicros) {
        return found(folder, moneyMicros, Map.of(), 0, 0, GracePeriod.DEFAULT);
    }

    /**
     * @param founderMicros what other members begin with
     * @param reserveMicros the part of the steward's money that it pays out to members
     * @param grantMicros what each admitted member gets from the reserve; 0 for none
     */
    public static PeerId found(
            NodeFolder folder,
            long moneyMicros,
            Map<PeerId, Long> founderMicros,
            long reserveMicros,
            long grantMicros,
            GracePeriod grace) {
        byte[] secret = new byte[NetworkKey.BYTES];
        new SecureRandom().nextBytes(secret);
        NetworkKey key = new NetworkKey(secret);
        List<Struct> blocks = new ArrayList<>();
        if (reserveMicros > 0) {
            blocks.add(SupplyBlocks.reserve(reserveMicros, SupplyPolicy.DEFAULT));
        }
        if (grantMicros > 0) {
            blocks.add(SupplyBlocks.grant(new Grant(grantMicros)));
        }
        return folder.make(
                key,
                null,
                List.of(),
                self -> {
                    new StewardFile(folder).appoint(self, key);
                    new GrantFile(folder).write(grantMicros);
                    Map<PeerId, Long> accounts = new TreeMap<>(founderMicros);
                    if (moneyMicros > 0) {
                        accounts.putIfAbsent(self, moneyMicros);
                    }
                    return NetworkTerms.founded(accounts).withGrace(grace);
                },
                blocks);
    }
}
