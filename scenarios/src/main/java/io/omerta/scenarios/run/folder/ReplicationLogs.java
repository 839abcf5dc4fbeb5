package io.omerta.scenarios.run.folder;

import io.omerta.reports.data.CsvWriter;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.ScenarioReplication.TraceWatch;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.study.Reporting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What each replication writes while it runs, because it may not fit into memory. */
public record ReplicationLogs(boolean events, boolean rentals) {
    public static final ReplicationLogs EVENTS = new ReplicationLogs(true, false);

    public boolean isAny() {
        return events || rentals;
    }

    /** @throws InvalidInputException if the scenario has no such log */
    public void requireOf(Scenario scenario) {
        Stream<Scenario> all = scenario.variants().isEmpty()
                ? Stream.of(scenario)
                : scenario.variants().stream().map(Variant::scenario);
        if (rentals
                && !all.allMatch(each -> each.subject() instanceof Subject.Economy economy
                        && economy.study().type().equals("nodes"))) {
            throw new InvalidInputException("--rentals needs an economy of type nodes, and " + scenario.name()
                    + " is none; omit it: a run of full nodes always writes sessions.csv.gz");
        }
    }

    /** Where the rentals of a replication are, given the place of its events. */
    static Path rentalsBeside(Path events) {
        return events.resolveSibling(String.valueOf(events.getFileName()).replace(".jsonl.gz", "") + ".csv.gz");
    }

    /**
     * Writes the logs of a variant's replications.
     *
     * @param scenario with all of its variants
     * @param places the file of events for each replication
     */
    public TraceWatch watch(Scenario scenario, String variant, IntFunction<Path> places) {
        return new TraceWatch() {
            @Override
            public AutoCloseable watch(int replication, EventKernel kernel) throws Exception {
                return watch(replication, kernel, Reporting.NONE);
            }

            @Override
            public AutoCloseable watch(int replication, EventKernel kernel, Reporting model) {
                Path place = places.apply(replication);
                AutoCloseable first = rentals ? new RentalLog(rentalsBeside(place)).of(model) : () -> {};
                AutoCloseable second =
                        events ? EventLog.write(place, scenario, variant, replication, kernel, model) : () -> {};
                return () -> {
                    try (first) {
                        second.close();
                    }
                };
            }
        };
    }

    /** The rentals of one replication, without the columns that say which it is. */
    private static final class RentalLog implements Consumer<List<String>>, AutoCloseable {
        private final Path file;
        private @Nullable CsvWriter table;

        /** Kept until the end: thrown within an event, it would count as a failure of the model. */
        private @Nullable IOException failure;

        RentalLog(Path file) {
            this.file = file;
        }

        RentalLog of(Reporting model) {
            model.listRentals(this);
            return this;
        }

        @Override
        public void accept(List<String> row) {
            if (failure != null) {
                return;
            }
            try {
                if (table == null) {
                    Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
                    table = CsvWriter.compressed(file, row);
                } else {
                    table.row(row);
                }
            } catch (IOException e) {
                failure = e;
            }
        }

        @Override
        public void close() {
            try {
                if (table != null) {
                    table.close();
                }
            } catch (IOException e) {
                failure = e;
            }
            if (failure != null) {
                throw new EventLog.UnwritableException("rentals", file, failure);
            }
        }
    }
}
