package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Payment;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Everybody is honest, and anybody may be restored from any earlier backup. The steward changes the witnesses and hands over. */
final class HonestWorld extends World {
    private final Map<Member, List<Member.Backup>> backups = new LinkedHashMap<>();
    private Member steward;
    private boolean hasForgotten;

    HonestWorld(long seed, Control control, Map<String, Long> seen) {
        super(seed, control, seen);
        Identity founder = club.identity();
        steward = club.join(founder, founder.id);
        for (int others = 1 + random.nextInt(5); others > 0; others--) {
            club.join(club.identity(), founder.id);
        }
        present.addAll(club.members);
        present.forEach(member -> steward.call(node -> node.admit(member.id, Club.GRANT, steward.now())));
        steward.signList(drawWitnesses(steward), Club.ids(present));
        club.linkAll(present);
        club.run(Millis.MINUTE);
        present.forEach(member -> backups.put(member, new ArrayList<>(List.of(member.backup()))));
    }

    private List<PeerId> drawWitnesses(Member first) {
        return Stream.concat(Stream.of(first), present.stream().filter(member -> random.nextBoolean()))
                .distinct()
                .map(member -> member.id)
                .toList();
    }

    @Override
    void closed(Rental rental, Statement closing) {
        hasForgotten |= rental.provider()
                        .slots()
                        .candidates(((Outcome) requireNonNull(
                                        rental.provider().node.history().fact(closing.id())))
                                .slot())
                        .size()
                > 1;
    }

    @Override
    void mishap(int day) {
        Member member = club.any(present);
        List<Member.Backup> own = requireNonNull(backups.get(member));
        own.add(member.backup());
        if (random.nextInt(5) == 0) {
            member.restore(club.any(own));
            hasForgotten = true;
            count("restores", 1);
            Member payee = club.any(
                    present.stream().filter(other -> !other.equals(member)).toList());
            // Meeting first only makes forks rare; no claim depends on it.
            if (random.nextBoolean()) {
                club.meet(member, payee);
            }
            trade(member, payee);
        }
        int newest = present.stream().mapToInt(each -> each.roll.number()).max().orElseThrow();
        Members members = steward.node.history().members();
        if (random.nextInt(12) == 0
                && steward.roll.number() == newest
                && members.equals(steward.roll.list().members())
                && members.steward().equals(steward.id)
                && steward.node.unheardPeers().isEmpty()) {
            Member next = random.nextBoolean() ? steward : club.any(present);
            steward.signList(drawWitnesses(next), Club.ids(present));
            // A copy of the list and of what it names must survive.
            club.lossRate = 0;
            present.forEach(other -> club.meet(steward, other));
            steward = next;
            count("member lists", 1);
        }
    }

    /** Compares the ledger with plain sums, which know neither chains nor testimony. */
    @Override
    void judge() {
        Member end = heal();
        countContests(end.node.history());
        Map<PeerId, Long> sums = new TreeMap<>();
        present.forEach(member -> sums.put(
                member.id,
                Club.GRANT - Club.FEE * end.ledger().account(member.id).length()));
        Map<Lock, Long> owed = new LinkedHashMap<>();
        for (Fact fact : facts(end.node.history())) {
            if (fact instanceof Payment payment) {
                transfer(sums, payment.account(), payment.payee(), payment.amountMicros());
            } else if (fact instanceof Outcome outcome) {
                owed.merge(outcome.lock(), outcome.totalMicros(), Math::max);
            }
        }
        owed.forEach((lock, total) -> transfer(sums, lock.account(), lock.payee(), total));
        if (Collections.min(sums.values()) < 0) {
            assertTrue(hasForgotten, "overdrawn without a restore");
            count("excused: a plain sum is negative", 1);
            return;
        }
        sums.values().removeIf(micros -> micros == 0);
        assertEquals(sums, balances(end.ledger()), "an honest balance is wrong");
        assertEquals(sums, balances(end.firm()), "not everything has become firm");
        for (Member member : present) {
            assertTrue(
                    member.node.spendableMicros() >= sums.getOrDefault(member.id, 0L) - 11 * Club.FEE,
                    "a member cannot spend its money");
        }
    }

    private static void transfer(Map<PeerId, Long> sums, PeerId from, PeerId to, long micros) {
        sums.merge(from, -micros, Long::sum);
        sums.merge(to, micros, Long::sum);
    }
}
