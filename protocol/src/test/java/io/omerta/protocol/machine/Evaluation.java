package io.omerta.protocol.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.protocol.language.model.Term;
import io.omerta.protocol.wire.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Evaluates expressions outside a machine, by the interpreter and by generated code, which must agree. */
final class Evaluation {
    final TestSurroundings surroundings = new TestSurroundings();

    Value value(Term term, Value... store) {
        Value[] locals = new Value[8];
        Arrays.fill(locals, Value.Absent.INSTANCE);
        Expression expression = Expression.of(new TermCompiler(Map.of(), Map.of()).compile(term));
        RecordingSurroundings recording = new RecordingSurroundings(surroundings);
        Supplier<Value> generated = () -> expression.value(new Frame(
                Execution.GENERATED, new ReplayedSurroundings(recording.exchanges()), store, locals, List.of()));
        Value value;
        try {
            value = expression.value(new Frame(recording, store, locals.clone(), List.of()));
        } catch (EvaluationFault fault) {
            assertEquals(
                    fault.fault(),
                    assertThrows(EvaluationFault.class, generated::get).fault());
            throw fault;
        }
        assertEquals(value, generated.get());
        return value;
    }

    Fault.Kind fault(Term term, Value... store) {
        return assertThrows(EvaluationFault.class, () -> value(term, store))
                .fault()
                .kind();
    }
}
