package io.omerta.protocol.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where remembered results end, and that the referee notices a difference. */
class RefereeTest {
    private static final MachineInput GO = go(3);

    private final TestSurroundings surroundings = new TestSurroundings();
    private final Referee referee = new Referee(new Stepper(Execution.ADAPTIVE));

    private static MachineInput go(int elements) {
        return new MachineInput.Triggered("go", List.of(ValueList.of(Collections.nCopies(elements, new Value.Int(1)))));
    }

    private static MachineSpec machine(String actions) {
        String text = """
                transaction 07 "Counting"
                function DRAWN(xs list<uint>) -> uint ( RETURN COUNT(SEEDED_SAMPLE(HASH(1), xs, LENGTH(xs)), x => x == 1) )
                actor Counter (
                  store ( total uint  at timestamp )
                  state S initial
                  state T terminal
                  trigger go(xs list<uint>) in [S]
                  S -> T on go (
                """ + actions + "\n)\n)\n";
        return TransactionSpec.compile(Checker.check(Source.of("counting.omt", text), ImportSource.none())
                        .requireModel())
                .machine("Counter");
    }

    @Test
    void aLongTransitionRunsToItsEnd() {
        MachineSpec machine = machine("total = 0\n" + "total = total + 1\n".repeat(600));
        assertEquals(
                new Value.Int(600),
                referee.step(new RunningMachine(machine), GO, surroundings)
                        .after()
                        .variable("total"));
    }

    @Test
    void aResultThatIsKnownIsNotComputedAndCountsItsWork() {
        MachineSpec machine = machine("total = SUM(xs, x => DRAWN(xs))");
        Stepper remembering = new Stepper(Execution.ADAPTIVE, new KnownResults(4));
        RecordingSurroundings asked = new RecordingSurroundings(surroundings);
        assertEquals(
                new Value.Int(999 * 999),
                remembering
                        .step(machine, machine.initial(), go(999), asked)
                        .next()
                        .variable("total"));
        assertEquals(1, asked.exchanges().size());

        Outcome tooMuch = remembering.step(machine, machine.initial(), go(1000), surroundings);
        assertEquals(
                Fault.Kind.TOO_MUCH_WORK,
                assertInstanceOf(MachineEffect.Faulted.class, tooMuch.effects().get(0))
                        .fault()
                        .kind());
        assertEquals(
                new Stepper(Execution.INTERPRETED).step(machine, machine.initial(), go(1000), surroundings), tooMuch);
    }

    @Test
    void theRefereeNoticesOtherVariablesEffectsAndQuestions() {
        MachineSpec machine = machine("total = LENGTH(xs)\nat = NOW()");
        Configuration from = machine.initial();
        RecordingSurroundings recording = new RecordingSurroundings(surroundings);
        Outcome right = machine.step(from, GO, recording);
        List<Exchange> asked = recording.exchanges();
        referee.judge(machine, from, GO, asked, right);

        for (Outcome wrong : List.of(machine.step(from, go(4), surroundings), new Outcome(right.next(), List.of()))) {
            assertThrows(IllegalStateException.class, () -> referee.judge(machine, from, GO, asked, wrong));
        }
        for (List<Exchange> wrong : List.of(List.<Exchange>of(), List.of(asked.get(0), asked.get(0)))) {
            assertThrows(IllegalStateException.class, () -> referee.judge(machine, from, GO, wrong, right));
        }
    }

    @Test
    void aQuantifierAsAConditionDecidesAsItsValueDoes() {
        for (String quantifier : List.of("ALL", "ANY")) {
            for (int sought = 1; sought <= 2; sought++) {
                String test = quantifier + "(xs, x => x == " + sought + ")";
                MachineSpec machine =
                        machine("total = COUNT([0], a => " + test + ") + 2 * COUNT([0], a => not " + test + ")");
                for (int elements = 0; elements <= 2; elements++) {
                    boolean holds = elements == 0 ? quantifier.equals("ALL") : sought == 1;
                    assertEquals(
                            new Value.Int(holds ? 1 : 2),
                            referee.step(new RunningMachine(machine), go(elements), surroundings)
                                    .after()
                                    .variable("total"),
                            test + " of " + elements);
                }
            }
        }
    }
}
