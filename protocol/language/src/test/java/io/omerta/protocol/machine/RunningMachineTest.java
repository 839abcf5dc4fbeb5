package io.omerta.protocol.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.wire.Value;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A machine that is stepped in place does what steps between configurations do, and leaves those alone that were taken of it. */
class RunningMachineTest {
    private static final MachineSpec MACHINE = TransactionSpec.compile(Checker.check(
                            Source.of(
                                    "adding.omt",
                                    """
                                    transaction 07 "Adding"
                                    parameters ( REST = 1 seconds "Of a pause" )
                                    actor Adder (
                                      store ( last int  share int  at timestamp )
                                      state S initial
                                      state PAUSED
                                      state T terminal
                                      trigger add(n int) in [S]
                                      trigger stamp(n int) in [S]
                                      trigger pause(n int) in [S]
                                      trigger stop(n int) in [S]
                                      S -> S on add ( last = n + 1  last = n  share = DIV(60, n) )
                                      S -> S on stamp ( last = n  at = NOW() )
                                      S -> PAUSED on pause
                                      PAUSED -> S on timeout(REST) ( share = DIV(60, last - 1) )
                                      S -> T on stop
                                    )
                                    """),
                            ImportSource.none())
                    .requireModel())
            .machine("Adder");

    private final TestSurroundings surroundings = new TestSurroundings();
    private final RunningMachine machine = new RunningMachine(MACHINE);
    private final Stepper stepper = new Stepper(Execution.INTERPRETED);

    private static MachineInput call(String trigger, int argument) {
        return new MachineInput.Triggered(trigger, List.of(new Value.Int(argument)));
    }

    @ParameterizedTest
    @EnumSource(Execution.class)
    void randomInputsLeadWhereTheyLeadFromConfigurations(Execution execution) {
        Random random = new Random(5);
        Stepper inPlace = new Stepper(execution);
        for (int run = 0; run < 100; run++) {
            RunningMachine running = new RunningMachine(MACHINE);
            Configuration expected = MACHINE.initial();
            List<Configuration> taken = new ArrayList<>();
            List<Configuration> wereThen = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                MachineInput input = random.nextInt(4) == 0
                        ? new MachineInput.Expired(0)
                        : call(List.of("add", "add", "stamp", "pause").get(random.nextInt(4)), random.nextInt(5));
                Outcome outcome = stepper.step(MACHINE, expected, input, surroundings);
                TakenStep step = inPlace.step(running, input, surroundings);
                assertEquals(outcome.effects(), step.effects());
                assertEquals(expected, step.before().configuration());
                for (int slot = 0; slot < 3; slot++) {
                    assertEquals(outcome.next().variable(slot), running.variable(slot));
                    assertTrue(expected.variable(slot).equals(running.variable(slot))
                            || (step.assigned() & Step.bitOf(slot)) != 0);
                }
                if (random.nextInt(8) == 0) {
                    step.takeBack();
                } else {
                    expected = outcome.next();
                }
                if (random.nextInt(4) == 0) {
                    assertEquals(expected.fingerprint(), running.configuration().fingerprint());
                    taken.add(running.configuration());
                    wereThen.add(expected);
                }
                assertSame(expected.state(), running.state());
            }
            assertEquals(wereThen, taken);
        }
    }

    @Test
    void aFaultTakesBackEveryAssignmentOfItsMacroStep() {
        stepper.step(machine, call("add", 3), surroundings);
        Step step = stepper.step(machine, call("add", 0), surroundings);

        assertInstanceOf(MachineEffect.Faulted.class, step.effects().get(0));
        assertEquals(new Value.Int(3), machine.variable("last"));
        assertEquals(new Value.Int(20), machine.variable("share"));
    }

    @Test
    void surroundingsThatFailLeaveTheMachineAsItWas() {
        stepper.step(machine, call("add", 3), surroundings);
        Surroundings broken = (Surroundings) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Surroundings.class}, (proxy, method, arguments) -> {
                    throw new IllegalStateException("no clock");
                });

        assertThrows(IllegalStateException.class, () -> stepper.step(machine, call("stamp", 4), broken));
        assertEquals(new Value.Int(3), machine.variable("last"));
    }

    @Test
    void aStepThatChangesNothingLeavesTheSameConfiguration() {
        stepper.step(machine, call("add", 3), surroundings);
        Configuration before = machine.configuration();

        stepper.step(machine, new MachineInput.Expired(0), surroundings);
        stepper.step(machine, call("add", 0), surroundings);

        assertSame(before, machine.configuration());
    }
}
