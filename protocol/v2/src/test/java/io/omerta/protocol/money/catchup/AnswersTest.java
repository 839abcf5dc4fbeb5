package io.omerta.protocol.money.catchup;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.money.risk.Trust;
import io.omerta.protocol.money.risk.Trusting;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswersTest {
    private final LedgerFixture at = LedgerFixture.online(1);
    private final Trust trust = Trusting.anchors(at, 9);
    private final Answers answers = new Answers(at.ledger.books(), trust);
    private final Struct lock = at.lock(0, null, 2, CR);
    private final Hash id = at.id(lock);
    private final PeerId juror = at.peer(9);

    @Test
    void aWordCountsAsFarAsItsSenderIsTrusted() {
        at.receive(lock);
        answers.addWords(at.peer(8), Map.of(id, new Word(5, 5)));
        trust.set(at.peer(8), CR);
        assertFalse(answers.isVouchedFor(id));
        answers.addWords(juror, Map.of(id, new Word(5, 5)));
        assertTrue(answers.isVouchedFor(id));
        assertEquals(5, answers.balances(20 * CR).paidMicros(id));
        assertEquals(0, answers.balances(20 * CR + 1).paidMicros(id));
        trust.set(juror, 0);
        assertFalse(answers.isVouchedFor(id));
    }

    @Test
    void aVoteCanBeWithdrawn() {
        answers.vote(juror, id, Optional.of(true));
        answers.vote(at.peer(8), id, Optional.of(false));
        answers.vote(at.peer(8), id, Optional.empty());
        assertEquals(Map.of(juror, true), answers.votes(id));
    }

    @Test
    void answersAreKeptUntilTheLockIsSettled() {
        at.receive(lock);
        answers.vote(juror, id, Optional.of(true));
        answers.addWords(juror, Map.of(id, new Word(0, CR)));
        at.passMinutes(61);
        answers.prune();
        assertEquals(Map.of(juror, true), answers.votes(id));
        at.passMinutes(180);
        answers.prune();
        assertEquals(Map.of(), answers.votes(id));
        assertFalse(answers.isVouchedFor(id));
    }

    @Test
    void theOldestAnswersGiveWay() {
        IntStream.range(0, 65).forEach(peer -> answers.vote(at.peer(peer), id, Optional.of(true)));
        assertEquals(64, answers.votes(id).size());
        IntStream.range(0, 4_096).forEach(i -> answers.vote(juror, Hash.ofWords(i, 0, 0, 0), Optional.of(true)));
        assertEquals(63, answers.votes(id).size());
    }

    @Test
    void aRoundTakesThirtySecondsAndCountsOnlyThoseAsked() {
        Round round = new Round(List.of(juror), List.of(id), List.of(), 100);
        JurorAnswer omitting = JurorAnswer.read(ValueList.EMPTY).orElseThrow();
        assertEquals(
                new Question(List.of(juror), List.of(id, JurorAnswer.ABSTENTIONS), at.peers(1)),
                round.question(at.peer(1), true));
        assertFalse(round.add(at.peer(8), omitting));
        assertTrue(round.add(juror, omitting));
        assertFalse(round.isOver(129));
        assertTrue(round.isOver(130));
        round.countVotes(answers);
        assertEquals(Map.of(juror, false), answers.votes(id));
        assertEquals(Set.of(juror), round.answered());
    }

    @ParameterizedTest
    @CsvSource({
        "5000000, false, false, true",
        "4999999, false, false, false",
        "5000000, true, false, false",
        "5000000, true, true, true"
    })
    void oneAnchorsBalanceNeedsFiveCreditsOfTrustAndANewcomerOrAGap(
            long micros, boolean isFounder, boolean hasGap, boolean isFound) {
        trust.set(juror, micros);
        assertEquals(
                isFound,
                new BalanceVote(trust.jury(), isFounder, hasGap)
                        .finding(Map.of(juror, new Balance(id, 7)))
                        .isPresent());
    }

    @Test
    void twoJurorsFindTheBalanceThatBothReachAfterOneLock() {
        trust.set(at.peer(8), 20 * CR);
        BalanceVote vote = new BalanceVote(trust.jury(), true, false);
        assertEquals(
                Optional.of(new Balance(id, 5)),
                vote.finding(Map.of(juror, new Balance(id, 7), at.peer(8), new Balance(id, 5))));
        assertEquals(
                Optional.empty(),
                vote.finding(Map.of(juror, new Balance(id, 7), at.peer(8), new Balance(Hash.ofWords(1, 0, 0, 0), 7))));
    }
}
