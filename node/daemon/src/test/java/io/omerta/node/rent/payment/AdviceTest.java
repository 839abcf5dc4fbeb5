package io.omerta.node.rent.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a rental that ends soon gives up a renewal for whose lock the provider waits. */
class AdviceTest {
    @Test
    void onlyAbsentWitnessesEndARenewal() {

        assertEquals("", Advice.notFirmSoon(Optional.empty()), "the lock is firm already");
        assertEquals("", Advice.notFirmSoon(Optional.of(new Payment.HoldUp("ann has to testify", true))));
        assertEquals("ann is away", Advice.notFirmSoon(Optional.of(new Payment.HoldUp("ann is away", false))));
    }
}
