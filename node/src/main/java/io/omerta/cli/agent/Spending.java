package io.omerta.cli.agent;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.file.DurableFile;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.rental.LockFees;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * What agents have spent, and may spend: a limit for any 24 hours, which starting the server again does not renew. A VM that runs
 * counts with the most that it can cost, and one that has ended with what it cost.
 */
final class Spending {
    /** As long as a machine counts after it was rented. */
    static final Duration SPAN = Duration.ofHours(24);

    private static final JsonMapper JSON = new JsonMapper();
    private static final int HOUR_MILLIS = 3_600_000;

    /** In the key of an extension, after the id of its VM. */
    private static final String EXTENSION = " extended ";

    /** Starts the key of a job that may still spend. Such an entry never expires. */
    private static final String OPEN_JOB = "open job ";

    private static final String SETTLED_JOB = "job ";

    private final Path file;
    private final long limitMicros;
    private final LongSupplier nowMillis;

    /** @param file of all agents of this node */
    Spending(Path file, long limitMicros, LongSupplier nowMillis) {
        this.file = file;
        this.limitMicros = limitMicros;
        this.nowMillis = nowMillis;
    }

    /** A VM that an agent has, or more time for one; a sum counts as one hour. */
    record Entry(long sinceMillis, long millis, long microsPerHour, long feesMicros) {
        static Entry ofTime(long sinceMillis, long seconds, long microsPerHour) {
            long feesMicros = microsPerHour == 0 ? 0 : LockFees.of(seconds);
            return new Entry(sinceMillis, Math.multiplyExact(seconds, 1_000L), microsPerHour, feesMicros);
        }

        static Entry ofSum(long sinceMillis, long micros) {
            return new Entry(sinceMillis, HOUR_MILLIS, micros, 0);
        }

        long micros() {
            // In two parts, as the price times the milliseconds may have more than 64 bits.
            return Math.multiplyExact(microsPerHour / HOUR_MILLIS, millis)
                    + (microsPerHour % HOUR_MILLIS * millis + HOUR_MILLIS - 1) / HOUR_MILLIS
                    + feesMicros;
        }
    }

    private interface Change<T> {
        T apply(Map<String, Entry> entries) throws IOException;
    }

    long limitMicros() {
        return limitMicros;
    }

    long leftMicros() throws IOException {
        return changed(entries -> left(entries));
    }

    /**
     * Sets money aside for a machine before it is rented, at the highest price that is left for it.
     *
     * @param most what the agent would pay an hour
     * @return what an hour may cost
     * @throws ToolException if nothing is left
     */
    long reserve(String key, long seconds, long most) throws IOException {
        return changed(entries -> {
            long left = left(entries);
            long forTime = Math.max(0, left - LockFees.of(seconds));
            long rate = Math.min(most, Math.floorDiv(Math.multiplyExact(forTime, 3_600L), seconds));
            if (left == 0 || (rate < 1 && most > 0)) {
                throw new ToolException("agents may spend " + Amount.text(limitMicros) + " credits in 24 hours, and "
                        + Amount.text(left)
                        + " are left; release a VM, rent for a shorter time, or ask the owner of this node, who"
                        + " sets the limit with --spend");
            }
            entries.put(key, Entry.ofTime(nowMillis.getAsLong(), seconds, rate));
            return rate;
        });
    }

    /** The machine was rented: at this price, and by this name from now on. */
    void rented(String key, String machine, long microsPerHour) throws IOException {
        boolean unused = changed(entries -> {
            Entry reserved = entries.remove(key);
            if (reserved != null) {
                entries.put(machine, Entry.ofTime(reserved.sinceMillis(), reserved.millis() / 1_000, microsPerHour));
            }
            return true;
        });
    }

    /**
     * Sets money aside for more time of a VM. It counts from now until 24 hours after that time begins.
     *
     * @return the key for {@link #notExtended}
     * @throws ToolException if too little is left
     */
    String extend(String machine, long seconds, long microsPerHour) throws IOException {
        return changed(entries -> {
            long from = entries.entrySet().stream()
                    .filter(each -> machineOf(each.getKey()).equals(machine))
                    .mapToLong(each ->
                            each.getValue().sinceMillis() + each.getValue().millis())
                    .max()
                    .orElseGet(nowMillis);
            Entry more = Entry.ofTime(from, seconds, microsPerHour);
            if (more.micros() > left(entries)) {
                throw new ToolException("that time costs " + Amount.text(more.micros())
                        + " credits, and you may still spend " + Amount.text(left(entries))
                        + "; ask for fewer minutes, or ask the owner of this node, who sets the limit with --spend");
            }
            String key = machine + EXTENSION + from;
            entries.put(key, more);
            return key;
        });
    }

    private static String machineOf(String key) {
        return key.split(EXTENSION, 2)[0];
    }

    /** It was not rented after all. */
    void dropped(String key) throws IOException {
        boolean unused = changed(entries -> entries.remove(key) != null);
    }

