package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.scenarios.model.InvalidInputException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class MachineWishOptionsTest {
    private static long seconds(String... arguments) {
        return CommandLine.populateCommand(new MachineWishOptions(), arguments)
                .command()
                .path("seconds")
                .asLong();
    }

    @Test
    void aMachineIsRentedForAnHourOrAsOneOfTwoOptionsSays() {
        assertEquals(3600, seconds());
        assertEquals(1800, seconds("--time", "30min"));
        assertEquals(7200, seconds("--hours", "2"));
        assertThrows(InvalidInputException.class, () -> seconds("--hours", "2", "--time", "1h"));
        assertThrows(InvalidInputException.class, () -> seconds("--hours", "0"));
    }
}
