package io.omerta.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.members.KeptList;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.LedgerSetup;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Migrates drawn histories, and compares every balance with a plain sum. {@code -Domerta.migrations=N} draws more, {@code -Domerta.seed=S} others. */
class DrawnMigrationsTest {
    private static final long CREDIT = DrawnV2History.CREDIT;
    private static final long GRANT = DrawnV2History.GRANT;
    private static final long RESERVE = DrawnV2History.RESERVE;
    private static final long REST_OF_GRANT = 40 * CREDIT;
    private static final long FEE = 1_000;
    private static final long HOUR = OldTerms.HOUR;

    private final Map<String, Integer> seen = new TreeMap<>();

    @Test
    void everyMemberEndsWithItsOldMoneyWithoutTheReservePlusWhatHappenedSince() {
        long first = Long.getLong("omerta.seed", 0);
        for (long seed = first; seed < first + Long.getLong("omerta.migrations", 30); seed++) {
            try {
                new Migration(seed).check();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
            }
        }
        for (String kind : List.of(
                "open lock",
                "open lock that has paid",
                "later lock",
                "pruned later lock",
                "lapsed lock",
                "restored member",
                "member that never switches",
                "equal old balance")) {
            assertTrue(seen.containsKey(kind), "no history has a " + kind);
        }
    }

    private static long releaseSeconds(Lock lock) {
        return lock.serveUntilSeconds() + 3 * HOUR;
    }

    private void see(String kind, long count) {
        if (count > 0) {
            seen.merge(kind, (int) count, Integer::sum);
        }
    }

    private final class Member {
        final int index;
        final PeerId id;
        final Books books;
        final Carried carried;
        final PeerLedger ledger;
        final List<Carried.Deal> unpublished;

        Member(DrawnV2History old, int index, BaseDocument base, long rememberedSeconds) {
            var identity = old.members.get(index);
            this.id = identity.peerId();
            this.books = old.books(index, rememberedSeconds);
            Codec<Carried> codec = Codec.of(Carried.class);
            this.index = index;
            this.carried =
                    codec.decode(codec.encode(old.read(index, rememberedSeconds).carried(base, false)));
            this.unpublished = new ArrayList<>(carried.deals());
            Reader reader = new Reader(base.network(old.hasher), old.hasher, identity.verifier());
            this.ledger = LedgerSetup.of(reader, new HeapStore(), base.steward(), CREDIT)
                    .open(identity, MoneyObserver.none());
            ledger.start(KeptList.NONE, 1_000 * base.takenSeconds());
            see(
                    "pruned later lock",
                    carried.deals().stream()
                            .filter(deal -> deal.needs() == null
                                    && books.lock(deal.lock()) == null
                                    && reader.network().ledger().openLock(deal.lock()) == null)
                            .count());
        }

        boolean remembers(Lock lock) {
            return (lock.account().equals(id) || lock.provider().equals(id)) && books.lock(lock.id()) != null;
        }

        Archive archive() {
            return ledger.node().archive();
        }

        void publish() {
            List<Carried.Deal> ready = Carried.takeable(unpublished, archive()::holds);
            take(ready.stream().flatMap(deal -> deal.statements().stream()).toList());
            unpublished.removeAll(ready);
        }

        void take(List<Struct> statements) {
            ledger.obey(LedgerCommand.of(new LedgerCommand.Carry(statements).toInput()));
        }

        /** Returns whether there was news. */
        boolean fetchFrom(Member other) {
            List<Statement> news = new ArrayList<>();
            other.archive().forEach(news::add);
            news.removeIf(statement -> archive().holds(statement.id()));
            news.sort(Comparator.comparingInt(statement -> other.archive().rank(statement.id())));
            take(news.stream().map(Statement::struct).toList());
            publish();
            return !news.isEmpty();
        }
    }

    private final class Migration {
        private final DrawnV2History old;
        private final Random random;
        private final BaseDocument base;
        private final List<Member> switched = new ArrayList<>();

