package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.peer.v3.Balances;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.BeyondLimit;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.shared.SharedWorld;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The accounts, the member list and the clock of an economy. Members' statements go into its {@link Books}.
 */
final class Ledger {
    static final double CREDIT = 1e6;
    static final int ACCOUNTS_MAX = 1_000_000;

    /** What clocks show when the run begins. */
    static final long EPOCH_SECONDS = 1_700_000_000L;

    /** A lock lasts this much longer than its work, since the provider may wait before it begins. */
    static final long SLACK_SECONDS = 3L * MoneyTerms.HOUR;

    private static final long MONEY_MAX_MICROS = 1L << 60;

    final EventKernel kernel;
    private final List<Holder> accounts = new ArrayList<>();
    private final Set<PeerId> listed = new LinkedHashSet<>();
    private long createdMicros;
    private long digest;
    private OptionalDouble lastUndecidedPercent = OptionalDouble.empty();

    private final Providers providers = new Providers(this);
    private final Books books;
    private final Stewardship stewardship;

    /** Null unless some members run in full. */
    final @Nullable SharedWorld world;

    Ledger(
            EventKernel kernel,
            NodesStudy.Rules rules,
            long grantMicros,
            RandomStream random,
            @Nullable SharedWorld world) {
        this.kernel = kernel;
        this.world = world;
        this.books =
                world == null ? new UnsignedBooks(this, rules.protocol(), grantMicros) : new SignedBooks(this, world);
        this.stewardship = new Stewardship(this, books, random);
    }

    long nowSeconds() {
        return EPOCH_SECONDS + kernel.now() / VirtualTime.SECOND;
    }

    int day() {
        return (int) (kernel.now() / VirtualTime.DAY);
    }

    /** The member list, for reading only. */
    Set<PeerId> listed() {
        return listed;
    }

    void setListed(Holder member, boolean isListed) {
        if (isListed ? listed.add(member.id) : listed.remove(member.id)) {
            books.listChanged(member);
        }
    }

    List<Holder> accounts() {
        return accounts;
    }

    /** Depends on every payment so far. */
    long digest() {
        return digest;
    }

    <H extends Holder> H open(BiFunction<Integer, PeerId, H> numbered) {
        if (accounts.size() == ACCOUNTS_MAX) {
            throw new BeyondLimit(
                    "the economy has more than " + ACCOUNTS_MAX + " identities; use fewer members or Sybil identities");
        }
        H holder = numbered.apply(accounts.size(), books.open(accounts.size()));
        accounts.add(holder);
        return holder;
    }

    /** Creates money: a founder's balance, a grant, or the reward of a control. */
    void create(Holder receiver, long micros) {
        create(receiver, micros, null);
    }

    /** @param note of the monetary policy, if that has decided it */
    void create(Holder receiver, long micros, @Nullable PolicyNote note) {
        if (micros < 0) {
            throw new Plugged.Refused("creates " + text(micros) + "; an amount is at least 0");
        }
        if (micros > MONEY_MAX_MICROS - createdMicros) {
            throw new BeyondLimit("the economy has more than 2^60 micro-credits; lower its balances or its supply");
        }
        createdMicros += micros;
        if (micros > 0 || note != null) { // only an admission creates money
            books.grant(receiver, micros, note);
        }
        note(receiver, micros);
    }

    private void note(Holder holder, long micros) {
        digest = 31 * (31 * digest + holder.number) + micros;
    }

    void give(Holder payer, Holder payee, long micros) {
        long spendable = spendableMicros(payer);
        if (micros < 0 || micros > spendable) {
            throw overspending(micros, spendable);
        }
        if (micros > 0) {
            books.pay(payer, payee, micros);
            note(payer, -feeMicros());
            note(payer, -micros);
            note(payee, micros);
        }
    }

    static Plugged.Refused overspending(long micros, long spendableMicros) {
        return new Plugged.Refused("tried to pay " + text(micros) + " from an account that can spend 0 to "
                + text(spendableMicros) + "; nothing was paid. Check Job.canPay or spendableMicros first");
    }

