package io.omerta.node.egress;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** What the networks of all VMs that a node rents have in common: its DNS, what is its home, and their records. For use by several threads. */
public final class ConsumerNetwork {
    /** A crash loses so much of the records. */
    public static final long SAVE_SECONDS = 30;

    private static final JsonMapper JSON = new JsonMapper();

    private static final class Stored {
        final TrafficRecord record;
        long savedChanges;

        Stored(TrafficRecord record) {
            this.record = record;
        }
    }

    final Names names;
    final LocalNames localNames;
    private final Home.Source routes;
    private final Path folder;
    private final Consumer<String> warn;
    private final PublicAddresses addresses;
    private final Map<Hash, Stored> records = new ConcurrentHashMap<>();
    private boolean isFailing;

    ConsumerNetwork(Path folder, Names names, LocalNames localNames, Home.Source routes, Consumer<String> warn)
            throws IOException {
        this.folder = folder;
        this.names = names;
        this.localNames = localNames;
        this.routes = routes;
        this.warn = warn;
        this.addresses = new PublicAddresses(folder.resolve("own-addresses"), warn);
    }

    /** @param folder of the rentals */
    public static ConsumerNetwork in(Path folder, Names names, Consumer<String> warn) throws IOException {
        return new ConsumerNetwork(folder, names, LocalNames.OF_SYSTEM, DefaultRoute::ofSystem, warn);
    }

    public PublicAddresses addresses() {
        return addresses;
    }

    /** For one thread. */
    IntPredicate home() {
        return new Home(addresses::contains, routes, System::nanoTime);
    }

    /** The record of a rental, also after its end. */
    public TrafficRecord traffic(Hash session) {
        return records.computeIfAbsent(session, absent -> new Stored(read(file(session)))).record;
    }

    private Path file(Hash session) {
        return folder.resolve(session.toHex() + ".traffic");
    }

    private TrafficRecord read(Path file) {
        try {
            return Files.exists(file) ? TrafficRecord.of(JSON.readTree(file.toFile())) : new TrafficRecord();
        } catch (IOException | IllegalArgumentException e) {
            warn.accept(file + " cannot be read, so that rental's destinations are listed only from now on");
            return new TrafficRecord();
        }
    }

    public synchronized void forget(Hash session) throws IOException {
        records.remove(session);
        Files.deleteIfExists(file(session));
    }

    /** Writes what has changed. What fails is tried again by the next call. */
    public synchronized void save() {
        try {
            addresses.save();
            for (Map.Entry<Hash, Stored> each : records.entrySet()) {
                Stored stored = each.getValue();
                long changes = stored.record.changes();
                if (changes != stored.savedChanges) {
                    DurableFile.writePrivate(file(each.getKey()), JSON.writeValueAsBytes(stored.record.describe()));
                    stored.savedChanges = changes;
                }
            }
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                warn.accept("the destinations of rented VMs cannot be stored: " + FileTrouble.describe(e));
            }
            isFailing = true;
        }
    }
}
