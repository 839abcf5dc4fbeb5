package io.omerta.protocol.v3.fuzz;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one history. Its seed chooses the kind of world, and all that is drawn. Histories share nothing. */
public final class Fuzzer {
    /**
     * @param events what was drawn, in words
     * @param violation null if every claim has held
     */
    public record Result(
            long seed,
            Map<Count, Long> counts,
            List<String> events,
            @Nullable Violation violation) {}

    private Fuzzer() {}

    public static Result run(long seed, List<Control> without) {
        Club club = new Club(seed, Control.network(without));
        Log log = new Log(club);
        Violation violation = null;
        try {
            worldOf(seed, club, log).run();
        } catch (Violation broken) {
            violation = broken;
        } catch (RuntimeException | AssertionError | StackOverflowError crash) {
            violation = new Violation(
                    Claim.NO_CRASH,
                    crash + " at " + Stream.of(crash.getStackTrace()).limit(3).toList());
        }
        return new Result(seed, log.counts(), log.events(), violation);
    }

    private static World worldOf(long seed, Club club, Log log) {
        return switch (Math.floorMod(seed, 4)) {
            case 0 -> new HonestWorld(club, log);
            case 1 -> new CheatingWorld(club, log);
            case 2 -> new OfficeWorld(club, log, false);
            default ->
                Math.floorMod(seed, 16) == 15
                        ? new Ambush(club, log, Math.floorDiv(seed, 16))
                        : new OfficeWorld(club, log, true);
        };
    }
}
