package io.omerta.sim.network.session.check;

import static io.omerta.sim.network.session.check.Cases.SECOND;
import static io.omerta.sim.network.session.check.Cases.SESSION;
import static io.omerta.sim.network.session.check.Cases.block;
import static io.omerta.sim.network.session.check.Cases.effects;
import static io.omerta.sim.network.session.check.Cases.hash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.machine.Fault;
import io.omerta.protocol.machine.MachineEffect;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every check finds the violation that it is for, and nothing where there is none. */
class SessionCheckTest {
    private static final Hasher HASHER = new SimulatedHasher();
    private static final Verifier VERIFIER = new SimulatedIdentities(1).verifier();

    private static final long TWO_DAYS = 172_800;

    private final SessionBook book = new SessionBook(200);

    private static void assertFound(SessionCheck check) {
        assertEquals(1, check.findings().violations(), check.findings().toString());
        assertTrue(check.findings().first().contains("at "), check.findings().first());
    }

    private static void assertNothingFound(SessionCheck check) {
        assertEquals(0, check.findings().violations(), check.findings().toString());
        assertTrue(check.findings().checked() > 0, "nothing was checked");
    }

    @Test
    void twoBlocksAtOneHeightAreFound() {
        NoHonestCondemned check = new NoHonestCondemned();
        check.signed(block(1, 0, "ANY"));
        assertNothingFound(check);
        check.forked(block(1, 1, "OTHER"));
        assertFound(check);
    }

    @Test
    void aStepThatIsUndoneIsFound() {
        StepsHold check = new StepsHold();
        check.stepped(effects(1));
        assertNothingFound(check);
        Fault fault = new Fault(
                Fault.Kind.OUT_OF_RANGE,
                Cases.CREDULOUS.model().parameters().get(0).span(),
                "for the test");
        check.stepped(effects(1, new MachineEffect.Faulted(fault)));
        assertFound(check);
    }

    @Test
    void aCrashWithinAPauseExcusesNothingTwice() {
        Cases.believed(book, 1, 0, hash(7));
        book.absences().set(1, Absences.Cause.PAUSE, true, SECOND);
        book.wentDown(1, 2 * SECOND);
        book.absences().set(1, Absences.Cause.PAUSE, false, 3 * SECOND);
        book.cameUp(1, 4 * SECOND);
        assertEquals(3 * SECOND, book.downNanos(1));
    }

    @Test
    void aDeclaredInvariantThatDoesNotHoldIsFound() {
        DeclaredProperties check = new DeclaredProperties(List.of(Cases.CREDULOUS), HASHER, VERIFIER, 1);
        check.stepped(Cases.believed(book, 1, 0, hash(7)));
        assertFound(check);
    }

    @Test
    void ofManySessionsOneIsLookedAtByItsId() {
        int word = SESSION.toByteArray()[0] * 0x10101;
        DeclaredProperties looks = new DeclaredProperties(List.of(Cases.CREDULOUS), HASHER, VERIFIER, word);
        DeclaredProperties looksAway = new DeclaredProperties(List.of(Cases.CREDULOUS), HASHER, VERIFIER, word + 1);
        looks.stepped(Cases.believed(book, 1, 0, hash(7)));
        looksAway.stepped(Cases.believed(book, 2, 0, hash(7)));
        assertEquals(1, looks.findings().checked());
        assertEquals(0, looksAway.findings().checked());
    }

    @Test
    void anInvariantThatIsFalseCountsForEachMachineThatBeginsWhateverItsRole() {
        DeclaredProperties check = new DeclaredProperties(List.of(Cases.ATTENDED), HASHER, VERIFIER, 1);
        check.stepped(Cases.attends(book, 1, "Witness"));
        check.stepped(Cases.attends(book, 2, "Witness"));
        assertEquals(2, check.findings().violations());
    }

    @Test
    void anInvariantAboutOtherRolesIsLookedAtAgainOnceAMachineIsGone() {
        DeclaredProperties check = new DeclaredProperties(List.of(Cases.ATTENDED), HASHER, VERIFIER, 1);
        check.stepped(Cases.attends(book, 1, "Consumer"));
        check.stepped(Cases.attends(book, 2, "Witness"));
        assertEquals("0 violations in 2 checks", check.findings().toString());
        book.forget(1);
        check.stepped(Cases.attends(book, 3, "Witness"));
        assertEquals(1, check.findings().violations());
    }

    private void assertOverdue(boolean isOverdue, long horizonSeconds) {
        MeteredEnds check = new MeteredEnds(0);
        book.endAt(horizonSeconds * SECOND);
        check.ended(book);
        assertEquals(isOverdue ? 1 : 0, check.findings().violations());
    }

    @Test
    void aMachineThatNeverEndsIsFound() {
        Cases.believed(book, 1, 0, hash(7));
        assertOverdue(false, TWO_DAYS);
        assertOverdue(true, TWO_DAYS + 1);
    }

    @Test
    void timeInWhichANodeIsDownDoesNotCount() {
        Cases.believed(book, 1, 0, hash(7));
        book.wentDown(1, SECOND);
        book.cameUp(1, 3 * SECOND);
        assertOverdue(false, TWO_DAYS + 2);
    }

    @Test
    void anAbsenceBeforeAMachineBeganDoesNotExcuseIt() {
        book.wentDown(1, 0);
        book.cameUp(1, 5 * SECOND);
        Cases.believed(book, 1, 5, hash(7));
        assertOverdue(true, TWO_DAYS + 6);
    }
}
