package io.omerta.sim.network.session;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.PeerIndex;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.Engine;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.PeerDirectory;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.fault.NodeSelection;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.world.Identities;
import io.omerta.sim.network.world.Self;
import io.omerta.sim.network.world.World;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Who takes part: identities, roles, and what each had and knew when the run begins. Identities and chains are made when they are first
 * asked for.
 */
final class SessionPopulation implements PeerDirectory {
    /** What clocks show when the run begins. */
    static final long EPOCH_MILLIS = World.EPOCH_MILLIS;

    /** When the chains of all nodes began. */
    private static final long BORN_MILLIS = EPOCH_MILLIS - TimeUnit.DAYS.toMillis(120);

    /** Chains that all nodes together remember. */
    private static final int SEGMENTS_MAX = 4096;

    /** Payloads that all nodes together remember of those that came as bytes, and as many results of functions. */
    private static final int MESSAGES_MAX = 1024;

    private final SessionsSpec spec;
    private final Identities identities;
    private final Membership members;
    private final Map<Integer, NodeIdentity> machineIdentities = new LinkedHashMap<>();
    private final @Nullable NodeIdentity[] identity;
    private final PeerIndex addresses = new PeerIndex();

    /** The nodes of identities that owners have made during the run. */
    private final PeerIndex aliases = new PeerIndex();

    private final int[] consumers;
    private final int[] providers;

    /** Who signs in the place of consumers that leave. */
    private final int[] meters;

    /** Of each node, from 1; 0 for a node in none. */
    private final int[] community;

    private final @Nullable Conduct[] conducts;
    private final @Nullable SessionProtocol[] protocols;

    /** The entry of {@code faulty} that each faulty node follows. */
    private final Map<Integer, Integer> faultyEntries = new LinkedHashMap<>();

    private final Map<Integer, Set<Integer>> namedProviders = new LinkedHashMap<>();
    private final Map<Integer, List<Integer>> providersKnown = new LinkedHashMap<>();
    private final @Nullable Chain[] chains;
    private final RandomStreams streams;
    private final @Nullable MachineLives machines;

    /** @param machines how the providers' machines live, or null if they are always there */
    SessionPopulation(
            SessionsSpec spec, NodePopulation population, RandomStreams streams, @Nullable MachineLives machines) {
        this.machines = machines;
        int nodes = population.nodes();
        this.spec = spec;
        this.streams = streams;
        this.members = new Membership(spec.metered(), population, streams);
        this.identities = new Identities(spec.signing(), streams.seed(), nodes, defers(spec));
        this.identity = new NodeIdentity[nodes];

        NodeSelection selection = new NodeSelection(population);
        this.consumers = selected(selection, spec.roles().consumers(), "sessions.consumers");
        this.providers = selected(selection, spec.roles().providers(), "sessions.providers");

        SessionsSpec.Absence absence = spec.metered().absence();
        this.meters = absence == null ? new int[0] : selected(selection, absence.meters(), "sessions.meters");
        this.community = new int[nodes];
        for (int i = 0; i < spec.roles().communities().size(); i++) {
            for (int node : selected(selection, spec.roles().communities().get(i), "sessions.communities." + i)) {
                community[node] = community[node] == 0 ? i + 1 : community[node];
            }
        }
        this.conducts = new Conduct[nodes];
        this.protocols = new SessionProtocol[nodes];

        for (int i = 0; i < spec.faulty().size(); i++) {
            SessionsSpec.Faulty faulty = spec.faulty().get(i);
            for (int node : selected(selection, faulty.nodes(), "sessions.faulty." + i)) {
                if (conducts[node] == null) {
                    conducts[node] = faulty.behaviour();
                    faultyEntries.put(node, i);
                    protocols[node] = faulty.protocol();
                }
            }
        }
        for (SessionsSpec.Lock lock : spec.locks()) {
            namedProviders
                    .computeIfAbsent(population.indexOf(lock.consumer()), consumer -> new LinkedHashSet<>())
                    .add(population.indexOf(lock.provider()));
        }

        this.chains = new Chain[nodes];
    }

    /** A trace of bytes looks at every signature and chain at once: to defer them would only take memory. */
    private static boolean defers(SessionsSpec spec) {
        return spec.trace() == SessionsSpec.Traced.VALUES && spec.engine() != Engine.REFERENCE;
    }

    private int[] selected(NodeSelection selection, NodeSelector selector, String purpose) {
        return selection.select(selector, streams.stream(purpose), new BitSet()).stream()
                .toArray();
    }

    int nodes() {
        return identity.length;
    }

    Membership members() {
        return members;
    }

    Identities identities() {
        return identities;
    }

    NodeIdentity identity(int node) {
        NodeIdentity known = identity[node];
        if (known == null) {
            known = identities.of(node);
            identity[node] = known;
            addresses.put(known.peerId(), node);
        }
        return known;
    }

    /** For all nodes that run these transactions to share. */
    Programs programs(List<TransactionSpec> transactions) {
        return Programs.of(transactions, identities.hasher(), identities.verifier(), SEGMENTS_MAX, MESSAGES_MAX)
                .runBy(spec.engine())
                .deferring(defers(spec));
    }

    PeerId peer(int node) {
        return identity(node).peerId();
    }

    /** The identity that the machine of a provider has. */
    NodeIdentity machineOf(int provider) {
        return machineIdentities.computeIfAbsent(provider, node -> identities.of((long) nodes() + node));
    }

