package io.omerta.sim.agents.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.sim.agents.decision.LegalAction.Parameter;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.world.DutyOrder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Agents are offered every order of an owner and every move of an attacker. A new one needs an action, or a reason here. */
class OfferTest {
    /** Orders that a {@link LedgerAction} gives with all that an owner can choose. */
    private static final Map<Class<?>, LedgerAction> ORDERED_BY = Map.of(
            MemberCommand.HandOver.class, LedgerAction.HAND_OVER,
            MemberCommand.SetGrant.class, LedgerAction.SET_GRANT,
            MemberCommand.Appoint.class, LedgerAction.APPOINT,
            LedgerCommand.Reprice.class, LedgerAction.SET_PRICE,
            DutyOrder.Witnessing.class, LedgerAction.WITHHOLD,
            DutyOrder.Testify.class, LedgerAction.TESTIFY_FOR,
            DutyOrder.Seal.class, LedgerAction.SEAL,
            DutyOrder.DoubleSpend.class, LedgerAction.DOUBLE_SPEND,
            DutyOrder.Show.class, LedgerAction.SHOW);

    private static final Map<Class<?>, String> NO_ORDER = Map.of(
            MemberCommand.Enact.class, "the monetary policy gives it, and an agent can be that in an economy",
            MemberCommand.Notice.class, "the host passes it on by itself",
            PeerCommand.NeighbourJoined.class, "the host tells of its links",
            PeerCommand.NeighbourLeft.class, "the host tells of its links",
            LedgerCommand.Grant.class, "only the founding of a devnet gives it; move_admit signs any grant",
            LedgerCommand.Add.class, "migration: no simulated network has a base",
            LedgerCommand.Carry.class, "migration: no simulated node has statements of protocol v2",
            LedgerCommand.Abstain.class, "it carries out order_abstain",
            LedgerCommand.Publish.class, "it carries the statements of moves",
            LedgerCommand.Send.class, "it carries the statements of moves");

    private static final Map<String, List<MoveKind>> NO_MOVE = Map.of(
            "it befalls the network, so it is a fault of the scenario",
            List.of(MoveKind.DELAY, MoveKind.SPLIT, MoveKind.RESTORE),
            "it is an honest owner's order, which that owner's agent has",
            List.of(MoveKind.APPOINT, MoveKind.SPEND, MoveKind.HIRE, MoveKind.INVOICE, MoveKind.LIST, MoveKind.WAIT),
            "the node's state machines run sessions; an agent steers them by commands, answers to queries, and deviations",
            List.of(
                    MoveKind.RENT,
                    MoveKind.RENEW,
                    MoveKind.WITHHOLD,
                    MoveKind.PAUSE,
                    MoveKind.SERVE,
                    MoveKind.EXTEND,
                    MoveKind.STALL,
                    MoveKind.ANSWER),
            "an agent signs as one node; the deviations multiply and whitewash add identities",
            List.of(MoveKind.IDENTITY));

    private static List<String> sorted(Stream<Class<?>> orders) {
        return orders.map(Class::getName).sorted().toList();
    }

    @Test
    void eachOrderIsOfferedOrHasAReasonAndNotBoth() {
        Stream<Class<?>> declared = Stream.of(
                        MemberCommand.class, LedgerCommand.class, PeerCommand.class, DutyOrder.class)
                .flatMap(orders -> Stream.of(orders.getPermittedSubclasses()));
        Stream<Class<?>> placed = Stream.concat(
                Stream.of(OrderAction.values()).map(OrderAction::order),
                Stream.concat(ORDERED_BY.keySet().stream(), NO_ORDER.keySet().stream()));

        assertEquals(sorted(declared), sorted(placed));
    }

    @Test
    void eachMoveIsOfferedOrHasAReasonAndNotBoth() {
        assertEquals(
                List.of(MoveKind.values()),
                Stream.concat(
                                MoveAction.all().map(MoveAction::kind),
                                NO_MOVE.values().stream().flatMap(List::stream))
                        .sorted()
                        .toList());
    }

    @Test
    void everyUsualArgumentIsLegal() {
        Vocabulary names = new Vocabulary("ann", List.of("ann", "bob"), Map.of(), List.of("first"), 5);
        for (DeclaredAction action : DeclaredAction.ALL) {
            for (Parameter one : action.parameters(names)) {
                assertTrue(
                        one.usual() == null
                                ? !one.domain().isEmpty()
                                : one.domain().contains(one.usual()),
                        action.word() + " " + one);
            }
        }
    }
}
