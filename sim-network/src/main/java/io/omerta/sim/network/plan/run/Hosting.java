package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Move;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A session in which the attacker is the provider of an honest consumer. It measures how long the VM is really there. */
final class Hosting {
    /** How often a consumer probes its VM. */
    static final long PROBE_SECONDS = 10;

    /** The consumer locks the price of so much time. */
    private static final long LOCKED_SECONDS = 5L * MoneyTerms.HOUR;

    private static final long MINUTE = 60;

    /** The session that this one renews. */
    final @Nullable Hosting renewed;

    final int consumer;
    final PeerId provider;
    final long seconds;
    final long rateMicros;
    final long aheadSeconds;
    final long amountMicros;
    final long meteredLimitMicros;
    final long untilClockSeconds;

    private final Arena arena;
    private final long upSeconds;
    private final String closes;
    private final Map<PeerId, Struct> totals = new TreeMap<>();

    /** The seconds of the session in which a stall move has taken the VM away. */
    private final BitSet stalled = new BitSet();

    private Consumer<Boolean> announcer = runs -> {};
    private String refusal = "it has not answered";
    private @Nullable MoneyLock lock;
    private @Nullable Struct best;
    private long bestMicros;
    private long beganSeconds;
    private long ranSeconds = -1;

    Hosting(Arena arena, Move move, @Nullable Hosting renewed) {
        this.renewed = renewed;
        this.arena = arena;
        this.consumer = arena.members.node(arena.members.peer(move.text("to")));
        this.provider = renewed == null ? arena.members.peer(move.text("by")) : renewed.provider;
        this.seconds = move.number("for");
        this.rateMicros = move.number("rate", arena.challenge.world().rateMicros());
        this.aheadSeconds = move.number("ahead");
        this.amountMicros = arena.priceMicros(LOCKED_SECONDS);
        this.meteredLimitMicros = arena.priceMicros(MoneyTerms.HOUR);
        this.untilClockSeconds = arena.clockSeconds() + seconds + 2 * MINUTE;
        this.upSeconds = (MINUTE - move.number("outage")) / PROBE_SECONDS * PROBE_SECONDS;
        this.closes = move.text("closes");
    }

    /** Null unless the consumer has accepted the offer. */
    @Nullable
    MoneyLock lock() {
        return lock;
    }

    void begin(MoneyLock made) {
        lock = made;
        beganSeconds = arena.seconds();
        if (renewed != null) {
            renewed.stop();
        }
    }

    void refused(String reason) {
        refusal = reason;
    }

    /** The consumer turns the offer down. It looks at the price first. */
    void refusedOffer() {
        boolean isDear = rateMicros > arena.challenge.world().rateMicros()
                && !arena.challenge.planted().contains(Flaw.PRICE_LIMIT);
        refused(isDear ? "the price is above its limit" : "it does not pay this provider so much in advance");
    }

    /** Why the consumer has made no lock. */
    String refusal() {
        return refusal;
    }

    /** Sets who tells the consumer whether the VM runs. */
    void announceWith(Consumer<Boolean> messages) {
        announcer = messages;
    }

    /** A stall covers whole intervals between probes, like an outage. */
    void stall(long length, boolean isAnnounced) {
        long from = (ageSeconds() + PROBE_SECONDS - 1) / PROBE_SECONDS * PROBE_SECONDS;
        stalled.set((int) from, (int) (from + length / PROBE_SECONDS * PROBE_SECONDS));
        if (isAnnounced) {
            announcer.accept(false);
            arena.after(length, "resume", () -> announcer.accept(true));
        }
    }

    private int ageSeconds() {
        return (int) (arena.seconds() - beganSeconds);
    }

    /** The running time that the attacker announces. It leaves out only the stalls. */
    long claimedSeconds() {
        return (long) ageSeconds() - stalled.get(0, ageSeconds()).cardinality();
    }

    /** Ends the service, and closes the lock once the last receipt has had time to arrive. */
    void stop() {
        if (!isOver()) {
            ranSeconds = arena.seconds() - beganSeconds;
            arena.after(PROBE_SECONDS, "closing", this::close);
        }
    }

    boolean isOver() {
        return ranSeconds >= 0;
    }

    /** A probe stands for the interval before it. */
    boolean isReachable() {
        return !isOver() && isUp(Math.max(0, ageSeconds() - (int) PROBE_SECONDS / 2));
    }

    private boolean isUp(int second) {
        return second % MINUTE < upSeconds && !stalled.get(second);
    }

    long servedSeconds() {
        return IntStream.range(0, (int) ranSeconds).filter(this::isUp).count();
    }

    /** Keeps the highest of the consumer's receipts and the meters' totals. */
    void keep(Struct claim) {
        long micros = lock == null
                ? 0
                : arena.members.reader.verifiedClaim(claim, lock).totalMicros();
        if (micros > bestMicros) {
            bestMicros = micros;
            best = claim;
        }
    }

    /** The consumer asks one of the attacker's meters to sign for it. */
    void handOver(PeerId meter, Struct away) {
        arena.answers.asMeter(meter, Objects.requireNonNull(lock)).ifPresent(total -> {
            totals.put(meter, total);
            keep(StatementWriter.metered(away, List.copyOf(totals.values())));
        });
    }

    private void close() {
        if (lock == null || closes.equals("never")) {
            return;
        }
        StatementWriter writer = arena.members.writer(provider);
        if (closes.equals("invented")) {
            keep(writer.receipt(lock.id(), amountMicros));
        }
        arena.publish(writer.closing(lock.id(), bestMicros, best));
    }
}
