package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs real nodes through drawn worlds: honest ones on even seeds, cheating ones on odd seeds. {@code -Domerta.v3.worlds=N} and {@code
 * -Domerta.v3.seed=FIRST} choose others.
 */
class FuzzTest {
    private static final int WORLDS = Integer.getInteger("omerta.v3.worlds", 12);
    private static final long FIRST_SEED = Long.getLong("omerta.v3.seed", 0);

    private static void run(long seed, int days, World.Control control, Map<String, Long> seen) {
        (seed % 2 == 0 ? new HonestWorld(seed, control, seen) : new CheatingWorld(seed, control, seen)).run(days);
    }

    @Test
    void ledgersAgreeWithPlainSumsAndNoFirmPaymentIsLost() {
        Map<String, Long> seen = new TreeMap<>();
        List<String> failures = new ArrayList<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + WORLDS; seed++) {
            try {
                run(seed, World.DAYS, World.Control.NONE, seen);
            } catch (AssertionError | RuntimeException failure) {
                failures.add("seed " + seed + ": " + failure + " at "
                        + Stream.of(failure.getStackTrace())
                                .filter(frame -> frame.getClassName().contains("omerta"))
                                .limit(3)
                                .toList());
            }
        }
        System.out.println(WORLDS + " worlds: " + seen);
        assertEquals("", String.join("\n", failures));
        for (String event : List.of("restores", "contested slots", "firm payments", "double spends")) {
            assertTrue(WORLDS < 12 || seen.getOrDefault(event, 0L) >= WORLDS, "too few " + event + ": " + seen);
        }
    }

    /** Each search begins at a seed that has failed before, which only saves time. */
    @ParameterizedTest
    @CsvSource({
        "NO_REPEAT, 0, an honest balance is wrong",
        "NO_TOP_UP, 2, an honest balance is wrong",
        "FIRM_ALONE, 1, a firm payment was lost",
        "MAJORITY, 1, a firm payment was lost",
        "VOTE_AGAIN, 3, a firm payment was lost",
        "EARLY_RELEASE, 7, a firm payment was lost",
        "HASTY_STEWARD, 23, a firm payment was lost",
        "UNSIGNED, 1, a firm payment was lost",
        "NO_SEAL, 1, a sealed payment was lost",
        "NO_PIN, 1, a former steward created money"
    })
    void eachControlBreaksItsClaim(World.Control control, long firstSeed, String claim) {
        for (long seed = firstSeed; seed < firstSeed + 200; seed += 2) {
            try {
                // Attacks succeed within days, while honest mishaps are rare.
                run(seed, seed % 2 == 0 ? World.DAYS : World.DAYS / 3, control, new TreeMap<>());
            } catch (AssertionError failure) {
                if (String.valueOf(failure.getMessage()).startsWith(claim)) {
                    System.out.println(control + " fails at seed " + seed);
                    return;
                }
            }
        }
        throw new AssertionError("100 worlds with " + control + " never said: " + claim);
    }
}
