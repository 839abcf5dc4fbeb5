package io.omerta.protocol.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.source.Source;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a stepper takes for known is asked once, and nothing that merely looks like it is taken for known. */
class KnownResultsTest {
    /** How many questions a step asks; it must do what the interpreter does. */
    private static int questions(String actions) {
        String text = """
                transaction 07 "Telling"
                struct Three ( first uint  middle uint  last uint )
                struct Boxed ( content hash )
                function BOXED(number uint) -> Boxed ( RETURN { content HASH(number) } )
                message TELL from Teller to [Teller] signed ( amount uint )
                message ALSO from Teller to [Teller] signed ( amount uint )
                actor Teller (
                  store ( three Three  one hash  other hash )
                  state S initial
                  state T terminal
                  trigger go(a peer_id, b peer_id) in [S]
                  S -> T on TELL
                  S -> T on ALSO
                  S -> T on go (
                """ + actions + "\n)\n)\n";
        MachineSpec machine = TransactionSpec.compile(Checker.check(Source.of("telling.omt", text), ImportSource.none())
                        .requireModel())
                .machine("Teller");
        MachineInput go = new MachineInput.Triggered("go", List.of(TestSurroundings.peer(1), TestSurroundings.peer(2)));
        RecordingSurroundings asked = new RecordingSurroundings(new TestSurroundings());
        assertEquals(
                new Stepper(Execution.INTERPRETED).step(machine, machine.initial(), go, new TestSurroundings()),
                new Stepper(Execution.ADAPTIVE, new KnownResults(4)).step(machine, machine.initial(), go, asked));
        return asked.exchanges().size();
    }

    @ParameterizedTest
    @CsvSource({"TELL { amount 1 }, 2", "TELL { amount 2 }, 4", "ALSO { amount 1 }, 4"})
    void onlyTheSamePayloadForTheNextPeerIsNotHashedAndSignedAgain(String second, int expected) {
        assertEquals(expected, questions("SEND(a, TELL { amount 1 })\nSEND(b, " + second + ")"));
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "9, 2"})
    void onlyAnEqualRecordIsNotHashedAgain(int middle, int expected) {
        assertEquals(
                expected,
                questions("three = { first 1, middle 2, last 3 }\none = HASH(three)\n" + "three = { first 1, middle "
                        + middle + ", last 3 }\nother = HASH(three)"));
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "9, 2"})
    void onlyTheRecordOfEqualArgumentsIsNotMadeAgain(int second, int expected) {
        assertEquals(expected, questions("one = BOXED(2).content\nother = BOXED(" + second + ").content"));
    }

    @Test
    void callsThatDifferOnlyInANumberDoNotDisplaceEachOther() {
        assertEquals(2, questions("one = BOXED(2).content\nother = BOXED(3).content\n".repeat(3)));
    }
}
