package io.omerta.protocol.money.risk;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EvidenceTest {
    private final LedgerFixture at = LedgerFixture.online(1);
    private final Risk risk = new Risk(at.ledger, Trusting.anchors(at, 0), at, at.disk.journal, at);
    private final Evidence evidence = risk.evidence();
    private final Struct first =
            at.amended(0, at.lock(0, null, 7, CR, 1, 2, 3, 4, 5), "meters", ValueList.of(at.peers(2, 3, 4, 5, 6)));

    private List<Value> culprits(int account) {
        return evidence.contradictions(at.peer(account), 9).stream()
                .map(proof -> proof.get("culprits"))
                .toList();
    }

    @Test
    void anAuditAsksThreeWitnessesAndThePayees() {
        at.receive(first);
        assertEquals(Optional.of(new Audit(at.peer(0), at.peers(2, 3, 4), at.peers(7))), evidence.nextAudit());
    }

    @Test
    void trustedPeersAreAuditedInTurn() {
        risk.trust().set(at.peer(2), CR);
        Audit one = evidence.nextAudit().orElseThrow();
        Audit other = evidence.nextAudit().orElseThrow();
        assertEquals(List.of(other.subject()), one.witnesses());
        assertEquals(List.of(one.subject()), other.witnesses());
        assertEquals(Optional.of(one), evidence.nextAudit());
    }

    @Test
    void conflictingLocksConvictTheOwnerAndTheWitnessesOfBoth() {
        Struct one = at.witnessed(at.lock(0, first, 7, CR), 1, 2, 3, 4);
        Struct other = at.witnessed(at.lock(0, first, 8, CR), 2, 3, 4, 5);
        at.receive(first, one);
        at.passMinutes(1);
        at.receive(other);
        assertEquals(List.of(one, other, first), evidence.locks(at.peer(0), 9));
        assertEquals(List.of(one), evidence.locks(at.peer(0), 1));
        assertEquals(List.of(ValueList.of(at.peers(0, 2, 3, 4))), culprits(0));
        assertEquals(List.of(), evidence.contradictions(at.peer(0), 0));
    }

    @Test
    void twoClosingsConvictTheProvider() {
        Struct closing = at.closing(0, first, 7, 5);
        at.receive(first, closing);
        assertEquals(List.of(), culprits(7));
        at.receive(at.closing(0, first, 7, 6));
        assertEquals(List.of(ValueList.of(at.peers(7))), culprits(0));
        assertEquals(List.of(closing), evidence.closings(at.peer(7), 1));
    }

    @Test
    void anOverstatedTotalConvictsItsMeter() {
        Hash id = at.id(first);
        Struct total = at.writer(3).meterTotal(id, CR, at.writer(7).count(id, 1));
        at.receive(first, StatementWriter.metered(at.writer(0).away(id, CR, 0, 0, 0), List.of(total)))
                .forEach(risk::accepted);
        assertEquals(List.of(new RiskEvent.Convicted(at.peer(3))), risk.takeEvents());
        assertEquals(List.of(total), evidence.totals(at.peer(3), 1));
        assertEquals(List.of(), evidence.totals(at.peer(3), 0));
        assertEquals(
                ValueList.of(first),
                evidence.contradictions(at.peer(3), 9).get(0).get("locks"));
    }
}
