package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.node.FuzzedNetwork.CREDIT;
import static io.omerta.protocol.money.node.FuzzedNetwork.RATE;
import static io.omerta.protocol.money.node.FuzzedNetwork.number;
import static io.omerta.protocol.money.node.FuzzedNetwork.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Episodes with new identities that cheat. Members fund them by ordinary payments. */
final class FuzzedFrauds {
    private static final long LOOT = 3 * CREDIT;

    private record Cheat(PeerId id, StatementWriter writer) {}

    private final FuzzedNetwork network;
    private final FuzzedTrade trade;
    private final MoneyMesh mesh;
    private int identities = 100;
    private long offers;

    FuzzedFrauds(FuzzedNetwork network, FuzzedTrade trade) {
        this.network = network;
        this.trade = trade;
        this.mesh = network.mesh;
    }

    private Cheat stranger() {
        Signer signer = mesh.identities.signer(identities++);
        return new Cheat(signer.peerId(), new StatementWriter(signer, mesh.hasher));
    }

    /** Up to so many identities, each with a little more than the loot. */
    private List<Cheat> funded(int count) {
        List<Cheat> cheats = new ArrayList<>();
        long amount = LOOT + 5 * TrueBalances.DEPOSIT;
        for (int i = 0; i < count; i++) {
            Cheat cheat = stranger();
            trade.lock(trade.richest(), cheat.id, amount, List.of()).ifPresent(gift -> {
                gift.consumer().hear(closing(cheat, gift, amount));
                gift.entry().closed(amount);
                cheats.add(cheat);
            });
        }
        network.settle();
        return cheats;
    }

    private static Struct closing(Cheat provider, FuzzedTrade.Rental rental, long total) {
        return provider.writer.closing(
                rental.id(), total, rental.consumer().writer().receipt(rental.id(), total));
    }

    private Struct draft(Cheat by, @Nullable Hash before, PeerId to, long amount, List<Node> witnesses) {
        long now = network.nowSeconds();
        return by.writer.lock(
                before,
                to,
                amount,
                RATE,
                now,
                now + 5L * HOUR + (long) network.graceDays * DAY,
                witnesses.stream().map(FuzzedNetwork::peer).toList(),
                witnesses.isEmpty() ? 0 : now + DAY,
                List.of(),
                Hash.ofWords(0, 0, 1, offers++));
    }

    private Struct lock(Cheat by, @Nullable Hash before, PeerId to, long amount) {
        return by.writer.signed(draft(by, before, to, amount, List.of()), List.of());
    }

    private boolean isServed(Node provider, Struct lock) {
        return network.accepts(provider, mesh.id(lock), "hear_lock", lock) && network.serves(provider, mesh.id(lock));
    }

    private void payInFull(Cheat by, Node provider, Struct lock) {
        Hash id = mesh.id(lock);
        long amount = mesh.reader.verifiedLock(lock).lock().amountMicros();
        provider.hear(lock);
        network.call(provider, id, "keep_receipt", by.writer.receipt(id, amount));
        if (network.call(provider, id, "own_closing", id, number(amount)) instanceof Struct closing) {
            provider.hear(closing);
        }
    }

    private TrueBalances.Entry stands(Struct lock) {
        return network.truth.add(mesh.reader.verifiedLock(lock).lock());
    }

    private boolean isConvicted(Node node, PeerId cheat) {
        return node.liars.contains(cheat) && node.money.belief().believedMicros(cheat, network.nowSeconds()) == 0;
    }

    private void requireRefused(Cheat by, Node provider, Struct lock) {
        network.audit.invalid.add(mesh.id(lock));
        network.call(provider, mesh.id(lock), "would_begin", lock.get(0));
        assertFalse(isServed(provider, lock), "a provider serves a lock that cannot pay");
        payInFull(by, provider, lock);
    }

