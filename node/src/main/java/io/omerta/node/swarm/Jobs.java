package io.omerta.node.swarm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The jobs of a node, each in its folder; those that are not over go on when the node begins. For use by several threads. */
public final class Jobs implements AutoCloseable {
    private static final String ORDER = "job.json";
    private static final long TICK_MILLIS = 500;

    /** For how long the results of what is over are kept. */
    private static final long KEPT_MILLIS = 30L * 86_400_000;

    private final Path folder;
    private final Function<JobOrder, Fleet> fleets;
    private final Map<String, Job> jobs = new ConcurrentSkipListMap<>();

    private Jobs(Path folder, Function<JobOrder, Fleet> fleets) {
        this.folder = folder;
        this.fleets = fleets;
    }

    /**
     * Goes on with all jobs.
     *
     * @param fleets gives a job its machines
     * @param log is told which job cannot be read
     */
    public static Jobs open(Path folder, Function<JobOrder, Fleet> fleets, Consumer<String> log) throws IOException {
        Jobs all = new Jobs(Files.createDirectories(folder), fleets);
        try (Stream<Path> files = Files.list(folder)) {
            for (Path each : files.filter(Files::isDirectory).toList()) {
                try {
                    JobOrder order = JobOrder.read(each.resolve(ORDER));
                    Job job = all.start(order, each);
                    if (job.state() != Job.State.RUNNING
                            && System.currentTimeMillis() - order.sinceMillis() > KEPT_MILLIS) {
                        all.forget(order.id());
                    }
                } catch (IOException | RuntimeException e) {
                    log.accept("the job in " + each + " does not go on: " + e.getMessage());
                }
            }
        }
        return all;
    }

    /** Whether a folder has the job of an id, opened or not. */
    public static boolean isKept(Path folder, String id) {
        return Files.isDirectory(folder.resolve(id));
    }

    private Job start(JobOrder order, Path own) throws IOException {
        Job job = Job.start(order, own, fleets.apply(order), TICK_MILLIS);
        jobs.put(order.id(), job);
        return job;
    }

    /** Begins a job. */
    public Job begin(JobOrder order) throws IOException {
        Path own = Files.createDirectory(folder.resolve(order.id()));
        order.write(own.resolve(ORDER));
        return start(order, own);
    }

    /** All that are known, the oldest first. */
    public List<Job> all() {
        return jobs.values().stream()
                .sorted(Comparator.comparingLong(job -> job.order().sinceMillis()))
                .toList();
    }

    /** Drops a job that is over, with its results. */
    public void forget(String id) throws IOException {
        Job job = jobs.remove(id);
        if (job != null) {
            job.close();
            try (Stream<Path> content = Files.walk(folder.resolve(id))) {
                for (Path path : content.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (Job job : jobs.values()) {
            job.close();
        }
    }
}
