package io.omerta.node.swarm;

import static io.omerta.node.swarm.ChecksumWork.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class PoolIT {
    private static final String SERVE = "touch \"$HOME/serving\"; while [ -d \"$OMERTA_TASK_DIR\" ]; do sleep 1; done";

    @TempDir
    Path folder;

    private ShellFleet fleet;
    private Jobs jobs;
    private Pool pool;

    private void start(String command, long micros, int size) throws IOException {
        fleet = new ShellFleet(folder.resolve("vms"));
        fleet.add(1, 1);
        fleet.add(2, 3);
        jobs = Jobs.open(folder.resolve("jobs"), order -> fleet, System.err::println);
        pool = jobs.beginPool(new JobOrder(
                "abc", Pool.STARTS_MAX, command, "", 1, 1, micros, false, TestOrders.VM, System.currentTimeMillis()));
        pool.scale(size, Set.of());
    }

    /** A command that started after the test would create its folder again while JUnit deletes it. */
    private void awaitCommands() throws Exception {
        for (String vm : pool.poll().workers().values()) {
            await(() -> Files.exists(folder.resolve("vms").resolve(vm).resolve("serving")));
        }
    }

    @AfterEach
    void close() throws Exception {
        pool.close();
        await(() -> fleet.rented() == 0);
        jobs.close();
        Files.move(folder.resolve("vms"), folder.resolve("gone")); // ends the commands
    }

    @Test
    void aLostVmIsReplacedWithinTheLimitAndScalingDownKeepsTheNamedOne() throws Exception {
        start(SERVE, 3_000_000, 2);
        await(() -> pool.poll().workers().size() == 2);
        awaitCommands();
        fleet.kill(1);
        await(() -> pool.poll().workers().containsKey(2));
        awaitCommands();
        pool.scale(3, Set.of());
        await(() -> pool.poll().waitingFor().contains("pays for no further VM"));
        assertEquals(3_000_000, pool.poll().micros());

        pool.scale(1, Set.of("m2"));
        assertEquals(Map.of(2, "m2"), pool.poll().workers());
        assertEquals(1, fleet.rented());
    }

    @Test
    void aCommandThatKeepsExitingEndsThePoolWithItsError() throws Exception {
        start("[ $OMERTA_TASK = 3 ] || { echo no module >&2; exit 9; }; " + SERVE, 9_000_000, 1);
        await(() -> Files.exists(folder.resolve("vms/m0/serving"))); // no command is still starting when the test ends
        await(() -> pool.poll().ended().endsWith("last with status 9:\nno module\n"));
        assertEquals(0, fleet.rented());
    }

    @Test
    void aRestartedNodeReleasesThePoolForGood() throws Exception {
        start(SERVE, 9_000_000, 1);
        await(() -> pool.poll().workers().size() == 1);
        awaitCommands();
        jobs.close();
        jobs = Jobs.open(folder.resolve("jobs"), order -> fleet, System.err::println);
        assertEquals(0, fleet.rented());
        assertThrows(IOException.class, () -> jobs.retry(jobs.all().get(0), 1));
    }
}
