package io.omerta.sim.network.session;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.peer.v3.Founding;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.workload.LedgerSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The founding of a simulated network, and the disks of its nodes. Balances are admissions that every node begins with. */
final class V3Nodes {
    /** A replication has one network, so any id will do. */
    private static final Hash NETWORK = Hash.ofWords(0, 0, 0, 3);

    /** The journal of sessions, and the store of each peer that the node runs. Only a faulty node runs several. */
    private record Disk(List<byte[]> journal, List<HeapStore> stores) {
        Disk copy(List<byte[]> laterJournal) {
            List<byte[]> whole = new ArrayList<>(journal);
            whole.addAll(laterJournal);
            return new Disk(
                    whole, new ArrayList<>(stores.stream().map(HeapStore::copy).toList()));
        }
    }

    private final SessionPopulation population;
    private final Acquaintances acquaintances;
    private final V3Offices offices;
    private final Founding founding;
    private final long rateMicros;
    private final long memberMicros;

    /** The journal is that of the last restore. The host has what was written since. */
    private final Map<Integer, Disk> disks = new LinkedHashMap<>();

    private final Map<Integer, Disk> backups = new LinkedHashMap<>();

    /** By node: how many peers it has made since it started. */
    private final int[] peers;

    V3Nodes(
            SessionsSpec spec,
            LedgerSpec ledger,
            SessionPopulation population,
            NodePopulation nodes,
            Acquaintances acquaintances) {
        this.population = population;
        this.acquaintances = acquaintances;
        this.offices = V3Offices.of(ledger, population, nodes);
        this.peers = new int[population.nodes()];
        this.rateMicros = spec.arrivals().hourlyRateMicros();
        this.memberMicros =
                Price.ofSeconds(ledger.memberTrustNanos() / VirtualTime.SECOND, rateMicros, MoneyTerms.AMOUNT_MAX);
        Identities identities = population.identities();
        Network network = new Network(NETWORK, acquaintances.terms(), ledger.terms());
        this.founding = Founding.of(
                new Reader(network, identities.hasher(), identities.verifier()),
                population.identity(offices.steward()),
                offices.listed().stream().mapToObj(population::peer).toList(),
                offices.witnesses(),
                acquaintances.grantsMicros());
    }

    V3Offices offices() {
        return offices;
    }

    Reader reader() {
        return founding.reader();
    }

    /** What a provider trusts a consumer for when the run begins. */
    long trustMicros(int provider, PeerId consumer) {
        boolean isListed = population.known(consumer).stream().anyMatch(offices.listed()::get);
        return (isListed ? memberMicros : 0)
                + acquaintances.introducedMicros(provider).getOrDefault(consumer, 0L);
    }

    /** A node starts, and its peers are made next. */
    void starts(int node) {
        peers[node] = 0;
    }

    /** Of the next peer that a starting node makes. */
    LedgerSetup nextSetup(int node, V3Observer observer) {
        return setup(node, peers[node]++).withObserver(observer);
    }

    LedgerSetup setup(int node, int peer) {
        List<HeapStore> stores = disk(node).stores;
        while (stores.size() <= peer) {
            stores.add(founding.newStore());
        }
        return LedgerSetup.of(founding, stores.get(peer), rateMicros)
                .withIntroduced(acquaintances.introducedMicros(node))
                .withMemberTrustMicros(memberMicros);
    }

    private Disk disk(int node) {
        return disks.computeIfAbsent(node, unused -> new Disk(List.of(), new ArrayList<>()));
    }

    /** Whether the host's journal is the whole one. */
    boolean hasWholeJournal(int node) {
        return disk(node).journal.isEmpty();
    }

    /** Starts a machine on the journal of its last restore, followed by the host's. */
    Machine onDisk(int node, Machine machine) {
        List<byte[]> restored = disk(node).journal;
        if (restored.isEmpty()) {
            return machine;
        }
        return (nowNanos, input, effects) -> {
            if (input instanceof Input.Start start) {
                List<byte[]> journal = new ArrayList<>(restored);
                journal.addAll(start.journal());
                machine.on(nowNanos, new Input.Start(journal), effects);
            } else {
                machine.on(nowNanos, input, effects);
            }
        };
    }

    /** @param journal as the host has it now */
    void backUp(int node, List<byte[]> journal) {
        backups.put(node, disk(node).copy(journal));
    }

    /** Replaces a lost disk by the latest backup, or by an empty one. Returns the statements on it. */
    Archive restore(int node) {
        Disk backup = backups.getOrDefault(node, new Disk(List.of(), List.of()));
        Disk disk = backup.copy(List.of());
        if (disk.stores.isEmpty()) {
            disk.stores.add(founding.newStore());
        }
        disk.stores.forEach(store -> LedgerSetup.markRestored(store));
        disks.put(node, disk);
        return new Archive(disk.stores.getFirst().copy(), reader());
    }
}