        /** Loses all since some days before the base, or never upgrades; -1 for none. Only one does, so each deal keeps a party. */
        private final int forgetful;

        private final boolean isRestored;

        Migration(long seed) {
            old = new DrawnV2History(seed);
            random = new Random(~seed * 0x9E3779B97F4A7C15L);
            isRestored = random.nextBoolean();
            forgetful = IntStream.range(1, old.members.size())
                    .filter(i ->
                            old.leftSeconds[i] <= old.leftSeconds[0] && old.leftSeconds[i] > old.baseSeconds - 2 * HOUR)
                    .findFirst()
                    .orElse(-1);
            BaseDocument taken = withGrant(
                    old.read(0, old.baseSeconds).base(Membership.NONE, Map.of()).document());
            assertEquals(old.baseSeconds, taken.takenSeconds());
            base = ((Parsed.Read<BaseDocument>) BaseDocument.read(taken.bytes())).record();
            see("open lock", base.locks().size());
            see(
                    "open lock that has paid",
                    base.locks().stream().filter(open -> open.paidMicros() > 0).count());
        }

        /** A reserve owes member 1 the rest of its grant. */
        private BaseDocument withGrant(BaseDocument taken) {
            List<BaseDocument.Row> rows = new ArrayList<>(taken.accounts());
            rows.replaceAll(row -> row.account().equals(old.id(1))
                    ? new BaseDocument.Row(row.account(), row.last(), row.balanceMicros(), 0, 0, REST_OF_GRANT)
                    : row);
            return new BaseDocument(taken.steward(), taken.takenSeconds(), taken.graceDays(), rows, taken.locks());
        }

        void check() {
            long created = old.members.size() * GRANT - RESERVE + REST_OF_GRANT;
            assertEquals(created, base.network(old.hasher).ledger().base().totalMicros(), "the base's total");
            List<Integer> order = new ArrayList<>(
                    IntStream.range(0, old.members.size()).boxed().toList());
            Collections.shuffle(order, random);
            long now = old.baseSeconds + 31 * OldTerms.DAY;
            for (int index : order) {
                see(isRestored ? "restored member" : "member that never switches", index == forgetful ? 1 : 0);
                if (index != forgetful || isRestored) {
                    long remembered = index == forgetful ? old.baseSeconds - 20 * HOUR : old.leftSeconds[index];
                    Member member = new Member(old, index, base, remembered);
                    member.ledger.advance(1_000 * now);
                    member.publish();
                    switched.add(member);
                    exchange();
                }
            }
            // What the base has settled pays nothing again, whoever shows it to whom.
            List<Struct> settled = old.published.stream()
                    .filter(statement -> StatementReader.isLock(statement)
                            && ((Value.Timestamp) ((Struct) statement.get(0)).get("start")).millis() / 1_000 + HOUR
                                    <= old.baseSeconds)
                    .toList();
            switched.forEach(member -> member.take(settled));
            for (int day = 1; day <= 3; day++) {
                for (Member member : switched) {
                    member.ledger.advance(1_000 * (now + 20L * day * OldTerms.DAY));
                    member.ledger.tick(1_000 * (now + 20L * day * OldTerms.DAY));
                }
                exchange();
            }
            for (Member member : switched) {
                History history = member.ledger.node().history();
                assertEquals(
                        created,
                        Audit.of(history.ledger(), history.terms())
                                .grantsMicros()
                                .longValueExact());
                Audit.recompute(history, new HeapStore());
                assertTrue(history.ledger()
                        .hasAccountsOf(switched.get(0).ledger.node().history().ledger()));
                assertTrue(history.ledger().hasAccountsOf(history.firm()), "all is firm");
                checkBalance(member, history);
            }
        }

        private void exchange() {
            for (boolean hasNews = true; hasNews; ) {
                hasNews = false;
                for (Member other : switched) {
                    hasNews |= switched.get(0).fetchFrom(other) | other.fetchFrom(switched.get(0));
                }
            }
        }

