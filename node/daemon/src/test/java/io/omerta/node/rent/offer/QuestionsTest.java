package io.omerta.node.rent.offer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.PeerId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuestionsTest {
    private static final PeerId GREEDY = PeerId.of(new byte[PeerId.BYTES]);
    private static final PeerId OTHER = PeerId.of("o".repeat(PeerId.BYTES).getBytes(StandardCharsets.US_ASCII));

    private final List<Runnable> tasks = new ArrayList<>();
    private final Questions questions = new Questions((from, content) -> content, tasks::add);

    @Test
    void aFloodOfQuestionsIsBoundedAndKeepsNobodyElseWithoutAnAnswer() {
        List<PeerId> answered = new ArrayList<>();

        for (int i = 0; i < 10 * Questions.WAITING_MAX; i++) {
            questions.requested(GREEDY, new byte[1], answer -> answered.add(GREEDY));
        }
        questions.requested(OTHER, new byte[1], answer -> answered.add(OTHER));
        tasks.forEach(Runnable::run);

        assertEquals(Questions.WAITING_MAX, tasks.size());
        assertEquals(Questions.WAITING_MAX - 1, answered.indexOf(OTHER));
    }

    @Test
    void aLongQuestionDoesNotWait() {
        List<String> refusals = new ArrayList<>();

        questions.requested(
                GREEDY,
                new byte[Questions.BYTES_MAX + 1],
                answer -> refusals.add(Note.read(answer).refusal()));

        assertEquals(List.of("this is no question"), refusals);
        assertEquals(List.of(), tasks);
    }
}
