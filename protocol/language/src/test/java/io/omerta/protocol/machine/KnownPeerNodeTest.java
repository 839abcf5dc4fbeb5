package io.omerta.protocol.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.wire.Value;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KnownPeerNodeTest {
    private final TestSurroundings surroundings = new TestSurroundings();

    private Outcome asked(String condition, Execution execution) {
        String text =
                """
                transaction 07 "Knowing"
                actor Asker (
                  store ( holds bool  nobody peer_id )
                  state S initial
                  state T terminal
                  trigger go(other peer_id) in [S]
                  S -> T on go ( holds = %s )
                )
                """
                        .formatted(condition);
        MachineSpec machine = TransactionSpec.compile(Checker.check(Source.of("knowing.omt", text), ImportSource.none())
                        .requireModel())
                .machine("Asker");
        MachineInput go = new MachineInput.Triggered("go", List.of(TestSurroundings.peer(1)));
        return new Stepper(execution).step(machine, machine.initial(), go, surroundings);
    }

    private boolean holds(String condition, Execution execution) {
        return ((Value.Bool) asked(condition, execution).next().variable("holds")).value();
    }

    @ParameterizedTest
    @EnumSource(names = {"INTERPRETED", "GENERATED"})
    void ofAPeerThatIsSurelyKnownNoHeadIsAskedFor(Execution execution) {
        surroundings.surelyKnows = true;
        assertEquals(true, holds("READ(other, \"head_hash\") != null", execution));
        assertEquals(false, holds("READ(other, \"head_hash\") == null", execution));
        assertEquals(List.of(), surroundings.asked);

        assertEquals(false, holds("READ(other, \"balance\") != null", execution));
        assertEquals(
                List.of(Fault.Kind.NULL_VALUE),
                Driver.faults(
                        asked("READ(nobody, \"head_hash\") != null", execution).effects()));
    }

    @ParameterizedTest
    @EnumSource(names = {"INTERPRETED", "GENERATED"})
    void ofAnyOtherItIsAskedOnce(Execution execution) {
        assertEquals(true, holds("READ(other, \"head_hash\") == null", execution));
        surroundings.answer = surroundings.session();
        assertEquals(true, holds("READ(other, \"head_hash\") != null", execution));
        assertEquals(2, surroundings.asked.size());
    }
}
