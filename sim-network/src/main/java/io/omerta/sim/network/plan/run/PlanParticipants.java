package io.omerta.sim.network.plan.run;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.peer.v3.Founding;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.world.Mishap;
import io.omerta.sim.network.world.Participants;
import io.omerta.sim.network.world.Self;
import io.omerta.sim.network.world.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The honest nodes of a challenge as a {@link World} has them. The attacker is the outsider. */
final class PlanParticipants implements Participants {
    private final Arena arena;
    private final Challenge challenge;
    private final Members members;
    private final Founding founding;

    PlanParticipants(Arena arena) {
        this.arena = arena;
        this.challenge = arena.challenge;
        this.members = arena.members;
        this.founding = Founding.of(
                arena.reader,
                members.identity(members.peer(arena.roster.steward())),
                members.peers(challenge.listed()),
                members.peers(arena.roster.witnesses()),
                members.grantsMicros.entrySet().stream()
                        .filter(grant -> grant.getValue() > 0)
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Long::sum, TreeMap::new)));
    }

    /** A young node's allowance is an hour at the rate of its setup. Its VM has a price of its own. */
    World world() {
        World.Rules rules = new World.Rules(
                arena.reader,
                members.peer(arena.roster.steward()),
                arena.transactions,
                transactions -> Programs.of(transactions, members.identity(members.peer(0))),
                SessionLimits.OF_NODE,
                challenge.world().allowanceMicros(),
                arena.memberTrustMicros());
        List<Mishap> absences = challenge.world().offline().stream()
                .<Mishap>map(period -> new Mishap.Absence(
                        TimeUnit.SECONDS.toNanos(period.fromSeconds()),
                        period.isDeparture() ? Mishap.NEVER : TimeUnit.SECONDS.toNanos(period.untilSeconds()),
                        period.node(),
                        false))
                .toList();
        return new World(this, rules, World.Wiring.complete(count(), 0, false), absences);
    }

    @Override
    public int count() {
        return arena.nodes();
    }

    @Override
    public Self self(int node) {
        NodeIdentity identity = members.identity(members.peer(node));
        return new Self(node, identity, Chain.begin(World.EPOCH_MILLIS, identity.signer(), members.hasher));
    }

    @Override
    public OptionalInt address(PeerId peer) {
        return OptionalInt.of(members.address(peer));
    }

    @Override
    public Optional<PeerId> peer(int address) {
        return Optional.of(members.peer(address));
    }

    @Override
    public HeapStore newStore() {
        return founding.newStore();
    }

    @Override
    public SortedMap<PeerId, Long> introducedMicros(int node) {
        SortedMap<PeerId, Long> trusted = new TreeMap<>();
        members.peers(challenge.honest())
                .forEach(peer -> trusted.put(peer, challenge.world().trustMicros()));
        challenge
                .means()
                .accounts()
                .forEach(account -> trusted.put(members.peer(account.name()), account.trustMicros()));
        trusted.remove(members.peer(node));
        trusted.values().removeIf(micros -> micros == 0);
        return trusted;
    }

    @Override
    public ComputePort machines(int node) {
        return new ComputePort() {
            @Override
            public Optional<Signature> answer(Hash session, ByteString nonce) {
                return Optional.of(members.identity(members.peer(node))
                        .signer()
                        .sign(ComputeNatives.statement(session, nonce, members.hasher)));
            }

            @Override
            public boolean isConnected(Hash session, PeerId provider) {
                return arena.hires.contains(session) || arena.sessions.isReachable(session);
            }

            @Override
            public OptionalLong hourlyMicros(Hash session, PeerId consumer) {
                return OptionalLong.of(challenge.world().rateMicros());
            }
        };
    }

    @Override
    public void outsiderReceives(Envelope envelope) {
        arena.sessions.receive(envelope);
    }
}
