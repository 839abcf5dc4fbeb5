package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.BeyondLimit;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The accounts, the member list and the clock of an economy. A subclass keeps the money in the ledger of one version of the protocol. */
abstract sealed class Ledger permits V2Ledger, V3Ledger {
    static final double CREDIT = 1e6;
    static final int ACCOUNTS_MAX = 1_000_000;

    /** The same as in the workload {@code payments}, so that deposits return at the same moments. */
    static final long EPOCH_SECONDS = 1_700_000_000L;

    /** A lock lasts this much longer than its work, since the provider may wait before it begins. */
    static final long SLACK_SECONDS = 3L * MoneyTerms.HOUR;

    private static final long MONEY_MAX_MICROS = 1L << 60;

    final EventKernel kernel;
    private final List<Holder> accounts = new ArrayList<>();
    private final Set<PeerId> listed = new LinkedHashSet<>();
    private long createdMicros;
    private long digest;

    Ledger(EventKernel kernel) {
        this.kernel = kernel;
    }

    abstract MoneyTerms terms();

    /** Everybody's balances. */
    abstract Settled settled();

    /** Called once. */
    abstract Providers providers();

    /** Called before the next day changes anything, and at the end of the run. */
    void endDay() {}

    /** Called daily, when it is known who is online and who signs. */
    abstract void endTurns(int day);

    /** @param witnesses how many of those that the member list names are silent, besides the steward */
    void silence(boolean isStewardSilent, int witnesses) {}

    /** False while nobody can sign an admission. */
    boolean admits() {
        return true;
    }

    /** What a gift takes besides its amount. */
    abstract long depositMicros();

    abstract long spendableMicros(Holder payer, List<Identity> witnesses);

    /** How long the account must wait until it can lock without its silent witnesses; 0 if it can lock now. */
    abstract long heldUpSeconds(Holder payer);

    /** The account's next lock, not yet signed. */
    abstract MoneyLock draft(
            Holder payer, Holder payee, long micros, long rateMicros, long seconds, List<Identity> witnesses);

    abstract void lock(Holder payer, MoneyLock lock, List<Identity> witnesses);

    abstract void close(Holder payer, Holder payee, MoneyLock lock, long micros);

    /** The protocol's part of {@link #give}. */
    abstract void pay(Holder payer, Holder payee, long micros);

    /** The protocol's part of {@link #create}. */
    abstract void credit(Holder receiver, long micros);

    /** The metrics that only this version of the protocol has. */
    List<Observation> observations() {
        return List.of();
    }

    /** Compares all accounts. Nothing can be paid afterwards. */
    abstract Check audit();

    /** Stands in for a hash or a key: nothing is signed here, so it only has to be unique. */
    static Hash hash(long number) {
        return Hash.ofWords(number * 0x9e3779b97f4a7c15L, number, 0, 0);
    }

    long nowSeconds() {
        return EPOCH_SECONDS + kernel.now() / VirtualTime.SECOND;
    }

    int day() {
        return (int) (kernel.now() / VirtualTime.DAY);
    }

    /** The member list, which {@link Admissions} changes. */
    Set<PeerId> listed() {
        return listed;
    }

    List<Holder> accounts() {
        return accounts;
    }

    /** Depends on every payment so far. */
    long digest() {
        return digest;
    }

    <H extends Holder> H open(Function<Integer, H> numbered) {
        if (accounts.size() == ACCOUNTS_MAX) {
            throw new BeyondLimit(
                    "the economy has more than " + ACCOUNTS_MAX + " identities; use fewer members or Sybil identities");
        }
        H holder = numbered.apply(accounts.size());
        accounts.add(holder);
        return holder;
    }

    /** Creates money: a founder's grant, a reserve, or the reward of a control. */
    void create(Holder receiver, long micros) {
        if (micros < 0) {
            throw new Plugged.Refused("creates " + text(micros) + "; an amount is at least 0");
        }
        if (micros > MONEY_MAX_MICROS - createdMicros) {
            throw new BeyondLimit("the economy has more than 2^60 micro-credits; lower its balances or its supply");
        }
        createdMicros += micros;
        credit(receiver, micros);
        add(receiver, micros);
    }

    void add(Holder holder, long micros) {
        holder.holdingMicros += micros;
        digest = 31 * (31 * digest + holder.number) + micros;
    }

    long spendableMicros(Holder payer) {
        return spendableMicros(payer, List.of());
    }

    /** A gift; false if witnesses hold it up. */
    boolean give(Holder payer, Holder payee, long micros) {
        long spendable = spendableMicros(payer);
        if (micros < 0 || micros > spendable) {
            throw overspending(micros, spendable);
        }
        if (heldUpSeconds(payer) > 0) {
            return false;
        }
        if (micros > 0) {
            pay(payer, payee, micros);
        }
        return true;
    }

    static Plugged.Refused overspending(long micros, long spendableMicros) {
        return new Plugged.Refused("tried to pay " + text(micros) + " from an account that can spend 0 to "
                + text(spendableMicros) + "; nothing was paid. Check Job.canPay or spendableMicros first");
    }

    static String text(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + " cr";
    }

    /** @param burntMicros the fees that have left the ledger */
    Check compareAccounts(Settled settled, long burntMicros) {
        long sum = burntMicros;
        int differing = 0;
        for (Holder holder : accounts) {
            long free = settled.freeMicros(holder.id);
            sum += free;
            differing += free == holder.holdingMicros && free >= 0 ? 0 : 1;
        }
        return new Check(
                "money-adds-up",
                "the ledger holds all money ever created, and each account its income less its spending",
                sum == createdMicros && differing == 0,
                text(sum) + " of " + text(createdMicros) + "; " + differing + " of " + accounts.size()
                        + " accounts differ");
    }
}