    static String text(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + " cr";
    }

    static Check moneyAddsUp(boolean holds, String measured) {
        return new Check(
                "money-adds-up",
                "the ledger holds all money ever created, and each account its income less its spending",
                holds,
                measured);
    }

    Network network() {
        return books.network();
    }

    History history() {
        return books.history();
    }

    Stewardship stewardship() {
        return stewardship;
    }

    MoneyTerms terms() {
        return network().locks();
    }

    RuleSet rules() {
        return terms().rules();
    }

    Settled settled() {
        return new Balances(history(), history().ledger());
    }

    Providers providers() {
        return providers;
    }

    /** Called before the next day changes anything, and at the end of the run. */
    void endDay() {
        books.endDay();
    }

    /** Called daily, when it is known who is online and who signs. */
    void endTurns(int day) {
        stewardship.beginOffice(day);
    }

    /** What the witnesses decide from now on is for the judge, and no result of the economy. */
    void wakeAll() {
        lastUndecidedPercent = OptionalDouble.of(undecidedPercent());
        stewardship.wakeAll();
    }

    /** @param witnesses how many of those that the member list names are silent, besides the steward */
    void silence(boolean isStewardSilent, int witnesses) {
        stewardship.silence(isStewardSilent, witnesses);
    }

    void signAdmissions() {
        books.signAdmissions();
    }

    /** False while nobody can sign an admission. */
    boolean admits() {
        return stewardship.isStewardOnline();
    }

    /** What a gift takes besides its amount. */
    long feeMicros() {
        return network().ledger().feeMicros();
    }

    long spendableMicros(Holder payer) {
        return Math.min(MoneyTerms.AMOUNT_MAX, books.spendableMicros(payer));
    }

    /** What a trader may try to lock. A node that cheats decides that for itself. */
    long budgetMicros(Holder payer) {
        return world != null && world.isCheating(payer.number) ? MoneyTerms.AMOUNT_MAX : spendableMicros(payer);
    }

    /** Whether no fault keeps two members apart. */
    boolean areLinked(Holder one, Holder other) {
        return world == null || world.areLinked(one.number, other.number);
    }

    /** The account's next lock, not yet signed. */
    MoneyLock draft(Holder payer, Holder payee, long micros, long rateMicros, long seconds) {
        long now = nowSeconds();
        return new MoneyLock(
                books.draftId(),
                payer.id,
                history().ledger().head(payer.id),
                payee.id,
                micros,
                rateMicros,
                now,
                now + seconds + SLACK_SECONDS + terms().graceSeconds(),
                List.of(),
                0,
                List.of());
    }

    /** Signs a draft, and returns the lock. */
    MoneyLock lock(Holder payer, MoneyLock draft) {
        note(payer, -feeMicros());
        return books.lock(payer, draft);
    }

    void close(Holder payer, Holder payee, MoneyLock lock, long micros) {
        books.close(payer, payee, lock, micros);
        note(payer, -micros);
        note(payee, micros);
        if (payer instanceof Identity consumer) {
            consumer.spending.add(micros, nowSeconds());
            consumer.spending.micros(nowSeconds()); // drops the days that no longer count
        }
    }

    private double undecidedPercent() {
        History history = history();
        long undecided = history.slots().unsealed().stream()
                .filter(slot -> history.slots().decided(slot) == null)
                .count();
        return 100.0 * undecided / books.candidates();
    }

    List<Observation> observations() {
        return List.of(
                new Observation(
                        "ledger.undecided",
                        "payments, locks and closings that are not decided at the end",
                        "%",
                        lastUndecidedPercent.orElseGet(this::undecidedPercent)),
                new Observation(
                        "ledger.limit_reached",
                        "locks that a provider refused at its limits, also in the warm-up",
                        "",
                        (double) providers.limitsReached()));
    }

    /** Compares all accounts; nothing can be paid afterwards. */
    Check audit() {
        return books.audit(createdMicros);
    }
}
