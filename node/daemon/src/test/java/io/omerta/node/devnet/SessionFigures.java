package io.omerta.node.devnet;

import io.omerta.node.host.HostClock;
import io.omerta.node.peer.SessionBook;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Measures sessions between live nodes on this computer: how long a consumer waits, and how much is said for it. */
public final class SessionFigures {
    /** Takes a line for each figure. */
    @FunctionalInterface
    public interface Table {
        void print(String what, double value, String unit, String expected);
    }

    private static final int CONSUMER = 1;
    private static final int PROVIDER = 2;
    private static final int SESSIONS = 7;
    private static final long HOUR_MILLIS = 3_600_000;

    /** When machines of sessions came to their states, by transaction, role and state. */
    private static final class Times implements SessionBook.Listener {
        final Map<String, Long> nanos = new ConcurrentHashMap<>();

        @Override
        public void moved(SessionKey session, Configuration machine) {
            nanos.putIfAbsent(
                    session.transaction() + " " + session.role() + " "
                            + machine.state().name(),
                    System.nanoTime());
        }
    }

    private SessionFigures() {}

    /** Prints medians of sessions between acquaintances, each with a process in place of a machine. */
    public static void measure(Table table) throws Exception {
        Path folder = Files.createTempDirectory("omerta-figures-");
        List<Double> waits = new ArrayList<>();
        List<Double> machines = new ArrayList<>();
        List<Double> locks = new ArrayList<>();
        try (Devnet devnet = Devnet.found(folder, Devnet.NODES_MIN)) {
            devnet.start(System.err, null, HostClock.system());
            devnet.awaitConnections();
            List<Member> members = devnet.members();
            Owners owners = new Owners(members, 120_000);
            for (int i = 0; i < SESSIONS; i++) {
                ByteString salt =
                        ByteString.of(ByteBuffer.allocate(8).putLong(i).array());
                var session = SessionId.of(members.get(CONSUMER).id(), salt, new Sha256Hasher());
                Times times = new Times();
                members.get(CONSUMER).peer().book().listen(times);
                members.get(PROVIDER).peer().book().listen(times);
                long asked = System.nanoTime();
                owners.trigger(
                        CONSUMER,
                        new SessionKey("00@2", session, "Consumer"),
                        "lock",
                        salt,
                        members.get(PROVIDER).id(),
                        new Value.Int(1_000_000),
                        new Value.Int(2_000_000),
                        new Value.Timestamp(System.currentTimeMillis() + HOUR_MILLIS),
                        ValueList.of());
                SessionKey used = new SessionKey("01@2", session, "Consumer");
                owners.awaitState(CONSUMER, used, "METERED");
                owners.trigger(CONSUMER, used, "stop", new Value.EnumMember("DONE"));
                owners.awaitState(CONSUMER, new SessionKey("02@3", session, "Consumer"), "PAID");
                double whole = millis(times, "01@2 Consumer METERED", asked);
                double machine =
                        millis(times, "01@2 Provider RUNNING_OUT", 0) - millis(times, "01@2 Provider STARTING", 0);
                waits.add(whole);
                machines.add(machine);
                locks.add(whole - machine);
            }
        } finally {
            delete(folder);
        }
        table.print("request to first second of service, median", median(waits), "ms", "");
        table.print("  of it the machine's own start", median(machines), "ms", "a process with a JVM");
        table.print("  of it lock, signatures and receipts", median(locks), "ms", "below 1000");
    }

    private static double millis(Times times, String place, long sinceNanos) {
        return (times.nanos.getOrDefault(place, sinceNanos) - sinceNanos) / 1e6;
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().skip(values.size() / 2).findFirst().orElse(0.0);
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> content = Files.walk(folder)) {
            for (Path path : content.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