    /** The time was not added, but the attempt may have burnt a fee. */
    void notExtended(String key, long feesMicros) throws IOException {
        boolean unused = changed(entries -> {
            entries.remove(key);
            if (feesMicros > 0) {
                entries.merge(
                        machineOf(key) + EXTENSION + "in vain",
                        new Entry(nowMillis.getAsLong(), 0, 0, feesMicros),
                        (old, more) -> new Entry(more.sinceMillis(), 0, 0, old.feesMicros() + feesMicros));
            }
            return true;
        });
    }

    /** Lets VMs that have ended count with their costs, by id, in place of their time and their extensions. */
    void ended(Map<String, Long> costsMicros) throws IOException {
        boolean unused = changed(entries -> {
            costsMicros.forEach((machine, micros) -> end(entries, machine, micros));
            return true;
        });
    }

    private void end(Map<String, Entry> entries, String machine, long costMicros) {
        List<String> keys = entries.keySet().stream()
                .filter(key -> machineOf(key).equals(machine))
                .toList();
        if (keys.isEmpty()) {
            return;
        }
        List<Entry> parts = keys.stream().map(entries::remove).toList();
        long now = nowMillis.getAsLong();
        long since = parts.stream()
                .mapToLong(Entry::sinceMillis)
                .filter(millis -> millis <= now)
                .max()
                .orElse(now);
        // If its first time is older than the span, so is a part of its cost.
        long micros = keys.contains(machine)
                ? costMicros
                : Math.min(costMicros, parts.stream().mapToLong(Entry::micros).sum());
        entries.put(keys.contains(machine) ? machine : keys.get(0), Entry.ofSum(since, micros));
    }

    /** What agents have rented, and may use. */
    List<String> machines() throws IOException {
        return changed(entries ->
                entries.keySet().stream().map(Spending::machineOf).distinct().toList());
    }

    /** Sets the spending limit of a job aside, under a key for {@link #jobStarted} or {@link #dropped}. */
    void reserveSum(String key, long micros) throws IOException {
        boolean unused = changed(entries -> {
            long left = left(entries);
            if (left == 0 || micros > left) {
                throw new ToolException("agents may spend " + Amount.text(limitMicros) + " credits in 24 hours, and "
                        + Amount.text(left)
                        + " are left; lower the sum, or ask the owner of this node, who sets the limit with --spend");
            }
            entries.put(key, sum(micros));
            return true;
        });
    }

    private Entry sum(long micros) {
        return Entry.ofSum(nowMillis.getAsLong(), micros);
    }

    void jobStarted(String key, String job, long micros) throws IOException {
        boolean unused = changed(entries -> {
            entries.remove(key);
            entries.put(OPEN_JOB + job, sum(micros));
            return true;
        });
    }

    /** From now on a job counts for 24 hours with its cost or, if that is unknown, with its limit. */
    void jobSettled(String job, OptionalLong micros) throws IOException {
        boolean unused = changed(entries -> {
            Entry open = entries.remove(OPEN_JOB + job);
            if (open != null) {
                entries.put(SETTLED_JOB + job, sum(micros.orElse(open.micros())));
            }
            return true;
        });
    }

    List<String> openJobs() throws IOException {
        return jobs(OPEN_JOB);
    }

    /** The jobs that agents have started and may use. */
    List<String> jobs() throws IOException {
        return jobs(OPEN_JOB, SETTLED_JOB).stream().distinct().toList();
    }

    private List<String> jobs(String... prefixes) throws IOException {
        return changed(entries -> Stream.of(prefixes)
                .flatMap(prefix -> entries.keySet().stream()
                        .filter(key -> key.startsWith(prefix))
                        .map(key -> key.substring(prefix.length())))
                .toList());
    }

    private long left(Map<String, Entry> entries) {
        return Math.max(
                0,
                limitMicros - entries.values().stream().mapToLong(Entry::micros).sum());
    }

    /** Also for a thread that is interrupted, which has to write down what came of its call. */
    private static FileLock lock(FileChannel channel) throws IOException {
        FileLock lock = channel.tryLock();
        while (lock == null) {
            LockSupport.parkNanos(1_000_000);
            lock = channel.tryLock();
        }
        return lock;
    }

    /** One after the other, whichever process it is. */
    private synchronized <T> T changed(Change<T> change) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Path lockFile = file.resolveSibling(file.getFileName() + ".lock");
        try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock unused = lock(channel)) {
            Map<String, Entry> entries = Files.exists(file)
                    ? JSON.readValue(Files.readAllBytes(file), new TypeReference<TreeMap<String, Entry>>() {})
                    : new TreeMap<>();
            Map<String, Entry> before = new TreeMap<>(entries);
            long now = nowMillis.getAsLong();
            entries.entrySet()
                    .removeIf(each -> !each.getKey().startsWith(OPEN_JOB)
                            && now - each.getValue().sinceMillis()
                                    > Math.max(SPAN.toMillis(), each.getValue().millis()));
            T result = change.apply(entries);
            if (!entries.equals(before)) {
                DurableFile.write(file, JSON.writeValueAsBytes(entries));
            }
            return result;
        }
    }
}