    /** A conflict within the hour voids a lock and its successors. A later one changes nothing, even for a node that was offline. */
    void doubleSpend() {
        for (Cheat thief : funded(1)) {
            if (network.areAllFounders && network.graceDays > 0 && network.oneIn(2)) {
                network.anyOf(network.members).isAsleep = true;
            }
            int minutes = network.any(0, 30, 55, 66, 125, 400);
            Hash last = null;
            for (int left = network.any(1, 2, 3); left > 0; left--) {
                Node victim = network.anyOf(network.running());
                Struct lock = lock(thief, last, peer(victim), CREDIT);
                last = mesh.id(lock);
                network.running().forEach(node -> node.hear(lock));
                isServed(victim, lock);
                payInFull(thief, victim, lock);
                if (minutes < 60) {
                    network.audit.invalid.add(last);
                } else {
                    stands(lock).closed(CREDIT);
                }
            }
            network.pass(minutes);
            for (int left = network.any(1, 1, 4); left > 0; left--) {
                Node next = network.anyOf(network.running());
                requireRefused(thief, next, lock(thief, null, peer(next), LOOT));
            }
            network.pass(3);
            network.running()
                    .forEach(node -> assertTrue(isConvicted(node, thief.id), "a double spender is not convicted"));
        }
    }

    void overspend() {
        for (Cheat thief : funded(1)) {
            Node victim = network.anyOf(network.members);
            Struct first = lock(thief, null, peer(victim), CREDIT);
            payInFull(thief, victim, first);
            stands(first).closed(CREDIT);
            network.pass(network.any(0, 70));
            requireRefused(thief, victim, lock(thief, mesh.id(first), peer(victim), LOOT));
            for (int left = network.any(1, 20); left > 0; left--) {
                Cheat pauper = stranger();
                requireRefused(
                        pauper,
                        victim,
                        lock(pauper, network.any(null, mesh.id(first), MoneyMesh.OFFER), peer(victim), CREDIT));
            }
        }
    }

    /** Strangers rent from one provider, together or in turn, and void their locks. */
    void sybilConsumers() {
        List<Cheat> thieves = funded(4);
        Node victim = network.anyOf(network.members);
        boolean areTogether = network.oneIn(2);
        long lost = 0;
        for (List<Cheat> group :
                areTogether ? List.of(thieves) : thieves.stream().map(List::of).toList()) {
            List<Hash> served = new ArrayList<>();
            for (Cheat thief : group) {
                Struct lock = lock(thief, null, peer(victim), LOOT);
                network.audit.invalid.add(mesh.id(lock));
                if (isServed(victim, lock)) {
                    served.add(mesh.id(lock));
                    lost += Math.max(0, RATE * 50 / 60 - network.truth.paid(peer(victim), thief.id));
                }
            }
            network.pass(50);
            group.forEach(thief -> network.anyOf(network.members).hear(lock(thief, null, stranger().id, LOOT)));
            network.pass(3);
            for (Hash lock : served) {
                assertFalse(network.serves(victim, lock), "a VM runs on after a double spend");
                network.call(victim, lock, "own_closing", lock, number(RATE * 50 / 60));
            }
            network.mayRestart(victim);
        }
        long online = victim.money.books().awakeSpans().stream()
                .mapToLong(span -> Math.min(span[1], network.nowSeconds()) - span[0])
                .sum();
        assertTrue(lost <= RATE * Math.max(HOUR, online / 100) / HOUR, "strangers take more than the allowance");
    }

