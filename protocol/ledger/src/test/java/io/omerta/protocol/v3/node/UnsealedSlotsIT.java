package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnsealedSlotsIT {
    private final Club club = Clubs.of(2, 1);
    private final Member steward = club.get(0);
    private final Member payer = club.get(1);

    /** Gives only the steward, who is the sole witness, more payments. */
    private void pay(int payments) {
        List<ByteString> signed = new ArrayList<>();
        Hash head = steward.ledger().head(payer.id);
        while (signed.size() < payments) {
            Statement payment = payer.identity.author.payment(head, steward.id, 1, club.now());
            signed.add(payment.bytes());
            head = payment.id();
        }
        steward.run(node -> node.links().receive(payer.id, signed, club.now()));
    }

    @Test
    void manySlotsAreDecidedAndSealedInPortionsWithoutThePausesAndFewWait() {
        club.isolate(steward);
        pay(1);
        pay(UnsealedSlots.MANY - 1);
        club.run(Club.HOUR);
        assertEquals(UnsealedSlots.MANY - 1, steward.slots().unsealed().size());
        steward.run(node -> node.abstain(Set.of(Role.WITNESS, Role.STEWARD), club.now()));
        pay(UnsealedSlots.MANY);
        steward.restart();

        steward.run(node -> node.abstain(Set.of(), club.now()));
        assertEquals(
                2 * UnsealedSlots.MANY - 1 - UnsealedSlots.PORTION,
                steward.slots().unsealed().size());
        assertEquals(
                UnsealedSlots.MANY + UnsealedSlots.PORTION,
                steward.firm().account(payer.id).length());

        club.run(Club.HOUR);
        assertEquals(
                2 * UnsealedSlots.MANY - 1 - 10 * UnsealedSlots.PORTION,
                steward.slots().unsealed().size());
        assertEquals(steward.ledger().account(payer.id), steward.firm().account(payer.id));
    }

    @Test
    void atTheLimitANodeRefusesToPayAndStillTakesPayments() {
        Map<Slot, Object> unsealed =
                payer.store().backlog("slots.unsealed", Codec.of(Slot.class), Codec.of(Object.class));
        while (unsealed.size() < UnsealedSlots.SLOTS_MAX - 1) {
            unsealed.put(Slot.after(steward.id, Hash.ofWords(unsealed.size(), 1, 2, 3)), true);
        }
        payer.pay(steward, 1);

        String refusal = assertThrows(IllegalStateException.class, () -> payer.pay(steward, 1))
                .getMessage();
        assertTrue(
                refusal.startsWith("400,000 slots are unsealed, and a node pays and rents only below 400,000"),
                refusal);
        Hash income = steward.pay(payer, 1);
        club.run(Club.MINUTE);
        assertTrue(payer.ledger().counts(income));

        club.run(Millis.DAY);
        assertTrue(payer.ledger().counts(payer.pay(steward, 1)));
    }
}
