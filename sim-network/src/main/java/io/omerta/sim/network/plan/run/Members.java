package io.omerta.sim.network.plan.run;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.world.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The identities of one run by name, and their first money. */
final class Members {
    /** What clocks show when the run begins. */
    static final long EPOCH_SECONDS = World.EPOCH_MILLIS / 1000;

    /** The untrusted neighbour through which the attacker gossips. No plan can use this name. */
    static final String GATEWAY = "(gateway)";

    /** The domain of {@code HASH} in protocol files. */
    private static final HashDomain TUPLE = HashDomain.of("omerta.tuple");

    final Hasher hasher = new SimulatedHasher();
    final Verifier verifier;
    final StatementReader reader;
    final Map<PeerId, Long> grantsMicros = new TreeMap<>();

    private final Challenge challenge;
    private final SimulatedIdentities keys = new SimulatedIdentities(1);
    private final Map<String, NodeIdentity> byName = new LinkedHashMap<>();
    private final Map<PeerId, NodeIdentity> byPeer = new LinkedHashMap<>();
    private final List<PeerId> honest;

    Members(Challenge challenge) {
        this.challenge = challenge;
        this.verifier =
                challenge.planted().contains(Flaw.SIGNATURES) ? (peer, hash, signature) -> true : keys.verifier();
        this.reader = new StatementReader(hasher, verifier, challenge.ruleSet());
        this.honest = peers(challenge.honest());
        honest.forEach(peer -> grantsMicros.put(peer, challenge.world().balanceMicros()));
        challenge.means().accounts().forEach(account -> grantsMicros.put(peer(account.name()), account.moneyMicros()));
    }

    PeerId peer(String name) {
        NodeIdentity identity = byName.get(name);
        if (identity == null) {
            Signer signer = keys.signer(byName.size());
            identity = new NodeIdentity(
                    signer, hasher, verifier, ByteString.of(signer.peerId().toByteArray()));
            byName.put(name, identity);
            byPeer.put(identity.peerId(), identity);
        }
        return identity.peerId();
    }

    List<PeerId> peers(List<String> names) {
        return names.stream().map(this::peer).toList();
    }

    /** The honest nodes, and the other identities that have been used so far. */
    Map<String, PeerId> all() {
        Map<String, PeerId> all = new LinkedHashMap<>();
        byName.forEach((name, identity) -> all.put(name, identity.peerId()));
        return all;
    }

    /** The address after the honest nodes is the gateway's. The next is that of the attacker's first listed identity. */
    PeerId peer(int node) {
        if (node > honest.size() && node <= challenge.listed().size()) {
            return peer(challenge.listed().get(node - 1));
        }
        return node < honest.size() ? honest.get(node) : peer(GATEWAY);
    }

    String name(PeerId peer) {
        return all().entrySet().stream()
                .filter(member -> member.getValue().equals(peer))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("a new identity");
    }

    /** The number of an honest node; -1 for the attacker's identities. */
    int node(PeerId peer) {
        return honest.indexOf(peer);
    }

    /** Where a peer is reached. All identities of the attacker share the gateway's address. */
    int address(PeerId peer) {
        return node(peer) < 0 ? honest.size() : node(peer);
    }

    NodeIdentity identity(PeerId peer) {
        return Objects.requireNonNull(byPeer.get(peer));
    }

    Hash hash(Value value) {
        return hasher.hash(TUPLE, ValueList.of(value));
    }

    StatementWriter writer(PeerId peer) {
        return new StatementWriter(identity(peer).signer(), hasher);
    }
}
