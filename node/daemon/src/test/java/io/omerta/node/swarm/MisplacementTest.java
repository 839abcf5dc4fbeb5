package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.TaskPlan;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MisplacementTest {
    @ParameterizedTest
    @CsvSource({
        "make\\n./work, '', true, $OMERTA_ARG",
        "./work\\n, '', true, $OMERTA_ARG",
        "./work # all, '', true, $OMERTA_ARG",
        "./work $OMERTA_ARG # all, '', true,",
        "grep 'a #b' x#y, '', true,",
        "cat part-{i}, '', false, $OMERTA_TASK",
        "cat $OMERTA_TASK_DIR/{i}, '', false, $OMERTA_TASK",
        "cat part-${i}, '', false,",
        "awk {i} $OMERTA_TASK, '', false,",
        "cat, part-{n}, false, --each has no {i}",
        "cat, part-{i}, false,",
        "echo a\\0b, '', false, NUL",
        "cat, -n, true,"
    })
    void aCommandMustReachItsNumberOrArgument(String command, String each, boolean hasArguments, String advice) {
        ObjectNode plan = JsonNodeFactory.instance.objectNode();
        if (hasArguments) {
            plan.putArray("arguments").add("a").add("b");
        }
        JobOrder order = new JobOrder(
                "abc",
                2,
                command.translateEscapes(),
                each,
                1,
                1,
                1,
                false,
                TestOrders.VM,
                0,
                TestOrders.part(plan, TaskPlan.class));

        Optional<String> found = order.misplacement();

        assertEquals(advice != null, found.isPresent(), found.toString());
        found.ifPresent(text -> assertTrue(text.contains(advice), text));
    }
}
