package io.omerta.sim.network.club;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.session.Engine;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.session.Identities;
import io.omerta.sim.network.session.SessionWorkload;
import io.omerta.sim.network.session.history.Dossier;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** The members of one club, with their common terms and the connections between them. */
final class Club {
    static final long GRANT_MICROS = 100_000_000;
    static final long RATE_MICROS = 6_000_000;

    private static final int CACHED_MAX = 1_024;

    final ClubSpec spec;
    final ClubPlan plan;
    final Network network;
    final Identities identities;
    final MoneyTerms terms;
    final Programs programs;
    final StatementReader reader;
    final Reader ledgerReader;
    final Dossier dossier = new Dossier(this::node);

    private final List<Member> members = new ArrayList<>();
    private final Map<PeerId, Integer> numbers = new LinkedHashMap<>();

    Club(ClubSpec spec, Network network, RandomStreams streams) {
        this.spec = spec;
        this.network = network;
        this.plan = new ClubPlan(spec, network.nodes(), streams);
        this.identities = new Identities(SessionsSpec.Signing.SIMULATION, streams.seed(), plan.size(), false);
        this.programs = Programs.of(
                        spec.protocol().known(), identities.hasher(), identities.verifier(), CACHED_MAX, CACHED_MAX)
                .runBy(Engine.FAST);
        this.reader = new StatementReader(identities.hasher(), identities.verifier());

        HeapStore shared = new HeapStore();

        for (int node = 0; node < plan.size(); node++) {
            members.add(new Member(
                    node,
                    identities.of(node),
                    identities.of((long) plan.size() + node),
                    streams.stream("club.patience", node).nextBoolean(),
                    shared.sibling()));
            numbers.put(peer(node), node);

            member(node).isGranted = node < plan.founders()
                    || streams.stream("club.grant", node)
                            .nextBernoulli(spec.ledger().newcomerGrant());
        }
        Set<MoneyRule> rules = EnumSet.allOf(MoneyRule.class);
        spec.without().forEach(rules::remove);
        this.terms =
                MoneyTerms.ofGrace((long) spec.graceDays() * MoneyTerms.DAY).with(rules);
        LedgerTerms ledger =
                new LedgerTerms(LedgerTerms.STANDARD.feeMicros(), spec.ledger().without());
        this.ledgerReader = new Reader(
                new io.omerta.protocol.v3.statement.Network(Hash.of(new byte[Hash.BYTES]), terms, ledger),
                identities.hasher(),
                identities.verifier());
    }

    /** A member has just put back its backup or its keys. */
    void lostDisk(int node) {
        member(node).lossMinutes.add(minute());
        dossier.restored(node, new Archive(member(node).store.copy(), ledgerReader)::holds);
    }

    Member member(int node) {
        return members.get(node);
    }

    long nowNanos() {
        return network.kernel().now();
    }

    int minute() {
        return (int) (nowNanos() / VirtualTime.MINUTE);
    }

    AddressBook addresses() {
        return new AddressBook() {
            @Override
            public OptionalInt address(PeerId peer) {
                int node = node(peer);
                return node < 0 ? OptionalInt.empty() : OptionalInt.of(node);
            }

            @Override
            public Optional<PeerId> peer(int address) {
                return Optional.of(Club.this.peer(address));
            }
        };
    }

    int count() {
        return members.size();
    }

    String name(int node) {
        return network.population().id(node);
    }

    PeerId peer(int node) {
        return member(node).identity.peerId();
    }

    int node(PeerId peer) {
        return numbers.getOrDefault(peer, -1);
    }

    long clockSeconds(long timeNanos) {
        return SessionWorkload.clockMillis(timeNanos) / 1_000;
    }

    /** Ends the run if a ledger is unsound. */
    void requireInvariants() {
        for (Member member : members) {
            Optional.ofNullable(member.peer)
                    .map(Peer::ledger)
                    .ifPresent(ledger -> ledger.requireInvariants(name(member.node)));
        }
    }
}
