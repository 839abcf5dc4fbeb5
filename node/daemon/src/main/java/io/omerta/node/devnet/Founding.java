package io.omerta.node.devnet;

import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the members of a new network begin with.
 *
 * @param chains of the members, in their order
 * @param journal what each of them has noted before
 */
public record Founding(List<Chain> chains, List<byte[]> journal, NetworkTerms terms) {
    public Founding {
        chains = List.copyOf(chains);
        journal = List.copyOf(journal);
    }

    /**
     * Founds a network whose members have money, and therefore believe each other from the start.
     *
     * @param accountMicros what each has
     * @param parameters of the transactions, by name
     */
    public static Founding of(
            List<Signer> members, long accountMicros, Map<String, Value> parameters, Hasher hasher, long nowMillis) {
        List<Chain> chains = new ArrayList<>();
        TreeMap<PeerId, Long> accounts = new TreeMap<>();
        for (Signer member : members) {
            chains.add(Chain.begin(nowMillis, member, hasher));
            accounts.put(member.peerId(), accountMicros);
        }
        return new Founding(chains, List.of(), NetworkTerms.founded(parameters, accounts));
    }
}
