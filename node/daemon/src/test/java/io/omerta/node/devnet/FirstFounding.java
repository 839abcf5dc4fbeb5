package io.omerta.node.devnet;

import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainSegment;
import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.health.Beacon;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the members of a network of version 1 begin with, as if they had known each other for two weeks: with less, nobody may lock
 * funds and nobody's health is due to be checked.
 */
final class FirstFounding {
    /** The member whose health is due first, and whose chain names the candidates for its check. */
    static final int ANCHOR = 0;

    private static final long DAY_MILLIS = 86_400_000;
    private static final long AGE_DAYS = 14;
    private static final HashDomain BEACON = HashDomain.of("omerta.devnet.beacon");

    private FirstFounding() {}

    /**
     * Founds a network.
     *
     * @param members at least 7: consumer, provider and a cabal
     * @param grantMicros what each is given
     * @param parameters of the transactions, by name
     */
    static FoundedChains of(
            List<Signer> members, long grantMicros, Map<String, Value> parameters, Hasher hasher, long nowMillis) {
        long begin = nowMillis - AGE_DAYS * DAY_MILLIS;
        List<Chain> chains = new ArrayList<>();
        members.forEach(member -> chains.add(Chain.begin(begin, member, hasher)));
        // The second time everybody records chains that name all others.
        for (long day = 1; day <= 2; day++) {
            meet(members, chains, begin + day * DAY_MILLIS, hasher);
        }
        TreeMap<PeerId, Long> grants = new TreeMap<>();
        members.forEach(member -> grants.put(member.peerId(), grantMicros));
        List<TransactionSpec> transactions = NetworkTerms.transactions(1, parameters);
        return new FoundedChains(
                chains,
                new NetworkTerms(
                        new TreeMap<>(parameters),
                        transactions,
                        grants,
                        firstBeacon(
                                chains.get(ANCHOR),
                                ShippedTransactions.HEALTH_CHECK.among(transactions),
                                nowMillis,
                                hasher),
                        null));
    }

    private static void meet(List<Signer> members, List<Chain> chains, long timeMillis, Hasher hasher) {
        List<Chain> before = List.copyOf(chains);
        for (int i = 0; i < members.size(); i++) {
            for (int other = 0; other < members.size(); other++) {
                if (other != i) {
                    PeerHead head = new PeerHead(before.get(other).checkpoint(), timeMillis);
                    chains.set(i, chains.get(i).append(head.toBody(), timeMillis, members.get(i), hasher));
                }
            }
        }
    }

    private static NetworkTerms.FirstBeacon firstBeacon(
            Chain anchor, TransactionSpec health, long nowMillis, Hasher hasher) {
        long epochMillis = ((Value.Int) health.parameter("EPOCH")).value();
        Hash head = anchor.checkpoint().hash();
        Beacon beacon = new Beacon(nowMillis / epochMillis, hasher.hash(BEACON, head), anchor.owner(), head);
        return new NetworkTerms.FirstBeacon(
                beacon, ByteString.of(ChainSegment.CODEC.encode(anchor.page(0, anchor.height()))));
    }
}
