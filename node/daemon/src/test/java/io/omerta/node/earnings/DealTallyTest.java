package io.omerta.node.earnings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.wallet.Trade;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DealTallyTest {
    private static final Hash CONFIRMED = Hash.ofWords(0, 0, 0, 1);
    private static final Hash OPEN = Hash.ofWords(0, 0, 0, 2);
    private static final Hash LATER = Hash.ofWords(0, 0, 0, 3);

    /** As release 0.5 stored it. */
    private static final String STORED =
            """
            {"past_until_seconds": 9,
             "past_income": {"rental_micros": 0, "rental_seconds": 0, "other_micros": 20},
             "past_spending": {"rental_micros": 250000, "rental_seconds": 900, "other_micros": 0},
             "deals": {
              "%s": {"rental_micros": 1000000, "rental_seconds": 1800, "other_micros": 0, "income": true, "kept_until_seconds": 99},
              "%s": {"rental_micros": 1000000, "rental_seconds": 1800, "other_micros": 0, "income": true, "kept_until_seconds": 99},
              "%s": {"rental_micros": 0, "rental_seconds": 0, "other_micros": 7, "income": true, "kept_until_seconds": 99}}}
            """
                    .formatted(CONFIRMED.toHex(), OPEN.toHex(), LATER.toHex());

    @Test
    void whatTheLedgerHasTakenOverIsLeftOutAlsoAfterARestart() throws IOException {
        DealTally tally =
                DealTally.read(DealTally.read(new JsonMapper().readTree(STORED)).toJson());
        Map<Hash, Long> paidBefore = Map.of(CONFIRMED, Long.MAX_VALUE, OPEN, 500_000L, LATER, 0L);

        assertEquals(new Trade(1_500_000, 2_700, 20), tally.income(paidBefore::get));
        assertEquals(new Trade(250_000, 900, 0), tally.spending(paidBefore::get));
    }
}