    /** Where a peer is reached, under whatever name. */
    @Override
    public OptionalInt address(PeerId peer) {
        int node = addressOr(peer, PeerIndex.NONE);
        return node == PeerIndex.NONE ? OptionalInt.empty() : OptionalInt.of(node);
    }

    @Override
    public int addressOr(PeerId peer, int otherwise) {
        int known = addresses.of(peer);
        int node = known == PeerIndex.NONE ? aliases.of(peer) : known;
        return node == PeerIndex.NONE ? otherwise : node;
    }

    @Override
    public PeerId shared(PeerId peer) {
        int node = addresses.of(peer);
        return node == PeerIndex.NONE ? peer : peer(node);
    }

    /** The node of a peer that was there before the run. */
    OptionalInt known(PeerId peer) {
        int node = addresses.of(peer);
        return node == PeerIndex.NONE ? OptionalInt.empty() : OptionalInt.of(node);
    }

    /**
     * Makes one more identity for a node. Nobody has met it, and it owns nothing.
     *
     * @param number of the identity among the further ones of the node, from 1
     */
    Self alias(int node, int number) {
        NodeIdentity alias = identities.of((1L + number) * nodes() + node);
        aliases.put(alias.peerId(), node);
        return new Self(node, alias, begun(alias));
    }

    /** What all nodes together were given, micro-credits. */
    long givenMicros() {
        return members.originals() * spec.balanceMicros();
    }

    /** What a peer was ever given, micro-credits. */
    long incomeMicros(PeerId peer) {
        int node = addresses.of(peer);
        return node != PeerIndex.NONE && members.isOriginal(node) ? spec.balanceMicros() : 0;
    }

    /** Whether a provider has a machine when it says so. */
    boolean serves(PeerId provider) {
        int node = addresses.of(provider);
        return node == PeerIndex.NONE || conducts[node] != Behaviour.IDLE_PROVIDER;
    }

    /** Whether the machine of a session is there. */
    boolean machineRuns(Hash session) {
        return machines == null || machines.runs(session);
    }

    int[] consumers() {
        return consumers.clone();
    }

    /** Who signs in the place of consumers that leave; none if they stay. */
    List<PeerId> meters() {
        return Arrays.stream(meters).mapToObj(this::peer).toList();
    }

    /** How a node misbehaves, or null if it is honest. */
    @Nullable
    Conduct conduct(int node) {
        return conducts[node];
    }

    /** The nodes that follow an entry of {@code faulty}. */
    List<Integer> faultyNodes(int entry) {
        return faultyEntries.keySet().stream()
                .filter(node -> Objects.equals(faultyEntries.get(node), entry))
                .toList();
    }

    /** The transactions that a faulty node runs in place of everybody's, null if it does not. */
    @Nullable
    SessionProtocol faultyProtocol(int node) {
        return protocols[node];
    }

    /** The owner of a node wants it to misbehave; what the scenario says of faulty nodes no longer holds for it. */
    void misbehave(int node, Conduct conduct) {
        conducts[node] = conduct;
        faultyEntries.remove(node);
        protocols[node] = null;
    }

    /** Whether a consumer can know it as a provider. */
    boolean isProvider(int node) {
        return Arrays.stream(providers).anyMatch(provider -> provider == node)
                || namedProviders.values().stream().anyMatch(named -> named.contains(node));
    }

    /** Whether a node knows providers. */
    boolean isConsumer(int node) {
        return Arrays.binarySearch(consumers, node) >= 0 || namedProviders.containsKey(node);
    }

    /** The providers that a consumer knows: some drawn, and those that a lock of it names. */
    List<Integer> providersOf(int consumer) {
        return providersKnown.computeIfAbsent(consumer, this::drawnProviders);
    }

    private List<Integer> drawnProviders(int consumer) {
        Set<Integer> known = new LinkedHashSet<>(namedProviders.getOrDefault(consumer, new LinkedHashSet<>()));
        known.addAll(drawn(providers, consumer, spec.roles().providersKnown(), "sessions.providers-known"));
        return List.copyOf(known);
    }

    /** Other nodes that a node can have met, drawn without replacement; all if there are no more. */
    private List<Integer> drawn(int[] from, int except, int count, String purpose) {
        RandomStream stream = streams.stream(purpose, except);
        IntPredicate isEligible = node -> node != except && canMeet(node, except);
        if (from.length > spec.roles().shuffledMax()) {
            return Draws.oneByOne(from, isEligible, count, stream);
        }
        return community[except] == 0
                ? Draws.byShuffling(from, except, count, stream)
                : Draws.byShuffling(from, isEligible, count, stream);
    }

    private boolean canMeet(int one, int other) {
        return community[one] == community[other] || community[one] == 0 || community[other] == 0;
    }

    /** The chain that a node has when the run begins. */
    Chain chain(int node) {
        Chain chain = chains[node];
        if (chain == null) {
            chain = begun(identity(node));
            chains[node] = chain;
        }
        return chain;
    }

    private Chain begun(NodeIdentity owner) {
        return Chain.begin(BORN_MILLIS, owner.signer(), identities.hasher());
    }

    /** What other hosts need to begin like these nodes. */
    SessionFounding founding() {
        return new SessionFounding(
                IntStream.range(0, nodes()).mapToObj(identities::privateKey).toList(), EPOCH_MILLIS);
    }
}
