package io.omerta.node.rent.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.api.NoAnswerException;
import io.omerta.node.rent.VmLostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A call on a clock that the test sets, with a node that says what the test has prepared. */
class VmCallTest {
    private static final String THERE = "'answered_millis_ago': 0";

    private final Deque<String> answers = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();
    private long seconds;

    private VmCall call(long limitSeconds) {
        VmCall call = new VmCall(
                () -> new JsonMapper()
                        .readTree(("[{'id': 'ff', 'lost': 'another VM'}, {'id': 'abc', " + answers.remove() + "}]")
                                .replace('\'', '"')),
                () -> TimeUnit.SECONDS.toNanos(seconds),
                "AB",
                limitSeconds,
                events::add);
        call.onLoss(() -> events.add("cut"));
        return call;
    }

    private void look(VmCall call, long at, String answer) {
        seconds = at;
        answers.add(answer);
        call.look();
    }

    @Test
    void aSilenceIsNamedOnceAndALossCutsEvenWhatConnectsLater() {
        VmCall call = call(0);
        look(call, 15, "'silent_seconds': 15");
        look(call, 16, "'silent_seconds': 16");
        look(call, 100_000, THERE);
        call.requireUncut();
        look(call, 100_040, "'lost': 'it is silent'");
        call.onLoss(() -> events.add("late"));

        assertEquals(
                List.of(
                        "the VM ab has not answered for 15 s; waiting for it",
                        "the VM ab answers again",
                        "cut",
                        "late"),
                events);
        assertEquals(
                "it is silent",
                assertThrows(VmLostException.class, call::requireUncut).getMessage());
    }

    @Test
    void aVmThatAnswersButIgnoresTheTimeLimitIsCut() {
        VmCall call = call(5);
        look(call, 44, THERE);
        assertEquals(List.of(), events);
        look(call, 45, THERE);

        assertEquals(List.of("cut"), events);
        assertTrue(assertThrows(VmLostException.class, call::requireUncut)
                .getMessage()
                .contains("after its time limit of 5 s"));
    }

    @Test
    void aBreakIsALossIfTheVmDoesNotAnswerAfterIt() throws InterruptedException {
        answers.addAll(List.of("'answered_millis_ago': 3000", THERE));
        call(0).explainBreak();
        assertEquals(0, answers.size());

        answers.addAll(List.of("'answered_millis_ago': 3000", "'lost': 'it is over'"));
        assertThrows(VmLostException.class, call(0)::explainBreak);
    }

    @Test
    void aFrozenNodeCutsACallAndABusyOneDoesNot() {
        VmCall call = new VmCall(
                () -> {
                    throw new NoAnswerException(answers.remove(), "the node is frozen");
                },
                () -> 0,
                "ab",
                0,
                events::add);
        look(call, 0, NoAnswerException.UNAVAILABLE);
        call.requireUncut();

        look(call, 0, NoAnswerException.OVERDUE);

        assertEquals(
                "the VM ab cannot be reached: the node is frozen",
                assertThrows(VmLostException.class, call::requireUncut).getMessage());
    }

    @Test
    void aCallThatHasEndedCutsNothing() {
        VmCall call = call(0);
        call.close();
        look(call, 1, "'lost': 'it is over'");

        assertEquals(List.of(), events);
    }
}
