package io.omerta.protocol.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What names in a checked text stand for when it runs. */
class MeaningTest {
    private static ProtocolModel model(String text) {
        return Checker.check(Source.of("test.omt", text), ImportSource.none()).requireModel();
    }

    @Test
    void aLocalThatALoopNeverAssignsIsNullWhateverLambdasCameBefore() {
        ProtocolModel model = model(
                """
                function last() -> uint (
                    sum = REDUCE([7], 0, acc => x => REDUCE([8], acc, a => y => a + y))
                    FOR n IN TAKE([1], 0) ( found = n )
                    RETURN found
                )
                """);
        FunctionBody last =
                new TermCompiler(Map.of(), Map.of()).function(model.functions().get(0));
        Value[] none = {};
        for (Execution execution : Execution.values()) {
            Frame frame = new Frame(execution, new TestSurroundings(), none, none, List.of());
            assertEquals(Value.Absent.INSTANCE, last.call(frame, none), execution.name());
        }
    }

    @Test
    void aParameterThatNamesAnotherFollowsItUnlessItIsGivenItself() {
        ProtocolModel model = model("parameters ( LEAST = QUORUM  QUORUM = COUNT  COUNT = 5 )");
        Value three = new Value.Int(3);
        assertEquals(
                three, TransactionSpec.compile(model, Map.of("COUNT", three)).parameter("LEAST"));
        TransactionSpec both = TransactionSpec.compile(model, Map.of("COUNT", new Value.Int(9), "QUORUM", three));
        assertEquals(three, both.parameter("QUORUM"));
        assertEquals(three, both.parameter("LEAST"));
    }
}
