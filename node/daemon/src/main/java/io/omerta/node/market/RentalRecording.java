package io.omerta.node.market;

import io.omerta.node.earnings.EarningsFile;
import io.omerta.node.earnings.RentalRecord;
import io.omerta.node.host.HostClock;
import io.omerta.node.rent.api.RentalServices;
import io.omerta.node.rent.provider.RentalLog;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Carries the rentals of a running node, in both directions, into its history. The owner's own VMs are left out. */
final class RentalRecording {
    /** A crash loses at most so many seconds of a running rental. */
    private static final int STEPS_PER_SAVE = 60;

    private final EarningsFile file;
    private final RentalLog hosted;
    private final RentalServices office;
    private final HostClock clock;
    private final Consumer<String> warn;
    private long steps;
    private boolean isFinished;

    RentalRecording(
            EarningsFile file, RentalLog hosted, RentalServices office, HostClock clock, Consumer<String> warn) {
        this.warn = warn;
        this.file = file;
        this.hosted = hosted;
        this.office = office;
        this.clock = clock;
    }

    /** To be called every second. */
    synchronized void step() {
        try {
            if (!isFinished && (observe() || ++steps % STEPS_PER_SAVE == 0)) {
                file.save();
            }
        } catch (RuntimeException e) {
            warn.accept("rentals cannot be recorded: " + e.getMessage());
        }
    }

    synchronized void finish() {
        isFinished = true;
        boolean unused = observe();
        file.save();
    }

    private boolean observe() {
        long nowMillis = clock.wallNanos() / 1_000_000;
        List<RentalRecord> reported = Stream.concat(hosted.report(nowMillis).stream(), office.used().stream())
                .filter(rental -> !office.isOwner(rental.peer()))
                .toList();
        return file.rentals().observe(reported, nowMillis, ZoneId.systemDefault());
    }
}