    /** Strangers take advances, serve nothing, and claim too late or never. */
    void sybilProviders() {
        Node victim = trade.richest();
        List<TrueBalances.Entry> earlier = network.truth.entries.stream()
                .filter(entry -> entry.lock.account().equals(peer(victim)))
                .toList();
        long money = network.truth.free(peer(victim), network.nowSeconds())
                + earlier.stream().mapToLong(entry -> entry.cap - entry.paid).sum();
        long allowance = Math.max(
                10 * RATE, earlier.stream().mapToLong(entry -> entry.paid).sum() / 100);
        long amount = trade.spendable(victim) / 13;
        long advanced = 0;
        long lockedLong = 0;
        List<Struct> late = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            Cheat provider = stranger();
            FuzzedTrade.Rental rental =
                    trade.lock(victim, provider.id, amount, List.of()).orElse(null);
            if (rental != null) {
                if (network.accepts(
                        victim, rental.id(), "pays_ahead", provider.id, number(60 * RATE), number(60_000))) {
                    network.call(victim, rental.id(), "risk_ahead", rental.id(), number(RATE));
                    network.call(victim, rental.id(), "settle_ahead", rental.id(), number(RATE));
                    advanced += RATE;
                }
                lockedLong += rental.entry().lock.serveUntilSeconds() > network.nowSeconds() + 8L * DAY ? amount : 0;
                late.add(closing(provider, rental, amount));
            }
        }
        assertTrue(advanced <= allowance, "advances exceed the allowance");
        assertTrue(lockedLong <= money / 2, "strangers tie up most of an account for over a week");
        network.passDays(network.graceDays + 2);
        network.settle();
        late.forEach(network.anyOf(network.members)::hear);
    }

    /** Two closings within the hour pay nothing. After it, the first stands. */
    void twoClosings() {
        Cheat provider = stranger();
        trade.lock(trade.richest(), provider.id, LOOT, List.of()).ifPresent(rental -> {
            long first = network.any(CREDIT, 2 * CREDIT);
            int minutes = network.any(2, 55, 66, 130);
            rental.consumer().hear(closing(provider, rental, first));
            if (minutes < 60) {
                rental.entry().claimed = 2 * CREDIT;
            } else {
                rental.entry().closed(first);
            }
            network.pass(minutes);
            network.anyOf(network.members).hear(closing(provider, rental, LOOT - first));
            network.pass(3);
            network.members.forEach(node -> assertTrue(isConvicted(node, provider.id), "two closings do not convict"));
        });
    }

    /** An account asks its witnesses for two successors, and publishes one with too few signatures. */
    void deceivedWitnesses() {
        for (Cheat thief : network.members.size() < 5 ? List.<Cheat>of() : funded(1)) {
            List<Node> five = network.members.subList(0, 5);
            Node victim = network.anyOf(five);
            Struct first = thief.writer.signed(draft(thief, null, stranger().id, 1, five), List.of());
            victim.hear(first);
            stands(first);
            network.pass(network.any(3, 130));
            LongFunction<Struct> next = amount -> draft(thief, mesh.id(first), peer(victim), amount, five);
            assertEquals(List.of(), trade.countersign(five, next.apply(2 * LOOT)), "witnesses sign an uncovered lock");
            Struct promised = next.apply(LOOT);
            List<Struct> signatures = trade.countersign(five, promised);
            network.mayRestart(network.anyOf(five));
            network.pass(network.any(0, 70));
            if (signatures.size() == 5) {
                assertEquals(
                        List.of(), trade.countersign(five, next.apply(CREDIT)), "witnesses sign conflicting locks");
                List<Struct> tooFew = new ArrayList<>(signatures.subList(0, 3));
                tooFew.add(network.any(
                        signatures.get(0),
                        stranger().writer.witnessed(mesh.reader.id(promised)),
                        five.get(4).writer().witnessed(MoneyMesh.OFFER)));
                assertFalse(isServed(victim, thief.writer.signed(promised, tooFew)), "three witnesses suffice");
                Struct whole = thief.writer.signed(promised, signatures.subList(1, 5));
                isServed(victim, whole);
                payInFull(thief, victim, whole);
                stands(whole).closed(LOOT);
            }
        }
    }

    /** Ledgers differ for good afterwards, so this ends a history. Neither victim may pass the money on. */
    void doubleSpendInAPartition() {
        for (Cheat thief : network.areAllFounders && network.graceDays > 0 && network.members.size() > 3
                ? funded(1)
                : List.<Cheat>of()) {
            network.members.forEach(node -> node.side = node.place % 2);
            List<Node> victims = network.members.subList(0, 2);
            for (Node victim : victims) {
                Struct earlier = lock(thief, null, stranger().id, 1);
                boolean isSuccessor = network.oneIn(2) && victim.hear(earlier).isHeld();
                payInFull(thief, victim, lock(thief, isSuccessor ? mesh.id(earlier) : null, peer(victim), LOOT));
            }
            network.pass(140);
            network.members.forEach(node -> node.side = 0);
            network.pass(network.any(60, 300));
            for (Node victim : victims) {
                network.mayRestart(victim);
                assertTrue(
                        victim.money.wallet().freeMicros() <= network.truth.free(peer(victim), network.nowSeconds()),
                        "disputed income can be spent");
            }
        }
    }
}
