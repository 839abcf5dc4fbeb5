package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A drawn month of a club with splits, absences, restarts, lost messages and wrong clocks. Subclasses add mishaps and judge the end. */
abstract class World {
    static final int DAYS = 30;

    /** What a control takes away: a rule of the nodes, or a premise of the design. */
    enum Control {
        NONE(null),
        NO_REPEAT(Rule.REPEAT),
        NO_TOP_UP(Rule.TOP_UP),
        FIRM_ALONE(Rule.TESTIMONY),
        MAJORITY(Rule.TWO_THIRDS),
        VOTE_AGAIN(Rule.TESTIFY_ONCE),
        EARLY_RELEASE(Rule.RELEASE_WHEN_DUE),
        NO_SEAL(Rule.SEAL),
        HASTY_STEWARD(Rule.RESTORED_STEWARD_WAITS),
        /** A witness's word lasts only while it stays and is honest. */
        UNSIGNED(null),
        /** All statements of a former steward count. */
        NO_PIN(null);

        private final @Nullable Rule rule;

        Control(@Nullable Rule rule) {
            this.rule = rule;
        }

        LedgerTerms terms() {
            return rule == null ? LedgerTerms.STANDARD : LedgerTerms.STANDARD.without(rule);
        }
    }

    /** A lock that its provider will close for a total. */
    record Rental(Identity consumer, Member provider, Statement lock, long totalMicros) {}

    final Club club;
    final Random random;
    final Control control;
    final Map<String, Long> seen;

    /** The honest members that have not left for good. */
    final List<Member> present = new ArrayList<>();

    final List<Rental> open = new ArrayList<>();
    private final Map<Member, Integer> sides = new LinkedHashMap<>();

    World(long seed, Control control, Map<String, Long> seen) {
        this.club = new Club(seed, control.terms());
        this.random = club.random;
        this.control = control;
        this.seen = seen;
        club.encodes = random.nextInt(8) == 0;
    }

    abstract void mishap(int day);

    /** Throws an assertion error if a claim of the design is broken. */
    abstract void judge();

    void closed(Rental rental, Statement closing) {}

    final void run(int days) {
        double lossRate = club.any(List.of(0.0, 0.0, 0.05));
        present.forEach(
                member -> member.clockErrorMillis = random.nextInt(3) == 0 ? random.nextInt(600_000) - 300_000 : 0);
        for (int day = 0; day < days; day++) {
            long end = club.now + Millis.DAY;
            club.lossRate = lossRate;
            // Splits and absences often outlast the grace period.
            if (random.nextInt(7) == 0) {
                int count = club.any(List.of(1, 1, 2, 3));
                present.forEach(member -> sides.put(member, random.nextInt(count)));
            }
            relink();
            for (int trades = random.nextInt(3); trades > 0; trades--) {
                club.run(random.nextInt((int) (2 * Club.HOUR)));
                Member payer = club.any(present);
                if (!payer.links.isEmpty()) {
                    trade(payer, club.any(List.copyOf(payer.links.keySet())));
                }
            }
            closeSome();
            if (random.nextInt(10) == 0) {
                club.any(present).restart();
            }
            mishap(day);
            Member audited = club.any(present);
            Audit.of(audited.ledger(), control.terms());
            Audit.of(audited.firm(), control.terms());
            club.run(end - club.now);
        }
        club.lossRate = 0;
        judge();
    }

    /** Links most members of one side, and no others. */
    final void relink() {
        for (Member one : present) {
            for (Member other : present.subList(0, present.indexOf(one))) {
                if (!sides.getOrDefault(one, 0).equals(sides.getOrDefault(other, 0)) || random.nextInt(8) == 0) {
                    club.unlink(one, other);
                } else {
                    club.link(one, other);
                }
            }
        }
    }

    final void trade(Member payer, Member payee) {
        long amount = 1L + random.nextInt((int) (Club.GRANT * 2 / 5));
        if (payer.node.spendableMicros() < amount) {
            return;
        }
        count("trades", 1);
        if (random.nextInt(5) < 2) {
            payer.pay(payee, amount);
            return;
        }
        Statement lock = payer.lock(payee, amount);
        long total = random.nextLong(amount + 1);
        payer.node.receiptSigned(lock.id(), total);
        // The last receipt may not have reached the provider.
        open.add(new Rental(payer.identity, payee, lock, random.nextInt(5) == 0 ? total / 2 : total));
    }

    private void closeSome() {
        for (Rental rental : List.copyOf(open)) {
            Member provider = rental.provider();
            if (random.nextInt(10) < 3
                    && present.contains(provider)
                    && provider.holds(rental.lock().id())) {
                open.remove(rental);
                closed(
                        rental,
                        provider.submit(provider.identity.closing(
                                rental.lock().id(), rental.consumer(), rental.totalMicros())));
                if (random.nextInt(10) == 0) {
                    // It will close again, as after a restore.
                    open.add(new Rental(rental.consumer(), provider, rental.lock(), rental.totalMicros() / 2));
                    count("second closings", 1);
                }
            }
        }
    }

    /** Links everybody for longer than any deadline. Nothing is handed over but by the nodes' own exchange. */
    final Member heal() {
        List<Hash> held = new ArrayList<>();
        for (Member member : present) {
            member.node.history().forEach(fact -> {
                if (!(fact instanceof Testimony)) {
                    held.add(fact.id());
                }
            });
        }
        present.forEach(Member::dropOutsiders);
        club.linkAll(present);
        club.run(Club.HOUR);
        present.forEach(member -> member.run(node -> node.confirmRestore(member.now())));
        club.run(3 * Club.GRACE);
        Member first = present.get(0);
        assertTrue(held.stream().allMatch(first::holds), "a statement has not spread");
        for (Member member : present) {
            assertEquals(Long.MAX_VALUE, member.node.wakeMillis(), "honest nodes keep working");
            assertEquals(first.node.archive().digest(), member.node.archive().digest(), "sets differ");
            assertEquals(balances(first.ledger()), balances(member.ledger()), "ledgers differ");
            assertEquals(balances(first.firm()), balances(member.firm()), "firm ledgers differ");
            count("double testimonies seen", member.slots().doubleTestimonies().size());
        }
        Audit.recompute(club.any(present).node.history(), new HeapStore());
        return first;
    }

    static Map<PeerId, Long> balances(Ledger ledger) {
        Map<PeerId, Long> balances = new TreeMap<>();
        ledger.accounts().forEach((id, account) -> balances.put(id, account.balanceMicros()));
        balances.values().removeIf(micros -> micros == 0);
        return balances;
    }

    static List<Fact> facts(History history) {
        List<Fact> facts = new ArrayList<>();
        history.forEach(facts::add);
        return facts;
    }

    final void countContests(History history) {
        count(
                "contested slots",
                facts(history).stream()
                        .flatMap(fact ->
                                fact instanceof Candidate candidate ? Stream.of(candidate.slot()) : Stream.empty())
                        .distinct()
                        .filter(slot -> history.slots().candidates(slot).size() > 1)
                        .count());
    }

    final void count(String what, long number) {
        seen.merge(what, number, Long::sum);
    }
}
