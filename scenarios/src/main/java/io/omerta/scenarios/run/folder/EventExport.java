package io.omerta.scenarios.run.folder;

import io.omerta.reports.data.JoinedCsv;
import io.omerta.scenarios.data.ReplicationTables;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.ReplicationRecord;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.zip.ZipException;

/**
 * Writes every event or rental of a run, in order. Each replication writes a part of its own while it runs; the parts are joined at the
 * end, since gzip files can be joined end to end.
 */
public final class EventExport implements RunContext.TraceSinks {
    /** Name of the joined file. */
    public static final String NAME = "events.jsonl.gz";

    private static final String SHARD_ADVICE = "; copy it again, or delete its shard file and rerun that shard";
    private static final String RENTALS = "rentals.csv.gz";

    private final Path directory;
    private final ReplicationLogs logs;
    private final Scenario scenario;
    private final List<String> variants;
    private final TreeMap<Place, Path> parts = new TreeMap<>();

    /** Where events stand in the joined file. */
    private record Place(int variant, int replication) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            return variant == other.variant
                    ? Integer.compare(replication, other.replication)
                    : Integer.compare(variant, other.variant);
        }
    }

    public EventExport(Path directory, Scenario scenario) {
        this(directory, scenario, ReplicationLogs.EVENTS);
    }

    public EventExport(Path directory, Scenario scenario, ReplicationLogs logs) {
        this.logs = logs;
        this.directory = directory;
        this.scenario = scenario;
        List<String> names =
                new ArrayList<>(scenario.variants().stream().map(Variant::name).toList());
        this.variants = names.isEmpty() ? List.of("") : names;
    }

    @Override
    public ScenarioReplication.TraceWatch of(String variant) {
        return logs.watch(scenario, variant, replication -> {
            Place place = new Place(variants.indexOf(variant), replication);
            Path part = directory.resolve(
                    String.format(Locale.ROOT, ".events-%06d-%06d", place.variant(), place.replication()));
            synchronized (parts) {
                parts.put(place, part);
            }
            return part;
        });
    }

    /** The files that were asked for, of the replications that finished. */
    public List<RunFiles> files(List<ReplicationRecord> finished, KnownReplications known) {
        List<RunFiles> files = new ArrayList<>();
        if (logs.rentals()) {
            files.add(new RunFiles(RENTALS, folder -> joinRentals(finished, known)));
        }
        if (logs.events()) {
            files.add(new RunFiles(NAME, folder -> join(finished, known)));
        }
        return files;
    }

    private void joinRentals(List<ReplicationRecord> finished, KnownReplications known) throws IOException {
        List<JoinedCsv.Part> tables = new ArrayList<>();
        for (ReplicationRecord record : finished) {
            String variant = record.variant();
            int replication = record.trace().index();
            Path own = parts.get(new Place(variants.indexOf(variant), replication));
            tables.add(new JoinedCsv.Part(
                    own == null
                            ? before("rentals", ReplicationLogs::rentalsBeside, variant, replication, known)
                            : ReplicationLogs.rentalsBeside(own),
                    ReplicationTables.origin(scenario.name(), record.variant(), record.trace()),
                    Map.of()));
        }
        try {
            JoinedCsv.write(directory.resolve(RENTALS), tables);
        } catch (JoinedCsv.DamagedException damaged) {
            throw new InvalidInputException(damaged.getMessage() + SHARD_ADVICE, damaged);
        }
    }

    /**
     * Joins the parts of the replications that finished, and drops the others.
     *
     * @param finished replications whose results are reported
     * @param known has the events of those that were run before
     */
    public void join(List<ReplicationRecord> finished, KnownReplications known) throws IOException {
        TreeSet<Place> wanted = new TreeSet<>();
        finished.forEach(record -> wanted.add(
                new Place(variants.indexOf(record.variant()), record.trace().index())));
        try (OutputStream joined = Files.newOutputStream(directory.resolve(NAME))) {
            for (Place place : wanted) {
                String variant = variants.get(place.variant());
                Path part = parts.get(place);
                if (part == null) {
                    copy(before("events", file -> file, variant, place.replication(), known), variant, joined);
                } else {
                    Files.copy(part, joined);
                    Files.delete(part); // or the disk would have to hold all events twice
                }
            }
        }
        for (Path part : parts.values()) {
            Files.deleteIfExists(part);
        }
    }

    private static void copy(Path file, String variant, OutputStream joined) throws IOException {
        try {
            EventLog.copy(file, variant, joined);
        } catch (EOFException | ZipException damaged) {
            throw new InvalidInputException(file + " is truncated or damaged" + SHARD_ADVICE, damaged);
        }
    }

    /** @param beside finds the log from the place of the events */
    private Path before(
            String log, UnaryOperator<Path> beside, String variant, int replication, KnownReplications known) {
        Path events = known.events(KnownReplications.key(scenario.variant(variant)), replication);
        Path file = events == null ? null : beside.apply(events);
        if (file == null || !Files.isRegularFile(file)) {
            throw new InvalidInputException("the " + log + " of replication " + replication
                    + (variant.isEmpty() ? "" : " of " + variant) + " are missing"
                    + (file == null
                            ? ""
                            : ": " + file + " is missing; copy the event folders together with the shard files"));
        }
        return file;
    }
}