        private void checkBalance(Member member, History history) {
            PeerId self = old.id(member.index);
            long sum = GRANT - (member.index == 0 ? RESERVE : 0) + (member.index == 1 ? REST_OF_GRANT : 0);
            long laterLocks = 0;
            long laterFees = 0;
            for (DrawnV2History.Deal deal : old.deals) {
                Lock lock = deal.lock();
                long paid = paidMicros(deal);
                if (history.fact(lock.id()) != null) {
                    assertEquals(
                            paid,
                            history.ledger().paidMicros(lock.id()),
                            () -> deal.end() + " lock " + (lock.startSeconds() - old.baseSeconds)
                                    + " s after the base");
                }
                long meterFee =
                        200 * (((lock.serveUntilSeconds() - lock.startSeconds()) % OldTerms.DAY + HOUR - 1) / HOUR);
                long fees = 200L * Collections.frequency(lock.witnesses(), self)
                        + meterFee * Collections.frequency(lock.meters(), self)
                        - (lock.account().equals(self)
                                ? 200L * lock.witnesses().size()
                                        + meterFee * lock.meters().size()
                                : 0);
                boolean isLater = lock.startSeconds() + HOUR > old.baseSeconds;
                sum += (lock.provider().equals(self) ? paid : 0)
                        - (lock.account().equals(self) ? paid : 0)
                        + (isLater ? 0 : fees);
                laterLocks += isLater && lock.account().equals(self) ? 1 : 0;
                laterFees += isLater ? Math.abs(fees) : 0;
            }
            see("later lock", laterLocks);
            // A consumer tops up what it has released for less.
            long entries = history.ledger().account(self).length();
            assertEquals(
                    laterLocks,
                    history.ledger().chain(self, entries).stream()
                            .filter(item -> !(item.entry() instanceof Fact.TopUp))
                            .count());
            assertEquals(sum - FEE * entries, history.ledger().balanceMicros(self), "member " + member.index);

            // A ledger that was online at the base agrees with it, unless it has let a receipt lapse and pruned it.
            boolean hasPrunedReceipt = old.deals.stream()
                    .anyMatch(deal -> deal.end() == DrawnV2History.End.KEPT
                            && releaseSeconds(deal.lock()) > old.baseSeconds
                            && List.of(deal.lock().account(), deal.lock().provider())
                                    .contains(self)
                            && !member.remembers(deal.lock()));
            if (member.index != forgetful && !hasPrunedReceipt && old.leftSeconds[member.index] >= old.baseSeconds) {
                long difference = member.carried.newMicros(self, base, history)
                        - member.carried.old().micros();
                assertTrue(
                        Math.abs(difference) <= laterFees,
                        "member " + member.index + " sees a difference of " + difference);
                see("equal old balance", difference == 0 ? 1 : 0);
            }
        }

        /** What was signed for, unless v2 had given the money back before the base, or nobody has the receipt any more. */
        private long paidMicros(DrawnV2History.Deal deal) {
            Lock lock = deal.lock();
            if (deal.end() != DrawnV2History.End.KEPT) {
                return deal.totalMicros();
            }
            long inBase = lock.startSeconds() + HOUR <= old.baseSeconds
                    ? deal.claimedMicros() * 64 / lock.amountMicros() * lock.amountMicros() / 64
                    : 0;
            if (releaseSeconds(lock) <= old.baseSeconds) {
                see("lapsed lock", 1);
                return inBase;
            }
            return remembers(lock.provider(), lock)
                    ? deal.totalMicros()
                    : remembers(lock.account(), lock) ? deal.claimedMicros() : inBase;
        }

        private boolean remembers(PeerId party, Lock lock) {
            return switched.stream().anyMatch(member -> member.id.equals(party) && member.remembers(lock));
        }
    }
}
