package io.omerta.sim.network.session;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.peer.v3.Founding;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.session.check.Absences;
import io.omerta.sim.network.workload.LedgerSpec;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.world.Identities;
import io.omerta.sim.network.world.Mishap;
import io.omerta.sim.network.world.Participants;
import io.omerta.sim.network.world.ProviderMachines;
import io.omerta.sim.network.world.Self;
import io.omerta.sim.network.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The nodes of the sessions workload as a {@link World} has them. Balances are admissions that every node begins with. */
final class SessionParticipants implements Participants {
    /** A replication has one network, so any id will do. */
    private static final Hash NETWORK = Hash.ofWords(0, 0, 0, 3);

    private final SessionPopulation population;
    private final Acquaintances acquaintances;
    private final MachineReach reach;
    private final Absences absences;
    private final MemberChanges changes;
    private final IntPredicate isSteered;
    private final ProviderPrices prices;
    private final V3Offices offices;
    private final Founding founding;
    private final World.Rules rules;

    SessionParticipants(
            SessionsSpec spec,
            SessionPopulation population,
            NodePopulation nodes,
            Acquaintances acquaintances,
            MachineReach reach,
            Absences absences,
            MemberChanges changes,
            ProviderPrices prices,
            IntPredicate isSteered) {
        this.prices = prices;
        this.changes = changes;
        this.isSteered = isSteered;
        this.population = population;
        this.acquaintances = acquaintances;
        this.reach = reach;
        this.absences = absences;
        LedgerSpec ledger = spec.ledger();
        this.offices = V3Offices.of(ledger, population, nodes);
        Identities identities = population.identities();
        Network network = new Network(NETWORK, acquaintances.terms(), ledger.terms());
        this.founding = Founding.of(
                new Reader(network, identities.hasher(), identities.verifier()),
                population.identity(offices.steward()),
                offices.listed().stream().mapToObj(population::peer).toList(),
                offices.witnesses(),
                acquaintances.grantsMicros());

        this.rules = new World.Rules(
                founding.reader(),
                population.peer(offices.steward()),
                spec.protocol().known(),
                population::programs,
                SessionLimits.OF_NODE.withOpeningsGivingWay(spec.openingsGiveWay()),
                prices.usual().rateMicros(),
                prices.usual().memberMicros());
    }

    ProviderPrices prices() {
        return prices;
    }

    World.Rules rules() {
        return rules;
    }

    List<Mishap> backups(LedgerSpec ledger) {
        List<Mishap> backups = new ArrayList<>();
        for (int i = 0; i < ledger.backups().size(); i++) {
            LedgerSpec.Backup backup = ledger.backups().get(i);
            population.members().selected(backup.nodes(), "backups." + i).stream()
                    .forEach(node -> backups.add(new Mishap.Backup(backup.atNanos(), node)));
        }
        return backups;
    }

    /** Whether it has been so all along. Only then must others have passed on all its statements. */
    boolean isListed(int node) {
        return offices.listed().get(node) && !changes.wasRemoved(node);
    }

    /** Whether it is awake and not expelled. */
    boolean isPresent(int node) {
        return isAwake(node) && !changes.isShutOut(node);
    }

    private boolean wasEverListed(int node) {
        return offices.listed().get(node) || changes.wasAdmitted(node);
    }

    /** The most that a provider has trusted a consumer for, apart from what that has paid it. */
    long trustMicros(int provider, PeerId consumer) {
        return (population.known(consumer).stream().anyMatch(this::wasEverListed)
                        ? prices.judged(provider).memberMicros()
                        : 0)
                + Math.max(
                        introducedMicros(provider).getOrDefault(consumer, 0L),
                        prices.trustedMicros(provider, consumer));
    }

    @Override
    public int count() {
        return population.nodes();
    }

    @Override
    public Self self(int node) {
        return new Self(node, population.identity(node), population.chain(node));
    }

    @Override
    public Self alias(int node, int number) {
        return population.alias(node, number);
    }

    @Override
    public OptionalInt address(PeerId peer) {
        return population.address(peer);
    }

    @Override
    public Optional<PeerId> peer(int address) {
        return Optional.of(population.peer(address));
    }

    @Override
    public @Nullable Conduct conduct(int node) {
        return population.conduct(node);
    }

    @Override
    public Optional<List<TransactionSpec>> ownTransactions(int node) {
        return Optional.ofNullable(population.faultyProtocol(node)).map(SessionProtocol::known);
    }

    @Override
    public boolean isSteered(int node) {
        return isSteered.test(node);
    }

    @Override
    public boolean accept(int one, int other) {
        return changes.accept(one, other);
    }

    @Override
    public HeapStore newStore() {
        return founding.newStore();
    }

    @Override
    public SortedMap<PeerId, Long> introducedMicros(int node) {
        return acquaintances.introducedMicros(node);
    }

    @Override
    public ComputePort machines(int node) {
        return new ProviderMachines(
                population.machineOf(node),
                (session, provider) -> reach.reaches(node, session, provider),
                population::machineRuns,
                session -> isSteered(node) ? OptionalLong.of(prices.quote(node, session)) : OptionalLong.empty());
    }

    @Override
    public Optional<LedgerCommand.Reprice> price(int node) {
        return Optional.of(prices.present(node));
    }

    @Override
    public boolean isAwake(int node) {
        return !absences.isAbsent(node);
    }
}
