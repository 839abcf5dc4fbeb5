package io.omerta.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.importer.LateLocks.Late;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LateLocksTest {
    private static Late late(String digit, long heldMicros) {
        return new Late(Hash.ofHex(digit.repeat(64)), PeerId.ofHex(digit.repeat(64)), heldMicros);
    }

    @ParameterizedTest
    @CsvSource({
        // excess, the two payees' gains, and what counts as paid of locks that hold 700 and 300
        "300,   0, 300,   0, 300",
        "300, 300,   0, 300,   0",
        "200, -50, 900,   0, 200",
        "300,   0,   0,   0, 300",
        "800,   0, 300, 500, 300",
        "900,   0,   0, 700, 200",
        "0,   700, 300,   0,   0",
        "-40, 700, 300,   0,   0"
    })
    void theExcessPaysTheLocksOfThoseWhoGotIt(
            long excess, long firstGain, long secondGain, long firstPaid, long secondPaid) {
        Late first = late("1", 700);
        Late second = late("2", 300);

        LateLocks locks = new LateLocks(
                List.of(first, second), excess, Map.of(first.payee(), firstGain, second.payee(), secondGain));

        assertEquals(
                List.of(firstPaid, secondPaid), List.of(locks.paidMicros(first.id()), locks.paidMicros(second.id())));
    }
}
