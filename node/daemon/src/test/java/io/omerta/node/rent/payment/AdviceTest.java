package io.omerta.node.rent.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a rental that ends soon gives up a renewal for whose lock the provider waits. */
class AdviceTest {
    @Test
    void underV3OnlyAbsentWitnessesEndARenewal() {
        Advice advice = new V3Advice();

        assertEquals("", advice.notFirmSoon(Optional.empty()), "the lock is firm already");
        assertEquals("", advice.notFirmSoon(Optional.of(new Payment.HoldUp("ann has to testify", true))));
        assertEquals("ann is away", advice.notFirmSoon(Optional.of(new Payment.HoldUp("ann is away", false))));
    }

    @Test
    void underV2ALockAlwaysNeedsTwoHours() {
        assertTrue(new V2Advice().notFirmSoon(Optional.empty()).contains("two hours"));
    }
}
