package io.omerta.node.earnings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.rules.RuleSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DailyPriceTest {
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    /** Each call is a restart. */
    private long price(long day, long holding) throws IOException {
        DailyPrice daily = new DailyPrice(RuleSet.STANDARD, folder.resolve("price"), warnings::add);
        daily.update(new DailyPrice.Reading(day, holding, 160));
        return daily.price().micros(10_000);
    }

    @Test
    void aPriceRisesAtOnceAndFallsOnceOnEachDayOnline() throws IOException {
        assertEquals(9_700, price(1, 0));
        assertEquals(9_700, price(1, 800));
        assertEquals(50_000, price(2, 800));
        assertEquals(48_500, price(40, 0));
        assertEquals(48_000, price(41, 768));
    }

    @Test
    void aPriceNeverRoundsToAFreeLeaseOrAGiftAndNeverOverflows() {
        BalancePrice lowest = new BalancePrice(0.0101).nextDay(0, 160);

        assertEquals(
                List.of(0L, 2L, 2L, 10_000L),
                Stream.of(0, 1, 100, 1_000_000).map(lowest::micros).toList());
        assertEquals(
                MoneyTerms.RATE_MAX, lowest.nextDay(MoneyTerms.AMOUNT_MAX, 1).micros(MoneyTerms.RATE_MAX));
    }

    @Test
    void aDamagedFileIsReportedAndReplaced() throws IOException {
        for (String content : List.of("", "{", "{\"factor\": -1}")) {
            Files.writeString(folder.resolve("price"), content);
            assertEquals(9_700, price(1, 0));
        }
        assertEquals(3, warnings.size());
    }

    @Test
    void aMistypedGrantLeavesNoHighPriceBehind() throws IOException {
        new DailyPrice(RuleSet.STANDARD, folder.resolve("price"), warnings::add)
                .update(new DailyPrice.Reading(1, 320, 2));

        assertEquals(20_000, price(2, 320));
    }
}
