package io.omerta.protocol.v3.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FirmPaymentsTest {
    @Test
    void anOverturnedSlotExcusesItsChainAndWhatThatHasFundedAndNothingElse() {
        Club club = new Club(1, LedgerTerms.STANDARD);
        Member steward = club.found(4, 1);
        Member.Backup backup = steward.backup();
        Identity cheat = club.get(1).identity;
        Identity payee = club.get(2).identity;
        Statement first = cheat.author.payment(null, payee.id, Club.GRANT / 2, club.now());
        Statement next = cheat.author.payment(first.id(), steward.id, 1, club.now());
        Statement funded = payee.author.payment(null, steward.id, Club.GRANT + 1, club.now());
        Statement unrelated = club.get(3).identity.author.payment(null, steward.id, 1, club.now());
        steward.tell(cheat.id, List.of(first, next, funded, unrelated));
        club.run(Club.HOUR);
        FirmPayments payments = new FirmPayments();
        payments.note(steward.firm());

        steward.restore(backup);
        steward.tell(cheat.id, List.of(cheat.author.payment(null, cheat.id, 1, club.now()), funded));

        Set<Hash> dependent = payments.dependentOn(Set.of(Slot.after(cheat.id, null)), Set.of(), steward.ledger());
        assertEquals(Set.of(first.id(), next.id(), funded.id()), dependent);
        assertEquals(
                Set.of(first.id(), next.id(), funded.id(), unrelated.id()),
                Set.copyOf(payments.lost(steward.ledger())));
    }
}
