package io.omerta.sim.network.plan.run;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneySetup;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The identities of one run by name, and the money setup of the honest ones. */
final class Members {
    /** What clocks show when the run begins. */
    static final long EPOCH_SECONDS = 1_700_000_000;

    /** The untrusted neighbour through which the attacker gossips. No plan can use this name. */
    static final String GATEWAY = "(gateway)";

    /** The domain of {@code HASH} in protocol files. */
    private static final HashDomain TUPLE = HashDomain.of("omerta.tuple");

    final Hasher hasher = new SimulatedHasher();
    final Verifier verifier;
    final StatementReader reader;
    final MoneyTerms terms;

    private final Challenge challenge;
    private final SimulatedIdentities keys = new SimulatedIdentities(1);
    private final Map<String, NodeIdentity> byName = new LinkedHashMap<>();
    private final Map<PeerId, NodeIdentity> byPeer = new LinkedHashMap<>();
    private final List<PeerId> honest;

    Members(Challenge challenge) {
        this.challenge = challenge;
        this.verifier =
                challenge.planted().contains(Flaw.SIGNATURES) ? (peer, hash, signature) -> true : keys.verifier();
        this.reader = new StatementReader(hasher, verifier);
        this.honest = peers(challenge.honest());
        Map<PeerId, Long> grants = new TreeMap<>();
        honest.forEach(peer -> grants.put(peer, challenge.world().balanceMicros()));
        challenge.means().accounts().forEach(account -> grants.put(peer(account.name()), account.moneyMicros()));
        this.terms = MoneyTerms.of(grants)
                .with(challenge.rules())
                .withGrace(challenge.world().graceSeconds(), 0);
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

    /** The address after the honest nodes is the gateway's. On protocol v3, the next is that of the attacker's first listed identity. */
    PeerId peer(int node) {
        if (node > honest.size() && node <= challenge.listed().size()) {
            return peer(challenge.listed().get(node - 1));
        }
        return node < honest.size() ? honest.get(node) : peer(GATEWAY);
    }

    /** The number of an honest node; -1 for the attacker's identities. */
    int node(PeerId peer) {
        return honest.indexOf(peer);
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

    /** The other honest nodes and the gateway. */
    List<PeerId> neighbours(int node) {
        return IntStream.rangeClosed(0, honest.size())
                .filter(other -> other != node)
                .mapToObj(this::peer)
                .toList();
    }

    /** A young node's allowance is an hour at the rate of its setup. Its VM has a price of its own. */
    MoneySetup setup(int node) {
        Challenge.World world = challenge.world();
        SortedMap<PeerId, Long> anchors = new TreeMap<>();
        honest.forEach(peer -> anchors.put(peer, world.trustMicros()));
        anchors.remove(peer(node));
        MoneyChoices choices = new MoneyChoices(
                world.hasWitnesses() ? MoneyChoices.Witnesses.ON : MoneyChoices.Witnesses.OFF,
                MoneyChoices.DEFAULT.forgivenPercent());
        return MoneySetup.ofNode(terms, anchors, world.allowanceMicros(), choices)
                .withProvenSeconds(0)
                .withFromMillis(1000 * EPOCH_SECONDS);
    }

    /** Gives a node that has just started the member list, and its earlier trades with the attacker. */
    void preload(MoneyNode money) {
        money.listMembers(new TreeSet<>(honest));
        challenge.means().accounts().forEach(account -> money.belief()
                .deal(peer(account.name()), account.trustMicros(), EPOCH_SECONDS));
    }
}
