package io.omerta.scenarios.shard;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.FoundReplication;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.sim.study.ReplicationFindings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Everything that the parts of one study have found. */
public final class FoundParts implements KnownReplications {
    private static final String WITH = "--with";

    private static final int MOST_NAMED = 10;

    private final List<PartReader> parts;
    private final Map<ReplicationKey, PartReader> places = new LinkedHashMap<>();

    /** The stored name of each run, where another commit has named it differently. */
    private Map<String, String> storedRuns = Map.of();

    private FoundParts(List<PartReader> parts) {
        this.parts = parts;
        parts.forEach(part -> part.keys().forEach(key -> places.putIfAbsent(key, part)));
    }

    /**
     * Reads parts.
     *
     * @param places files of parts, or folders that hold some
     * @throws InvalidInputException if there are none, or they are of different studies
     */
    public static FoundParts read(List<Path> places) {
        List<PartReader> parts = new ArrayList<>();
        for (Path file : files(places)) {
            PartReader part = open(file);
            if (!parts.isEmpty() && !parts.get(0).header().isSameStudy(part.header())) {
                throw new InvalidInputException(file + " does not belong to the study of "
                        + parts.get(0).file() + ": it "
                        + parts.get(0).header().difference(part.header()));
            }
            parts.add(part);
        }
        return new FoundParts(parts);
    }

    private static List<Path> files(List<Path> places) {
        List<Path> files = new ArrayList<>();
        for (Path place : places) {
            if (!Files.isDirectory(place)) {
                files.add(place);
                continue;
            }
            try (Stream<Path> inside = Files.list(place)) {
                List<Path> found = inside.filter(file -> file.toString().endsWith(PartFile.ENDING))
                        .sorted()
                        .toList();
                if (found.isEmpty()) {
                    throw new InvalidInputException(
                            place + " holds no completed shard; a shard's file name ends with " + PartFile.ENDING);
                }
                files.addAll(found);
            } catch (IOException e) {
                throw InvalidInputException.ofFile("cannot read " + place, e);
            }
        }
        return files;
    }

    private static PartReader open(Path file) {
        PartReader part;
        try {
            part = PartReader.open(file);
        } catch (NoSuchFileException e) {
            throw new InvalidInputException(
                    "there is no " + file + "; name the folder that \"--shard\" has printed, or its files", e);
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot read " + file, e);
        }
        if (part == null) {
            throw new InvalidInputException(file + " is not a shard of a study; run one with --shard 1/4, for example");
        }
        return part;
    }

    public StudyHeader header() {
        return parts.get(0).header();
    }

    /** The command that ran the parts, as it finds its files from here. */
    public List<String> command() {
        List<String> command = new ArrayList<>();
        String before = "";
        for (String argument : header().command()) {
            if (argument.startsWith(WITH + "=")) {
                command.add(WITH + "=" + fromHere(argument.substring(WITH.length() + 1)));
            } else {
                command.add(before.equals(WITH) || argument.equals(header().asked()) ? fromHere(argument) : argument);
            }
            before = argument;
        }
        return command;
    }

    /** The scenario files as they were when the parts were run; without copies, the file that the command names. */
    public List<Path> scenarioFiles() {
        List<Path> kept =
                StudyFiles.scenarios(parts.get(0).file().toAbsolutePath().resolveSibling(""));
        return kept.isEmpty() ? List.of(Path.of(fromHere(header().asked()))) : kept;
    }

    /** The findings of each run in the order of its replications, by the run's stored name. */
    SortedMap<String, List<ReplicationFindings>> findings() {
        SortedMap<String, List<ReplicationFindings>> runs = new TreeMap<>();
        places.keySet().stream()
                .sorted(Comparator.comparingInt(ReplicationKey::replication))
                .forEach(key -> runs.computeIfAbsent(key.run(), any -> new ArrayList<>())
                        .add(Objects.requireNonNull(find(key.run(), key.replication()))
                                .findings()));
        return runs;
    }

    private String fromHere(String file) {
        Path directory = Path.of(header().directory());
        Path place = StudyFiles.place(parts.get(0).file().toAbsolutePath().resolveSibling(""), directory, file);
        Path here = Path.of("").toAbsolutePath();
        return here.equals(directory) && place.equals(directory.resolve(file))
                ? file
                : place.startsWith(here) ? here.relativize(place).toString() : place.toString();
    }

    /**
     * Makes sure that a program can merge the shards.
     *
     * @throws InvalidInputException if another program ran them, and their layout is unknown or some are missing
     */
    public void requireProgram(String program) {
        String theirs = header().program();
        boolean isComplete = places.size() >= header().replications();
        if (!theirs.equals(program) && !(isComplete && header().opensInOtherPrograms())) {
            throw new InvalidInputException(parts.get(0).file() + " was written by another build (" + theirs + ", not "
                    + program + "), and only that build can merge its shards; use it, or rerun the study: "
                    + header().commandLine());
        }
    }

    /**
     * Lets shards of another commit answer for this program's plan of the same study.
     *
     * @param progress is told of replications that are run again to identify a variant
     * @throws InvalidInputException if they cannot be assigned with certainty
     */
    public void assignTo(StudyPlan plan, Consumer<String> progress) {
        storedRuns = new RunNames(this, parts, plan, progress).stored();
    }

    /**
     * Makes sure that nothing is missing.
     *
     * @throws InvalidInputException with the parts to be run again
     */
    public void requireAll() {
        int missing = header().replications() - places.size();
        if (missing <= 0) {
            return;
        }
        int count = Shard.parse(header().part()).count();
        TreeSet<Integer> absent = new TreeSet<>();
        for (int number = 1; number <= count; number++) {
            absent.add(number);
        }
        List<String> damaged = new ArrayList<>();
        for (PartReader part : parts) {
            Shard shard = Shard.parse(part.header().part());
            if (shard.count() == count && part.isComplete()) {
                absent.remove(shard.number());
            } else if (shard.count() == count && damaged.size() < MOST_NAMED) {
                damaged.add("\n" + part.file() + " is truncated or damaged; its intact replications will not be rerun");
            }
        }
        throw new InvalidInputException(missing + " of " + header().replications() + " " + header().tasks()
                + " are missing, " + named(absent, count) + String.join("", damaged));
    }

    private String named(SortedSet<Integer> absent, int count) {
        String numbers = absent.stream().limit(MOST_NAMED).map(String::valueOf).collect(Collectors.joining(", "));
        return "those of shard " + numbers
                + (absent.size() > MOST_NAMED ? " and " + (absent.size() - MOST_NAMED) + " more" : "")
                + " of " + count + "; run them with: " + header().commandLine() + " --shard "
                + absent.first() + "/" + count;
    }

    /** A record of a study whose tasks are no replications. It must be there: see {@link #requireAll}. */
    public byte[] content(ReplicationKey key) {
        PartReader part = Objects.requireNonNull(places.get(key), key::toString);
        try {
            return part.content(key);
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot read " + part.file(), e);
        }
    }

    @Override
    public @Nullable Path events(String run, int replication) {
        ReplicationKey key = new ReplicationKey(storedRuns.getOrDefault(run, run), replication);
        PartReader part = places.get(key);
        return part == null ? null : PartEvents.file(PartFile.events(part.file()), key);
    }

    @Override
    public @Nullable FoundReplication find(String run, int replication) {
        ReplicationKey key = new ReplicationKey(storedRuns.getOrDefault(run, run), replication);
        PartReader part = places.get(key);
        try {
            return part == null ? null : part.read(key);
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot read " + part.file(), e);
        }
    }
}
