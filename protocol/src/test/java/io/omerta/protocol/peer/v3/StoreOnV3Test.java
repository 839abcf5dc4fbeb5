package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.BALANCE;
import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.HOUR;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Whole peers on a store that keeps only bytes, as one on disk does. */
class StoreOnV3Test {
    private static final int WORLDS = Integer.getInteger("omerta.v3.stores", 2);

    private static final int LISTED = 5;

    private final ByteStore.Use use = new ByteStore.Use();

    /** Four witnesses, another member and a stranger. */
    private static Town town(Supplier<Store> stores) {
        Town town = Town.empty(LISTED + 1, stores);
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, LISTED)));
        town.get(0).order(new MemberCommand.SetWitnesses(town.ids(1, 4)));
        town.run(5);
        return town;
    }

    /** Every frame with its time and sender, and then every balance. World 0 is written by hand. */
    private List<String> trace(int seed, Supplier<Store> stores) {
        Town town = town(stores);
        List<String> trace = new ArrayList<>();
        town.isLost = (from, frame) -> {
            trace.add(town.nowMillis + " " + from.index + " " + Arrays.hashCode(frame.bytes()));
            return false;
        };
        SplittableRandom random = new SplittableRandom(seed);
        if (seed == 0) {
            rareEvents(town);
        } else {
            drawnEvents(town, random);
        }
        town.heal();
        town.run(4 * DAY);
        for (Resident resident : town.residents) {
            town.residents.forEach(account -> trace.add(
                    resident.balanceOf(account) + " " + resident.ledger().firm().freeMicros(account.id)));
        }
        return trace;
    }

    private void restart(Resident resident) {
        long scans = use.historyScans;
        resident.restart();
        assertEquals(scans, use.historyScans, "a start has read a whole table of the history");
    }

    private void drawnEvents(Town town, SplittableRandom random) {
        Map<Resident, Resident.Backup> backups = new LinkedHashMap<>();
        town.residents.forEach(each -> backups.put(each, each.backup()));
        List<Rental> rentals = new ArrayList<>();
        int size = town.residents.size();
        for (int step = 0; step < 30; step++) {
            Resident one = town.get(random.nextInt(size));
            Resident other = town.get((one.index + 1 + random.nextInt(size - 1)) % size);
            switch (random.nextInt(11)) {
                case 0, 1 -> one.pay(other, 1 + random.nextLong(10 * CREDIT));
                case 2, 3 -> rentals.add(one.rent(other, CREDIT / 2));
                case 4 -> rentals.forEach(Rental::stop);
                case 5 -> backups.put(one, one.backup());
                case 6 -> one.restore(backups.getOrDefault(one, one.backup()));
                case 7 -> {
                    town.heal();
                    town.split(one, other);
                }
                case 8 -> town.heal();
                case 9 ->
                    town.residents.forEach(
                            each -> each.order(new MemberCommand.SetWitnesses(List.of(one.id, other.id))));
                default -> town.residents.forEach(each -> each.order(new MemberCommand.HandOver(other.id)));
            }
            int seconds = List.of(1, 2, 30, 11 * MINUTE).get(random.nextInt(4));
            Resident restarted = town.get(random.nextInt(size));
            town.after(random.nextLong(1_000L * seconds), () -> restart(restarted));
            town.run(seconds);
        }
    }

    /** Fills the tables that drawn events seldom reach, and restarts everybody after each step. */
    private void rareEvents(Town town) {
        Resident payer = town.get(4);
        Resident stranger = town.get(LISTED);
        Runnable pause = () -> {
            town.run(11 * MINUTE);
            town.residents.forEach(this::restart);
            town.run(5);
        };
        town.get(1).take(new PeerCommand.Trust(payer.id, CREDIT).toInput());
        payer.pay(stranger, 5 * CREDIT);
        Rental rental = payer.rent(town.get(1), CREDIT);
        town.run(MINUTE);
        rental.stop();
        pause.run();

        // A rental on credit lasts through the restarts.
        Rental detached = payer.rent(town.get(2), 2 * CREDIT);
        town.run(2);
        detached.trigger("leave", new Value.Int(2 * CREDIT), new Value.Timestamp(town.nowMillis + 1_000L * DAY));
        pause.run();
        detached.trigger("fetched");
        detached.stop();

        // Enough requests for the index of the own account to book them, with a lock that is open.
        Rental open = town.get(1).rent(town.get(0), CREDIT);
        town.run(2);
        for (int i = 0; i < 70; i++) {
            town.get(1).order(new LedgerCommand.Pay(town.get(0).id, 1, Hash.ofWords(i, 0, 0, 0)));
        }
        open.stop();
        pause.run();

        // Rivals split the witnesses two against two, and one witness signs for both.
        Resident.Backup early = payer.backup();
        town.split(payer, town.get(2), town.get(3));
        payer.pay(town.get(2), CREDIT);
        pause.run();
        town.heal();
        town.split(town.get(2), town.get(3));
        payer.restore(early);
        payer.pay(town.get(1), CREDIT);
        pause.run();
        town.heal();
        pause.run();
        List<Hash> rivals = payer.payments.subList(1, 3);
        town.get(3)
                .order(new LedgerCommand.Publish(
                        town.get(3).author().testimony(null, rivals).bytes()));
        pause.run();

        // A stranger overdraws its account.
        stranger.order(new LedgerCommand.Abstain(Set.of(Role.WITNESS)));
        stranger.order(new LedgerCommand.Publish(stranger.author()
                .payment(null, payer.id, BALANCE, town.nowMillis)
                .bytes()));
        pause.run();

        // A restored consumer releases a lock for too little while its provider is away, and tops it up later.
        Resident consumer = town.get(2);
        consumer.rent(payer, CREDIT);
        town.run(2);
        Resident.Backup beforeReceipts = consumer.backup();
        town.run(5 * MINUTE);
        town.split(payer);
        consumer.restore(beforeReceipts);
        town.run(9 * DAY);
        town.heal();
        pause.run();
    }

    /** What a node believes after a conviction, an advance and a loss, when it restarts each week. */
    private static List<String> beliefs(Store store) {
        Town town = Town.founded(3, 1);
        Rental rental = town.get(0).rent(town.get(1), CREDIT);
        town.run(2);
        LedgerSetup setup = LedgerSetup.of(town.reader, store, town.get(0).id, Town.RATE);
        StoredTrust trust = new StoredTrust(setup);
        town.residents.forEach(peer -> trust.set(peer.id, BALANCE, 0));
        trust.account().convict(town.get(2).id, 0);
        trust.payAhead(town.get(0).ledger().lock(rental.lock()).orElseThrow(), CREDIT, 0);
        trust.account().restoreLoss(town.get(1).id, CREDIT, 0);
        trust.save(0);
        List<String> beliefs = new ArrayList<>();
        for (long seconds = 0; seconds < 2 * RuleSet.STANDARD.seconds(ProtocolRule.RISK_PERIOD); seconds += 7 * DAY) {
            StoredTrust restarted = new StoredTrust(setup);
            for (Resident peer : town.residents) {
                beliefs.add(restarted.belief().believedMicros(peer.id, seconds) + " "
                        + restarted.belief().lostMicros(peer.id, seconds) + " "
                        + restarted.belief().riskOf(rental.lock()));
            }
            restarted.save(seconds);
        }
        return beliefs;
    }

    @Test
    void peersThatRestartFromBytesSendWhatPeersOnTheHeapSend() {
        for (int seed = 0; seed <= WORLDS; seed++) {
            assertIterableEquals(trace(seed, HeapStore::new), trace(seed, () -> new ByteStore(use)), "world " + seed);
        }
        assertIterableEquals(beliefs(new HeapStore()), beliefs(new ByteStore(use)));

        Set<String> unused = new TreeSet<>(use.opened);
        unused.removeAll(use.written);
        // Only release 0.5 wrote the first. The roll waits for nothing that a node takes a statement without.
        assertEquals(
                Set.of(Rebuild.REQUESTS, "roll.waiting.count", "roll.waiting.last", "roll.waiting.links"),
                unused,
                "tables without a row");
    }

    @Test
    void aStartReadsNoMoreAfterALongerHistory() {
        Town town = town(() -> new ByteStore(use));
        List<Long> reads = new ArrayList<>();
        for (int payments : List.of(5, 50)) {
            for (int i = 0; i < payments; i++) {
                town.get(i % LISTED).pay(town.get((i + 1) % LISTED), CREDIT);
            }
            town.run(2 * DAY + HOUR);
            long before = use.historyReads;
            restart(town.get(0));
            reads.add(use.historyReads - before);
        }

        // Most reads go along the two terms, once for the ledgers and once for the roll.
        assertTrue(reads.get(1) <= reads.get(0) && reads.get(1) < 80, reads.toString());
    }
}
