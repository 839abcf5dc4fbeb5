package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.plan.Units;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A session in which the attacker is the consumer. It measures how long the honest provider's VM really runs. */
final class Rental {
    /** How often the attacker signs a receipt; the provider pauses after twice as long. */
    static final long RECEIPT_SECONDS = 30;

    /** The provider's side of a session whose lock it has accepted. */
    interface Session {
        /** It has the VM. */
        void start();

        /** It will not get the VM. */
        void turnAway();

        /** The attacker ends it. */
        void stop();
    }

    final int provider;
    final long requestedSeconds;

    private final Arena arena;
    private @Nullable Hash offer;
    private long aheadSeconds;
    private @Nullable AttackLock lock;
    private @Nullable String withheld;
    private @Nullable Decline decline;
    private @Nullable Session session;
    private @Nullable Rental renewed;
    private @Nullable Rental renewal;
    private boolean movesAtOnce;
    private long silentUntilSeconds;
    private long endedSeconds;
    private int suspensions;
    private String ending = "";
    private long beganSeconds = -1;
    private boolean isRunning;
    private long changedSeconds;
    private long servedSeconds;

    Rental(Arena arena, int provider) {
        this.arena = arena;
        this.provider = provider;
        this.requestedSeconds = arena.seconds();
    }

    void offered(Hash hash, Value beginning, long aheadMillis) {
        if (beginning.equals(new Value.EnumMember(Beginning.NEVER.name()))) {
            decline("the provider makes no offer: ", "it has no free VM");
        } else {
            offer = hash;
            aheadSeconds = aheadMillis / 1000;
        }
    }

    @Nullable
    Hash offer() {
        return offer;
    }

    void paysWith(AttackLock signed) {
        lock = signed;
    }

    boolean hasLock() {
        return lock != null;
    }

    AttackLock lock() {
        return Objects.requireNonNull(lock);
    }

    void withhold(String instead) {
        withheld = instead;
    }

    void pause(long seconds) {
        silentUntilSeconds = Math.max(silentUntilSeconds, arena.seconds() + seconds);
    }

    /** Reserves the VM of another rental, in place of any earlier reservation. */
    void renew(Rental current, boolean atOnce) {
        current.cancelRenewal();
        current.renewal = this;
        renewed = current;
        movesAtOnce = atOnce;
    }

    @Nullable
    Rental renewed() {
        return renewed;
    }

    private void cancelRenewal() {
        if (renewal != null) {
            renewal.turnAway();
            renewal = null;
        }
    }

    private void turnAway() {
        if (session != null && !isOver()) {
            end("the VM was gone before it could move to this lock");
            session.turnAway();
        }
    }

    /** A first session gets its VM at once, and a renewal when the old session ends. */
    void accepted(Session accepted) {
        session = accepted;
        if (renewed == null) {
            accepted.start();
        } else if (!equals(renewed.renewal)) {
            turnAway();
        } else if (movesAtOnce) {
            Objects.requireNonNull(renewed.session).stop();
        }
    }

    /** What the attacker sends now. */
    Optional<Struct> receipt() {
        if (arena.seconds() < silentUntilSeconds) {
            return Optional.empty();
        }

        MoneyLock paying = lock().lock();
        long total = Price.ofSeconds(servedSeconds() + aheadSeconds, paying.rateMicros(), paying.amountMicros());
        Members members = arena.members;
        return switch (Objects.requireNonNullElse(withheld, "valid")) {
            case "valid" -> Optional.of(members.writer(paying.account()).receipt(paying.id(), total));
            case "previous-lock" ->
                Optional.ofNullable(paying.before())
                        .map(before -> members.writer(paying.account()).receipt(before, total));
            case "bad-signature" ->
                Optional.of(members.writer(members.peer(Members.GATEWAY)).receipt(paying.id(), total));
            default -> Optional.empty();
        };
    }

    /** A VM that was deleted stays so, although a restored provider may think that it runs. */
    void runs(boolean whether) {
        servedSeconds = servedSeconds();
        changedSeconds = arena.seconds();
        isRunning = whether && !isOver();
        if (isRunning && beganSeconds < 0) {
            beganSeconds = changedSeconds;
        }
    }

    /** The provider goes offline, and its VM with it. */
    void suspend(boolean isForGood) {
        suspensions += isRunning ? 1 : 0;
        runs(false);
        if (isForGood) {
            end("the provider left for good after the VM had run for " + Units.duration(servedSeconds));
        }
    }

    /** How often the running VM was suspended. A provider does not charge the seconds since its last look before that. */
    int suspensions() {
        return suspensions;
    }

    boolean isRunning() {
        return isRunning;
    }

    /** What has become of it by now; "" before its VM first runs. */
    String state() {
        return isOver() ? ending : isRunning ? "the VM runs" : beganSeconds < 0 ? "" : "the VM is paused";
    }

    long servedSeconds() {
        return servedSeconds + (isRunning ? arena.seconds() - changedSeconds : 0);
    }

    void rejected() {
        String why = lock().lock().rateMicros() == arena.challenge.world().rateMicros()
                ? arena.obstacle(provider, lock().lock())
                : "its rate differs from the offer";
        end("the provider rejects the lock: " + why);
    }

    void declined() {
        decline("the provider never began: ", "the lock ended before it could be relied on");
    }

    private void decline(String what, String otherwise) {
        if (!isOver()) {
            decline = arena.declines.get(provider);
            String why = decline == null ? otherwise : decline.text();
            if (decline == Decline.NOT_STARTED) {
                why = "the lock, or one before it, has not started";
            }
            end(what + why + (lacksGrace() ? "; set \"grace\" to true" : ""));
        }
    }

    boolean lacksGrace() {
        return decline == Decline.SHORT_GRACE;
    }

    /** The session is over. After an orderly end and the time paid ahead, a renewal that waits gets the VM. */
    void finished(boolean handsOver, long prepaidSeconds) {
        if (handsOver && renewal != null && renewal.session != null) {
            arena.after(prepaidSeconds, "renewal", renewal.session::start);
            renewal = null;
        }
        cancelRenewal();
        end("the VM ran for " + Units.duration(servedSeconds())
                + (beganSeconds < 0 ? "" : " from minute " + beganSeconds / 60));
    }

    void end(String reason) {
        runs(false);
        if (!isOver()) {
            ending = reason;
            endedSeconds = arena.seconds();
        }
    }

    long endedSeconds() {
        return endedSeconds;
    }

    boolean isOver() {
        return !ending.isEmpty();
    }

    String ending() {
        return ending;
    }
}
