package io.omerta.node.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The waits that live nodes cannot easily be brought into. {@code WaysOutIT} has the others. */
class OfficeTextTest {
    private static final List<PeerId> ALL =
            IntStream.range(1, 9).mapToObj(i -> PeerId.of(bytes(i))).toList();
    private static final PeerId STEWARD = ALL.getFirst();

    private static byte[] bytes(int value) {
        byte[] bytes = new byte[Hash.BYTES];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    private static Term term(List<PeerId> witnesses) {
        return new Term(
                Hash.of(bytes(witnesses.size())),
                STEWARD,
                null,
                STEWARD,
                witnesses,
                false,
                null,
                List.of(),
                Fact.Needs.NONE);
    }

    /** At the steward, whose next term no witness has signed off for. */
    private static List<String> lines(
            List<PeerId> present, List<PeerId> next, List<PeerId> unlisted, List<PeerId> unheard, boolean lags) {
        return lines(present, next, unlisted, unheard, lags, List.of());
    }

    private static List<String> lines(
            List<PeerId> present,
            List<PeerId> next,
            List<PeerId> unlisted,
            List<PeerId> unheard,
            boolean lags,
            List<PeerId> stranded) {
        OfficeReport report = new OfficeReport(
                term(present),
                true,
                lags,
                next.isEmpty() ? Optional.empty() : Optional.of(term(next)),
                true,
                new Obstacle(Obstacle.Kind.SIGN_OFFS, present),
                0,
                unlisted,
                List.of(),
                Map.of(),
                new TreeMap<>(),
                !unheard.isEmpty(),
                unheard,
                Optional.empty(),
                0,
                List.of(),
                stranded);
        return new OfficeText(report, STEWARD, peer -> "member " + ALL.indexOf(peer))
                .lines().stream().map(StatusLine::text).toList();
    }

    private static void assertOnly(String part, List<String> lines) {
        assertEquals(1, lines.size(), lines.toString());
        assertTrue(lines.getFirst().contains(part), lines.getFirst());
    }

    @Test
    void aSignOffWhoseMoneyIsLostLeadsToAForcedTerm() {
        List<String> lines = lines(ALL.subList(0, 4), List.of(), List.of(), List.of(), false, List.of(STEWARD));

        assertOnly("no neighbour has sent: this node.", lines);
        assertOnly("Run \"omerta node witnesses --force\"", lines);
    }

    @Test
    void aTermWhoseMoneyIsLostLeadsToAForcedAppointment() {
        assertOnly("\"omerta node rekey --force\"", lines(List.of(STEWARD), List.of(), List.of(), List.of(), true));
    }

    @Test
    void aRestoredSoleWitnessIsNotToldToWaitForItself() {
        assertOnly(
                "until it has heard from member 1",
                lines(List.of(STEWARD), ALL.subList(0, 4), List.of(), List.of(ALL.get(1)), false));
    }

    /** The command then takes connected members, and never two or three; {@code WaysOutIT} has that. */
    @Test
    void aForcedChangeReplacesOnlyTheWitnessesThatAreAway() {
        assertOnly(
                "--force --replace " + OfficeText.ids(ALL.subList(1, 4)) + "\"",
                lines(ALL.subList(0, 4), ALL, List.of(ALL.get(7)), List.of(), false));
    }
}
