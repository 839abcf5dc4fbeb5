package io.omerta.sim.network.shared;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.v3.Founding;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.v3.node.TrustLimits;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.world.Identities;
import io.omerta.sim.network.world.Participants;
import io.omerta.sim.network.world.Self;
import io.omerta.sim.network.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Who is at which address. Places come first, then the shared ledger, and then an address for each member as a guest. */
final class Residents implements Participants {
    /** Identities have the numbers from 0 for members, and these. */
    private static final long STEWARD = -1;

    private static final long VM = -2;

    /** The node of the shared ledger. */
    final int shared;

    final Identities identities;
    final NodeIdentity steward;
    final NodeIdentity vm;
    final Founding founding;

    private final Owners owners;
    private final Cheats cheats;
    private final Supplier<ComputePort> machines;
    private final List<Resident> all = new ArrayList<>();
    private final Map<PeerId, Resident> byId = new LinkedHashMap<>();
    private final @Nullable Resident[] tenants;

    Residents(
            FullNodesSpec spec,
            RuleSet rules,
            long seed,
            Owners owners,
            Cheats cheats,
            Supplier<ComputePort> machines) {
        int places = spec.places().size();
        this.shared = places;
        this.owners = owners;
        this.cheats = cheats;
        this.machines = machines;
        this.tenants = new Resident[places];
        this.identities = new Identities(SessionsSpec.Signing.SIMULATION, seed, places, true);
        this.steward = identities.of(STEWARD);
        this.vm = identities.of(VM);
        Reader reader = new Reader(
                Flaw.network(Hash.of(new byte[Hash.BYTES]), rules, spec.without()),
                identities.hasher(),
                identities.verifier());
        this.founding = Founding.of(reader, steward, List.of(), List.of(steward.peerId()), Collections.emptyMap());
    }

    Resident add(String name) {
        Resident resident = new Resident(all.size(), identities.of(all.size()), name);
        all.add(resident);
        byId.put(resident.id(), resident);
        return resident;
    }

    Resident get(int number) {
        return all.get(number);
    }

    /** Null for the steward, and for an identity that an attacker has made. */
    @Nullable
    Resident find(PeerId id) {
        return byId.get(id);
    }

    /** Null at the shared ledger, and at a place that nobody has had. */
    @Nullable
    Resident at(int address) {
        int guest = address - shared - 1;
        return address < shared ? tenants[address] : guest >= 0 && guest < all.size() ? all.get(guest) : null;
    }

    int address(Resident resident) {
        return resident.place == Resident.NO_PLACE ? shared + 1 + resident.number : resident.place;
    }

    /** The node that has its ledger. */
    int home(Resident resident) {
        return Math.min(address(resident), shared);
    }

    void settle(Resident resident, int place) {
        Optional.ofNullable(tenants[place]).ifPresent(former -> former.place = Resident.NO_PLACE);
        tenants[place] = resident;
        resident.place = place;
        resident.isFaulty = cheats.includes(place);
    }

    /** A member's disk with the present content of the shared ledger. */
    HeapStore diskWith(Resident resident, HeapStore ledger) {
        HeapStore disk = resident.disk;
        if (disk == null) {
            disk = founding.newStore();
            resident.introducedMicros = owners.trustMicros(resident.number);
        }
        disk.replace(ledger, founding.newStore());
        return disk;
    }

    /** Keeps a guest's disk, without the ledger. */
    void putAway(Resident resident, HeapStore disk) {
        HeapStore empty = founding.newStore();
        disk.replace(empty, empty);
        resident.disk = disk;
    }

    LedgerCommand.Reprice limits(Resident resident) {
        long micros = owners.priceMicros(resident.number);
        return new LedgerCommand.Reprice(
                micros,
                TrustLimits.ofAdmission(founding.reader().network().locks().rules(), micros));
    }

    @Override
    public int count() {
        return shared + 1;
    }

    @Override
    public Self self(int address) {
        return selfOf(address, address == shared ? steward : requireNonNull(at(address)).identity);
    }

    @Override
    public Self alias(int node, int number) {
        return selfOf(node, identities.of(VM - (long) number * count() - node));
    }

    private static Self selfOf(int address, NodeIdentity identity) {
        return new Self(address, identity, Chain.begin(World.EPOCH_MILLIS, identity.signer(), identity.hasher()));
    }

    @Override
    public OptionalInt address(PeerId peer) {
        Resident resident = find(peer);
        if (resident == null) {
            return peer.equals(steward.peerId()) ? OptionalInt.of(shared) : OptionalInt.empty();
        }
        return OptionalInt.of(address(resident));
    }

    @Override
    public Optional<PeerId> peer(int address) {
        return address == shared
                ? Optional.of(steward.peerId())
                : Optional.ofNullable(at(address)).map(Resident::id);
    }

    /** A faulty member does not become honest by losing its place. */
    @Override
    public int node(PeerId peer) {
        Resident resident = find(peer);
        return resident != null && resident.isFaulty ? resident.place : Math.min(addressOr(peer, -1), shared);
    }

    @Override
    public @Nullable Conduct conduct(int node) {
        return cheats.conduct(node, this);
    }

    @Override
    public boolean isHonest(int node) {
        return !cheats.includes(node);
    }

    @Override
    public HeapStore newStore() {
        return founding.newStore();
    }

    @Override
    public SortedMap<PeerId, Long> introducedMicros(int address) {
        Resident resident = at(address);
        return resident == null ? Collections.emptySortedMap() : resident.introducedMicros;
    }

    @Override
    public Optional<LedgerCommand.Reprice> price(int address) {
        return Optional.ofNullable(at(address)).map(this::limits);
    }

    @Override
    public UnaryOperator<NativeLibrary> senses(int address) {
        Resident resident = at(address);
        if (resident == null) {
            return UnaryOperator.identity();
        }
        return natives -> natives.changed("omerta.money", "ahead_asked", usual -> (call, arguments) -> {
            long seconds = Math.min(owners.aheadSeconds(resident.number), MoneyTerms.DAY);
            return seconds < 0 ? usual.call(call, arguments) : new Value.Int(1_000 * seconds);
        });
    }

    @Override
    public ComputePort machines(int address) {
        return machines.get();
    }
}
