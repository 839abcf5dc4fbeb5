package io.omerta.protocol.money.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.money.risk.Trust;
import io.omerta.protocol.money.risk.Trusting;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Peer 1 catches up without a node or a network. Its only juror is peer 9, whose balances the test sets. */
final class ScriptedJury {
    final LedgerFixture at;
    final Risk risk;
    final CatchUp catchUp;
    final List<Hash> requested = new ArrayList<>();
    final List<Question> questions = new ArrayList<>();
    private final Map<PeerId, Balance> balances = new TreeMap<>();

    ScriptedJury(int graceDays) {
        at = new LedgerFixture(1, graceDays);
        Trust trust = Trusting.anchors(at, 9);
        Answers answers = new Answers(at.ledger.books(), trust);
        risk = new Risk(at.ledger, trust, answers, at.disk.journal, at);
        catchUp = new CatchUp(at.ledger, at.signatures.restore(), risk, answers, at.disk.journal, at);
        offlineHours(0);
    }

    void offlineHours(long hours) {
        at.ledger.offlineFrom(at.seconds());
        at.passMinutes(60 * hours);
        at.ledger.onlineFrom(at.seconds(), hours * MoneyTerms.HOUR);
        catchUp.cameOnline(hours * MoneyTerms.HOUR);
    }

    /** From now on the juror reports this last lock and balance. */
    void reports(int account, @Nullable Struct last, long micros) {
        balances.put(
                at.peer(account),
                new Balance(last == null ? at.ledger.reader().beginning(at.peer(account)) : at.id(last), micros));
    }

    /** A neighbour sends a lock; true if its account is opened with it. */
    boolean opensWith(Struct lock) {
        boolean opens = catchUp.openings().openWith(at.statement(lock));
        if (opens) {
            catchUp.openings().confirm(at.fields(lock));
        }
        return opens;
    }

    void runMinutes(int minutes) {
        for (int i = 0; i < minutes; i++) {
            at.passMinutes(1);
            requested.addAll(catchUp.decide());
            catchUp.schedule();
            catchUp.question().ifPresent(this::answer);
            at.ledger.retryWaiting();
        }
    }

    void runUntilAsked() {
        for (int minute = 0; minute < 60 && questions.isEmpty(); minute++) {
            runMinutes(1);
        }
        assertEquals(1, questions.size());
    }

    private void answer(Question question) {
        questions.add(question);
        Map<PeerId, Balance> asked = new TreeMap<>(balances);
        asked.keySet().retainAll(question.accounts());
        catchUp.receive(at.peer(9), new JurorAnswer(Map.of(), Map.of(), Set.of()), asked);
    }

    List<Long> corrections() {
        return at.disk.all(CatchUpEntry.Corrected.class).stream()
                .map(CatchUpEntry.Corrected::micros)
                .toList();
    }
}
