package io.omerta.node.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.protocol.peer.v3.Finality;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What {@code status} says about a ledger of protocol v3. Ann is the steward, and Bob reads it. */
class LedgerTextTest {
    private static final long DAY_MILLIS = 86_400_000;
    private static final long NOW_MILLIS = 20 * DAY_MILLIS;
    private static final List<String> NAMES = List.of("ann", "bob", "lab", "eve");
    private static final Hash FIRST = Hash.ofWords(1, 0, 0, 0);
    private static final Hash SECOND = Hash.ofWords(2, 0, 0, 0);

    private static PeerId id(String name) {
        byte[] key = new byte[PeerId.BYTES];
        Arrays.fill(key, (byte) NAMES.indexOf(name));
        return PeerId.of(key);
    }

    private static Finality.Witness present(String name) {
        return new Finality.Witness(id(name), 0, null, false, null);
    }

    private static Finality.Witness away(String name, int days) {
        return new Finality.Witness(id(name), 2, NOW_MILLIS - days * DAY_MILLIS, days >= 14, null);
    }

    private static Finality finality(List<Finality.Contest> contests, Finality.Witness... witnesses) {
        return new Finality(id("ann"), List.of(witnesses), 3, 2, 2, contests, ProtocolRule.WITNESS_SILENCE.standard());
    }

    private static LedgerReport report(Finality finality) {
        return new LedgerReport(NOW_MILLIS, finality, false, offices(finality, false), List.of(), 0, new TreeMap<>());
    }

    private static OfficeReport offices(Finality finality, boolean lags) {
        List<PeerId> witnesses =
                finality.witnesses().stream().map(Finality.Witness::peer).toList();
        Fact.Term term =
                new Fact.Term(FIRST, id("ann"), null, id("ann"), witnesses, false, null, List.of(), Fact.Needs.NONE);
        return new OfficeReport(
                term,
                true,
                lags,
                Optional.empty(),
                false,
                new Obstacle(Obstacle.Kind.SIGN_OFFS, term.witnesses()),
                0,
                List.of(),
                List.of(),
                Map.of(),
                new TreeMap<>(),
                false,
                List.of(),
                Optional.empty(),
                0,
                List.of(),
                List.of());
    }

    private static Map<String, String> status(LedgerReport report) {
        return new LedgerText(report, id("bob"), peer -> NAMES.get(peer.toByteArray()[0]))
                .lines().stream()
                        .collect(Collectors.groupingBy(
                                StatusLine::key, Collectors.mapping(StatusLine::text, Collectors.joining("\n"))));
    }

    private static Map<String, String> status(Finality.Witness... witnesses) {
        return status(report(finality(List.of(), witnesses)));
    }

    private static Finality.Contest contest() {
        Fact.Payment winner = new Fact.Payment(FIRST, id("eve"), null, id("lab"), 90_000_000);
        Fact.Payment loser = new Fact.Payment(SECOND, id("eve"), null, id("bob"), 80_000_000);
        return new Finality.Contest(
                winner.slot(), List.of(new Finality.Rival(winner, 2), new Finality.Rival(loser, 1)), false);
    }

    private static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(String.valueOf(text).contains(part), text);
        }
    }

    @Test
    void itHasTwoLinesWhileAllIsWell() {
        assertEquals(
                Map.of("ledger", "no known gaps", "witnesses", "ann, this node, lab (2 behind), eve (2 behind)"),
                status(present("ann"), present("bob"), away("lab", 0), away("eve", 0)));
    }

    @Test
    void itNamesWhomPaymentsWaitForWithoutAWarning() {
        Map<String, String> status = status(present("ann"), present("bob"), away("lab", 1), away("eve", 2));

        assertEquals("no known gaps; 2 statements will be firm when 1 of lab, eve is back", status.get("ledger"));
        assertHas(status.get("witnesses"), "eve (2 behind, silent since 1970-01-19T00:00:00Z)");
        assertFalse(status.containsKey("warnings"));
    }

    @Test
    void itProposesToReplaceASilentWitness() {
        assertEquals(
                "the witness eve has been silent for 14 days. Ask the steward ann to run \"omerta node witnesses --replace "
                        + ShortPeerId.of(id("eve")).hex() + "\"",
                status(present("ann"), present("bob"), present("lab"), away("eve", 14))
                        .get("warnings"));
    }

    @Test
    void itSaysThatNothingBecomesFirmAndHowToAppointASteward() {
        assertHas(
                status(away("ann", 15), present("bob"), present("lab"), away("eve", 14))
                        .get("warnings"),
                "ann, eve have been silent",
                "nothing becomes firm",
                "a member that runs \"omerta node rekey --force\"");
    }

    @Test
    void itNamesEachContestAndWarnsOfDoubleTestimonyUntilTheSeal() {
        Finality.Witness[] witnesses = {
            present("ann"),
            present("bob"),
            present("lab"),
            new Finality.Witness(id("eve"), 0, null, false, new Slots.DoubleTestimony(FIRST, FIRST, SECOND, SECOND))
        };

        Map<String, String> open = status(report(finality(List.of(contest()), witnesses)));

        assertHas(
                open.get("contested"),
                "eve has signed 2 entries for one slot: 90 credits to lab (2 of 4 witnesses) leads against 80 credits to this node (1 of 4");
        assertHas(open.get("warnings"), "eve has testified for two rivals", "--replace");
        assertEquals(open.get("warnings"), status(witnesses).get("notes"));
        assertFalse(status(witnesses).containsKey("warnings"));
    }

    @Test
    void manyContestsDoNotFillTheScreen() {
        String contested = status(report(finality(Collections.nCopies(500, contest()), present("ann"))))
                .get("contested");

        assertEquals(11, contested.lines().count());
        assertHas(contested, "490 more slots");
    }

    @Test
    void aLostHeadADebtAndAFloodEachComeWithTheNextStep() {
        Map<String, String> status = status(new LedgerReport(
                NOW_MILLIS,
                finality(List.of(), present("ann")),
                false,
                offices(finality(List.of(), present("ann")), true),
                List.of(),
                50_001_000,
                new TreeMap<>(Map.of(id("eve"), 25_000))));

        assertHas(status.get("ledger"), "incomplete");
        assertHas(
                status.get("warnings"),
                "no neighbour has sent",
                "omerta node rekey --force",
                "in debt by 50.001 credits",
                "eve has signed 25000 statements",
                "omerta node expel");
    }
}
