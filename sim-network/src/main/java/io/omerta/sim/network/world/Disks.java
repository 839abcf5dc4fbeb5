package io.omerta.sim.network.world;

import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.sim.network.host.SimHost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The ledgers on the disks of nodes, and the backups of whole disks. The host keeps the present journals. */
final class Disks {
    /** @param stores one for each peer that the node runs. Only a faulty node runs several. */
    private record Backup(List<byte[]> journal, List<HeapStore> stores) {}

    private final Supplier<HeapStore> newStore;
    private final SimHost host;
    private final Map<Integer, List<HeapStore>> present = new LinkedHashMap<>();
    private final Map<Integer, TreeMap<Long, Backup>> backups = new LinkedHashMap<>();

    Disks(Supplier<HeapStore> newStore, SimHost host) {
        this.newStore = newStore;
        this.host = host;
    }

    /** That of a node's first peer. */
    HeapStore store(int node) {
        return stores(node).getFirst();
    }

    /** @param peer at most one more than any before */
    HeapStore store(int node, int peer, Supplier<HeapStore> ifNew) {
        List<HeapStore> stores = stores(node);
        if (peer == stores.size()) {
            stores.add(ifNew.get());
        }
        return stores.get(peer);
    }

    private List<HeapStore> stores(int node) {
        return present.computeIfAbsent(node, first -> new ArrayList<>(List.of(newStore.get())));
    }

    private TreeMap<Long, Backup> backups(int node) {
        return backups.computeIfAbsent(node, first -> new TreeMap<>());
    }

    /** Another owner's disk takes the place of a node's, and of its backups. */
    void replace(int node, HeapStore store) {
        present.put(node, new ArrayList<>(List.of(store)));
        backups.remove(node);
        host.replaceJournal(node, List.of());
    }

    void backUp(int node, long nowNanos) {
        backups(node).put(nowNanos, new Backup(host.journal(node), copies(stores(node))));
    }

    /** Puts back the last backup until a time, or else a new disk. Returns when that backup was made. */
    OptionalLong restore(int node, long untilNanos) {
        Map.Entry<Long, Backup> last = backups(node).floorEntry(untilNanos);
        Backup backup = last == null ? new Backup(List.of(), List.of(newStore.get())) : last.getValue();
        present.put(node, copies(backup.stores()));
        stores(node).forEach(LedgerSetup::markRestored);
        host.replaceJournal(node, backup.journal());
        return last == null ? OptionalLong.empty() : OptionalLong.of(last.getKey());
    }

    private static List<HeapStore> copies(List<HeapStore> stores) {
        return stores.stream().map(HeapStore::copy).collect(Collectors.toCollection(ArrayList::new));
    }
}
