package io.omerta.sim.network.club;

import static io.omerta.sim.kernel.VirtualTime.MINUTE;
import static io.omerta.sim.kernel.VirtualTime.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.network.TestNetwork;
import io.omerta.sim.network.TestNetworks;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.fault.Triggers;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each character of a result is a minute, and a dot one in which the node had no chance. */
class PresenceTest {
    private static final NodeSelector FIRST = new NodeSelector.Ids(List.of("n0"));

    private static List<String> minutes(Fault... faults) {
        return minutes(TestNetwork.plain(TestNetworks.fast(3)), faults);
    }

    private static List<String> minutes(TestNetwork net, Fault... faults) {
        Presence presence = new Presence(net.network(), 3, List.of(faults));
        net.network().conditions().watch(node -> net.at(net.kernel().now(), presence::review));
        net.at(0, presence::review).sendAt(70 * SECOND, 1, 0, 100, 0).at(8 * MINUTE, () -> {});
        net.faults(faults).run();
        return IntStream.range(0, 3)
                .mapToObj(node -> IntStream.range(0, 8)
                        .mapToObj(minute ->
                                presence.hasRun(node, MINUTE, minute * MINUTE, (minute + 1) * MINUTE) ? "x" : ".")
                        .collect(Collectors.joining()))
                .toList();
    }

    @Test
    void aFaultExcusesOnlyItsNodeAndOnlyWhileItActs() {
        List<String> expected = List.of("x..xxxxx", "xxxxxxxx", "xxxxxxxx");

        assertEquals(expected, minutes(new Fault.Pause(MINUTE, 2 * MINUTE, FIRST)));
        assertEquals(expected, minutes(new Fault.Crash(MINUTE, 2 * MINUTE, FIRST, false, Fault.InFlight.DELIVER)));
        assertEquals(expected, minutes(new Fault.Loss(MINUTE, 2 * MINUTE, FIRST, 0.5, null)));
        assertEquals(expected, minutes(new Fault.Clock(MINUTE, 2 * MINUTE, FIRST, 0, -500_000)));
    }

    @Test
    void aFaultThatStrikesNobodyExcusesNobody() {
        Fault placeholder = new Fault.Slow(0, 8 * MINUTE, new NodeSelector.Ids(List.of()), MINUTE);

        assertEquals(List.of("xxxxxxxx", "xxxxxxxx", "xxxxxxxx"), minutes(placeholder));
        assertEquals(
                List.of("xxxxxxxx", "xxxxxxxx", "xxxxxxxx"), minutes(new Fault.Duplicate(0, 8 * MINUTE, FIRST, 0.5)));
    }

    @Test
    void aSlowNodeIsExcusedUntilItsLastMessageHasLeft() {
        assertEquals(
                "x....xxx",
                minutes(new Fault.Slow(MINUTE, MINUTE, FIRST, 3 * MINUTE)).getFirst());
    }

    @Test
    void aWrongClockExcusesOnlyItsJumps() {
        assertEquals(
                "x.xxx.xx",
                minutes(new Fault.Clock(90 * SECOND, 4 * MINUTE, FIRST, -MINUTE, 0))
                        .getFirst());
    }

    @Test
    void aDelayedMessageExcusesBothEndsUntilItArrives() {
        Fault late = new ChosenFault.DelayMessage(
                0,
                8 * MINUTE,
                new NodeSelector.All(),
                FIRST,
                List.of(),
                ChosenFault.Choice.nth(1),
                new ChosenFault.Delay(2 * MINUTE, false));

        assertEquals(List.of("x...xxxx", "x...xxxx", "xxxxxxxx"), minutes(late));
    }

    @Test
    void soDoesOneThatARuleOfASearchKeepsBack() {
        TestNetwork net = TestNetwork.plain(TestNetworks.fast(3));
        net.network()
                .conditions()
                .triggers()
                .setKeeper((from, to, type) -> new Triggers.Kept(false, 190 * SECOND, release -> {}));
        Fault placeholder = new Fault.Slow(0, 8 * MINUTE, new NodeSelector.Ids(List.of()), 0);

        assertEquals(List.of("x...xxxx", "x...xxxx", "xxxxxxxx"), minutes(net, placeholder));
    }

    @Test
    void aDroppedMessageExcusesBothEndsUntilItIsSentAgain() {
        Fault lost = new ChosenFault.DropMessage(
                0, 8 * MINUTE, new NodeSelector.All(), FIRST, List.of(), ChosenFault.Choice.nth(1));

        assertEquals(List.of("x.xxxxxx", "x.xxxxxx", "xxxxxxxx"), minutes(lost));
    }
}
