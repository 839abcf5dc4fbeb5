package io.omerta.protocol.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RunningTimersTest {
    @Test
    void exactlyTheTimersThatRunAreFoundHoweverTheirNamesCollide() {
        SplittableRandom random = new SplittableRandom(5);
        RunningTimers timers = new RunningTimers();
        Map<Long, Long> runs = new TreeMap<>();
        for (long run = 0; run < 20_000; run++) {
            long name = ((long) random.nextInt(6) << 40) + random.nextInt(-4, 20);
            int place = timers.named(name);
            Long started = runs.remove(name);
            if (started == null) {
                assertEquals(RunningTimers.NONE, place);
                timers.add(name, run, -run);
                runs.put(name, run);
            } else {
                assertEquals(List.of(started, -started), List.of(timers.run(place), timers.handle(place)));
                assertEquals(name, timers.name(timers.startedAs(started)));
                timers.remove(place);
                assertEquals(RunningTimers.NONE, timers.startedAs(started));
            }
            assertEquals(runs.size(), timers.count());
        }

        List<Long> stopped = new ArrayList<>();
        timers.clear(handle -> stopped.add(-handle));

        assertEquals(
                runs.values().stream().sorted().toList(),
                stopped.stream().sorted().toList());
        assertEquals(0, timers.count());
        runs.keySet().forEach(name -> assertEquals(RunningTimers.NONE, timers.named(name)));
    }

    @Test
    void aTimerInOneTableIsInNoOther() {
        new RunningTimers().add(7, 0, 0);

        assertEquals(RunningTimers.NONE, new RunningTimers().named(7));
    }
}
