package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.plan.Challenge;

/** An honest provider's side of transactions 00 to 02, in steps of a minute. Its ledger makes every decision about money. */
final class LedgerProvider implements Rental.Session {
    private static final long STEP_SECONDS = 60;

    /** PAUSE_MAX of transaction 01. */
    static final long PAUSE_SECONDS = 600;

    private final V2Arena arena;
    private final LedgerPeer node;
    private final Rental rental;
    private final MoneyLock lock;
    private long totalMicros;
    private long ranUntilSeconds;
    private long shownSeconds;

    LedgerProvider(V2Arena arena, LedgerPeer node, Rental rental) {
        this.arena = arena;
        this.node = node;
        this.rental = rental;
        this.lock = rental.lock().lock;
    }

    void begin() {
        if (lock.rateMicros() == arena.challenge.world().rateMicros()
                && node.callIn(lock.id(), "hear_lock", rental.lock().signed()).equals(Value.Bool.TRUE)) {
            weigh(false);
        } else {
            arena.after(STEP_SECONDS, "provider", rental::rejected);
        }
    }

    private Beginning beginning() {
        return Beginning.valueOf(((Value.EnumMember) node.call("begins", lock.id())).name());
    }

    /** A provider that is offline takes its next step when it returns. */
    private boolean postpones(Runnable step) {
        long back = arena.challenge.world().returnSeconds(rental.provider, arena.seconds());
        if (back > arena.seconds() && back != Challenge.Offline.NEVER) {
            arena.after(back - arena.seconds(), "provider", step);
        }
        return back > arena.seconds();
    }

    private void weigh(boolean hasWatched) {
        if (postpones(() -> weigh(hasWatched))) {
            return;
        }
        Beginning beginning = beginning();
        boolean isSoon = beginning == Beginning.SOON;
        if (beginning == Beginning.NEVER || arena.clockSeconds() >= lock.endSeconds()) {
            rental.declined();
            close();
        } else if (beginning == Beginning.AT_ONCE || (isSoon && hasWatched)) {
            node.call("book_risk", lock.id());
            rental.accepted(this);
        } else {
            arena.after(isSoon ? Beginning.RIVAL_WAIT_SECONDS : STEP_SECONDS, "provider", () -> weigh(isSoon));
        }
    }

    @Override
    public void start() {
        ranUntilSeconds = arena.seconds();
        shownSeconds = arena.seconds();
        meter();
    }

    @Override
    public void turnAway() {
        close();
    }

    @Override
    public void stop() {
        finish(true);
    }

    private void finish(boolean handsOver) {
        rental.finished(handsOver, 0);
        close();
    }

    private void meter() {
        if (rental.isOver() || postpones(this::meter)) {
            return;
        }

        long now = arena.seconds();
        rental.receipt()
                .filter(receipt ->
                        StatementReader.lockOf(receipt).equals(lock.id()) && node.holds("keep_receipt", receipt))
                .flatMap(StatementReader::claim)
                .ifPresent(claim -> totalMicros = claim.totalMicros());
        if (now - shownSeconds >= MoneyTerms.HOUR) {
            shownSeconds = now;
            node.call("show_claim", lock.id());
        }
        long served = rental.servedSeconds();
        long paidUntil = totalMicros < lock.amountMicros()
                ? Price.servedUntil(totalMicros, lock.rateMicros(), lock.amountMicros(), rental.aheadSeconds())
                : lock.amountMicros() * MoneyTerms.HOUR / lock.rateMicros();
        long left = beginning() == Beginning.NEVER ? 0 : paidUntil - served;
        long untilEnd = lock.endSeconds() - arena.clockSeconds();
        ranUntilSeconds = rental.isRunning() ? now : ranUntilSeconds;
        if (untilEnd <= 0 || (left <= 0 && totalMicros >= lock.amountMicros())) {
            finish(true);
        } else if (left <= 0 && now >= ranUntilSeconds + PAUSE_SECONDS + served + rental.earlierSeconds()) {
            finish(false);
        } else {
            rental.runs(left > 0 && (rental.isRunning() || node.holds("book_risk", lock.id())));
            arena.after(
                    Math.min(untilEnd, left > 0 ? Math.min(left, STEP_SECONDS) : STEP_SECONDS),
                    "provider",
                    this::meter);
        }
    }

    private void close() {
        long owed = Price.ofSeconds(rental.servedSeconds(), lock.rateMicros(), lock.amountMicros());
        if (node.call("own_closing", lock.id(), new Value.Int(owed)) instanceof Struct closing) {
            node.callIn(lock.id(), "hear_closing", closing);
        }
    }
}
