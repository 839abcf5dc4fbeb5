package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.proxy.FaultProxy;
import io.omerta.node.proxy.Way;
import io.omerta.node.rent.RentedMachines;
import io.omerta.node.rent.shell.MachineLine;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Value;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real VM, with a command running on it, goes through a renewal, a cut of its consumer's network and another renewal. The cut
 * lasts 5 s; with {@code -Domerta.cut=300} it lasts five minutes, in which the VM pauses. {@code -Domerta.machines=all} adds a detached job.
 */
class MachineRenewalIT {
    private static final int CUT_SECONDS = Integer.getInteger("omerta.cut", 5);
    private static final int CONSUMER = 1;

    @TempDir
    Path folder;

    private final Cable cable = new Cable();

    /** Delivers at once, except to and from a consumer that is cut off. */
    private static final class Cable implements Way {
        private final List<Way.Datagram> sent = new ArrayList<>();
        volatile boolean isCut;

        @Override
        public void take(Way.Datagram datagram, long sinceNanos) {
            if (!isCut || (datagram.from() != CONSUMER && datagram.to() != CONSUMER)) {
                sent.add(datagram);
            }
        }

        @Override
        public List<Way.Datagram> arrived(long sinceNanos) {
            List<Way.Datagram> all = List.copyOf(sent);
            sent.clear();
            return all;
        }

        @Override
        public long nextNanos() {
            return Long.MAX_VALUE;
        }
    }

    /** Runs a command of the consumer; gives what it printed. */
    private String omerta(int exitCode, String line) {
        Transcript transcript = Transcript.ofFiles();
        assertEquals(
                exitCode,
                Omerta.run(
                        transcript.terminal(),
                        line.replaceFirst("^\\w+ \\w+", "$0 --data " + folder.resolve("node-" + CONSUMER))
                                .split(" ")),
                transcript::err);
        return (exitCode == 0 ? transcript.out() : transcript.err()).strip();
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long until = System.nanoTime() + 240_000_000_000L;
        while (!condition.call()) {
            assertTrue(System.nanoTime() - until < 0, "nothing happens");
            Thread.sleep(200);
        }
    }

    private static boolean pauses(Devnet devnet) {
        return devnet.members().get(0).peer().book().machines().values().stream()
                .anyMatch(machine -> machine.state().name().equals("PAUSED"));
    }

    @Test
    @EnabledIfSystemProperty(named = "omerta.machines", matches = "all")
    void theMetersOfADetachedJobAlsoPayForItsNextSession() throws Exception {
        try (Devnet devnet = RentingDevnet.start(folder)) {
            omerta(0, "swarm run --count 1 --detach --memory 192MiB --each 3000 sleep");
            String id = DeskClient.rented(devnet.folders().get(CONSUMER).machineSocket())
                    .get(0)
                    .required("id")
                    .asText();
            omerta(0, "machine extend " + id + " --time 1h");
            await(() -> devnet.members().stream()
                            .flatMap(member -> member.peer().book().machines().entrySet().stream())
                            .filter(each -> each.getValue().state().name().equals("METERING")
                                    && !each.getKey().session().toHex().startsWith(id)
                                    && each.getValue().variable("total") instanceof Value.Int total
                                    && total.value() > 0)
                            .count()
                    == MoneyLock.CABAL);
        }
    }

    @Test
    void aCommandRunsOnThroughACutAndTwoRenewals() throws Exception {
        try (FaultProxy proxy = FaultProxy.open(Devnet.NODES_MIN, cable);
                Devnet devnet = RentingDevnet.start(folder, proxy);
                RentedMachines machines =
                        new RentedMachines(devnet.folders().get(CONSUMER).machineSocket())) {
            String id = omerta(
                    0,
                    "machine request --memory 192MiB --time 2d --from "
                            + devnet.members().get(0).id().toHex());
            long startedSeconds =
                    Instant.parse(machines.list().get(0).required("until").asText())
                                    .getEpochSecond()
                            - 2 * 86_400;
            assertTrue(omerta(0, "machine list").contains(id + " needs a renewal: this node must be online"));
            assertEquals(
                    0, machines.run(id, "mkfifo /tmp/word", new byte[0], 100).exitCode());
            // The connection of a job or a shell, which waits through an outage of any length.
            MachineLine line = new MachineLine(devnet.folders().get(CONSUMER).machineSocket(), id);
            ByteArrayOutputStream said = new ByteArrayOutputStream();
            FutureTask<Integer> command = new FutureTask<>(() -> line.use(shell -> shell.run(
                    "touch /tmp/waits; cat /tmp/word",
                    InputStream.nullInputStream(),
                    said,
                    out -> out.transferTo(said))));
            new Thread(command, "command").start();
            await(() -> machines.run(id, "test -e /tmp/waits", new byte[0], 100).exitCode() == 0);

            assertTrue(omerta(3, "machine extend " + id + " --time 1d --price-max 1")
                    .contains("--price-max 2"));
            assertTrue(omerta(3, "machine extend " + id + " --time 400d").contains("366 days"));
            assertTrue(omerta(0, "machine extend " + id + " --time 1d").startsWith(id + " is rented until "));
            cable.isCut = true;
            Thread.sleep(CUT_SECONDS * 1_000L);
            long pausedSeconds = Math.max(0, CUT_SECONDS - 65);
            assertTrue(pausedSeconds == 0 || pauses(devnet));
            omerta(0, "machine list");
            cable.isCut = false;
            await(() -> !pauses(devnet)
                    && machines.offers().size() == Devnet.NODES_MIN - 1
                    && !machines.list().get(0).has("lost"));
            omerta(0, "machine extend " + id);

            assertEquals(
                    0,
                    machines.run(id, "echo still here >/tmp/word", new byte[0], 100)
                            .exitCode());
            assertEquals(0, command.get(2, TimeUnit.MINUTES));
            assertEquals("still here\n", said.toString(StandardCharsets.UTF_8));
            line.hangUp();
            assertEquals(
                    1,
                    DeskClient.ask(devnet.folders().get(0).machineSocket(), DeskClient.command("rented_out"))
                            .required("machines")
                            .size());
            omerta(0, "machine release " + id);
            RentingDevnet.awaitEnd(devnet.folders().get(CONSUMER), id);

            long mostSeconds = Instant.now().getEpochSecond() - startedSeconds - pausedSeconds + 3;
            JsonNode over = machines.list().get(0);
            long paidSeconds = Amount.micros(over.required("credits_paid").asText()) * 3_600 / 2_000_000;
            assertEquals(3 * 86_400, over.required("seconds").asLong());
            assertTrue(
                    paidSeconds >= Math.min(CUT_SECONDS, 60) && paidSeconds <= mostSeconds,
                    paidSeconds + " s paid of " + mostSeconds);
            assertTrue(omerta(69, "machine extend " + id + " --time 1h").contains("is over"));
        }
    }
}
