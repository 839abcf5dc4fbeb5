package io.omerta.protocol.money.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.money.risk.Trust;
import io.omerta.protocol.money.risk.Trusting;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StandInWaitTest {
    private static final long DAY = MoneyTerms.DAY;

    private final LedgerFixture at = new LedgerFixture(0, 14);
    private final Trust trust = Trusting.anchors(at);
    private final Answers answers = new Answers(at.ledger.books(), trust);
    private final Risk risk = new Risk(at.ledger, trust, answers, at.disk.journal, at);
    private final Freshness freshness = new Freshness(at.ledger, at.signatures.restore(), risk, at.disk.journal, at);
    private final StandIns standIns = new StandIns(at.ledger.books(), risk, freshness, at.disk.journal, at);

    @Test
    void aJurysSilenceBeforeALongAbsenceDoesNotShortenTheDayAfterIt() {
        trust.set(at.peer(9), Anchors.INTRODUCED_MICROS);
        risk.known().list(Set.copyOf(at.peers(0, 5, 9)));
        at.ledger.onlineFrom(at.seconds(), 0);
        risk.online().begin();
        freshness.cameOnline(0);
        assertEquals(List.of(), askedAfterHours(48));

        at.ledger.offlineFrom(at.seconds());
        at.passSeconds(9 * DAY);
        at.ledger.onlineFrom(at.seconds(), 9 * DAY);
        freshness.cameOnline(9 * DAY);

        assertEquals(List.of(), askedAfterHours(23));
        assertEquals(at.peers(5), askedAfterHours(2));
    }

    /** Only a listed member that is no juror is there. */
    private List<PeerId> askedAfterHours(int hours) {
        risk.presence().joined(at.peer(5), at.seconds());
        for (int minute = 0; minute < hours * 60; minute++) {
            at.passMinutes(1);
            risk.presence().heard(at.peer(5), at.seconds(), at.seconds());
            risk.online().extend();
            standIns.answeredBy(Set.of(), trust.jury());
        }
        return standIns.toAsk(trust.jury());
    }
}
