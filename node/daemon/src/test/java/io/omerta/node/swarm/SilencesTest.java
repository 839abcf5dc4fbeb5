package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SilencesTest {

    private static final String GIVEN_UP = "it has not answered for a minute";
    private static final int HOUR_TICKS = 7_200;

    private final List<String> said = new ArrayList<>();
    private ShellFleet fleet;
    private Fleet.Machine machine;
    private Silences silences;
    private long tick;

    @BeforeEach
    void rent(@TempDir Path folder) throws IOException {
        fleet = new ShellFleet(folder);
        fleet.add(1, 1);
        fleet.add(2, 1);
        machine = fleet.rent(ShellFleet.peer(1), line -> {});
        silences = new Silences(fleet, said::add);
    }

    private String troubleAfter(int ticks) throws IOException {
        for (int i = 0; i < ticks; i++) {
            silences.look(List.of(machine), tick++);
        }
        return silences.trouble(machine);
    }

    @Test
    void aMachineIsGivenUpWhileOthersAnswer() throws IOException {
        fleet.silent.add(machine.provider());

        assertEquals("", troubleAfter(Silences.PATIENCE_TICKS));
        assertEquals(GIVEN_UP, troubleAfter(1));
        assertEquals(List.of(), said);
    }

    @Test
    void silencesDoNotAddUp() throws IOException {
        for (int i = 0; i < 5; i++) {
            fleet.silent.add(machine.provider());
            assertEquals("", troubleAfter(Silences.PATIENCE_TICKS));
            fleet.silent.clear();
            assertEquals("", troubleAfter(1));
        }
    }

    @Test
    void aMachineHasTimeToBeReachedAgainAfterAnHourWithoutANetwork() throws IOException {
        fleet.isCutOff = true;
        fleet.silent.add(machine.provider());
        assertEquals("", troubleAfter(HOUR_TICKS + 1));
        assertEquals(1, said.size(), "" + said);

        fleet.isCutOff = false;

        assertEquals("", troubleAfter(Silences.RETURN_TICKS - 1));
        assertEquals(GIVEN_UP, troubleAfter(1));
    }
}
