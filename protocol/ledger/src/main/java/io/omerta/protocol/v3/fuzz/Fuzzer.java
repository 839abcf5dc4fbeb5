package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.rules.RuleSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one history. Its seed chooses the kind of world, and all that is drawn. Histories share nothing. */
public final class Fuzzer {
    /**
     * @param events what was drawn, in words
     * @param moves those that have begun; as the only ones, they give the same history
     * @param held the claims that this kind of world checks; empty after a violation
     * @param violation null if every claim has held
     */
    public record Result(
            long seed,
            Map<Count, Long> counts,
            List<String> events,
            List<Script.Move> moves,
            List<Claim> held,
            @Nullable Violation violation) {}

    /** No history has more honest members. */
    public static final int MEMBERS_MAX = 8;

    private Fuzzer() {}

    public static Result run(long seed, List<Control> without) {
        return run(seed, without, null, Spectator.NONE);
    }

    /** @param only the moves that stay, or null for all */
    public static Result run(long seed, List<Control> without, @Nullable List<Script.Move> only, Spectator spectator) {
        return run(seed, RuleSet.STANDARD, without, only, spectator);
    }

    /** Its moves are timed for the shortest grace period, which replaces that of the rules. */
    public static Result run(
            long seed, RuleSet rules, List<Control> without, @Nullable List<Script.Move> only, Spectator spectator) {
        Club club = new Club(seed, Control.network(rules, without));
        club.spectator = spectator;
        spectator.began(club);
        Log log = new Log(club, new Script(club.draws, only));
        List<Claim> held = List.of();
        Violation violation = null;
        try {
            World world = worldOf(seed, club, log);
            world.run();
            held = Stream.concat(World.CLAIMS.stream(), world.ownClaims().stream())
                    .sorted()
                    .toList();
        } catch (Violation broken) {
            violation = broken;
        } catch (RuntimeException | AssertionError | StackOverflowError crash) {
            violation = new Violation(
                    Claim.NO_CRASH,
                    crash + " at " + Stream.of(crash.getStackTrace()).limit(3).toList());
        }
        return new Result(seed, log.counts(), log.events(), log.script.made(), held, violation);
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
