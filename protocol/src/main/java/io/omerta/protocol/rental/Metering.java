package io.omerta.protocol.rental;

import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a renewal needs to know of one side's metering state machine (transaction 01). All times are in milliseconds.
 *
 * @param machine of a consumer or a provider, after it has begun
 */
public record Metering(MachineView machine) {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long DAY_MILLIS = 24 * HOUR_MILLIS;

    /** Half of the time for which transaction 01 goes by a fetch. */
    private static final long FETCH_MILLIS = 30_000;

    private static final List<String> ORDERLY_ENDS = List.of("DONE", "TIME_IS_OVER", "MONEY_IS_OVER");

    /** How long the VM has run in this session. */
    public long servedMillis() {
        return number("count");
    }

    /** The most that the consumer has signed for. */
    public long signedMicros() {
        return Math.max(number("total"), number("owed"));
    }

    /** How long the lock lasts in all, by its time and its money. */
    public long lengthMillis() {
        return Math.min(endMillis() - ofLock("start"), millisFor(ofLock("amount")));
    }

    /** How long until the lock runs out of time or money. */
    public long leftMillis(long nowMillis) {
        return Math.min(endMillis() - nowMillis, millisFor(ofLock("amount")) - servedMillis());
    }

    private long endMillis() {
        return machine.variable("lock") instanceof Struct lock ? StatementReader.endMillis(lock) : 0;
    }

    /** Whether the lock names meters. */
    public boolean hasMeters() {
        return machine.variable("lock") instanceof Struct lock
                && lock.get("meters") instanceof ValueList meters
                && meters.size() > 0;
    }

    /** For a consumer: whether it has called {@code leave}, so that its VM may run on an advance and on credit. */
    public boolean isDetached() {
        return is("detached");
    }

    /** For a consumer that has left: whether the provider has answered, and three meters if it has asked any. */
    public boolean isAnswered() {
        return machine.variable("credit") instanceof Value.Int
                && (hasMetersTakenOver() || !(machine.variable("away") instanceof Struct));
    }

    /** For a consumer that has left: whether credit or meters cover all that it wants. */
    public boolean isCovered() {
        return coveredMicros() >= number("wanted");
    }

    /** For a consumer that has left: how much longer the VM runs without it. */
    public long aloneMillis() {
        return Math.max(0, millisFor(coveredMicros()) - servedMillis());
    }

    private long coveredMicros() {
        return Math.max(Math.max(number("total"), number("credit")), hasMetersTakenOver() ? field("away", "limit") : 0);
    }

    private boolean hasMetersTakenOver() {
        return machine.variable("taken") instanceof ValueList taken && taken.size() >= Price.METERS_SIGN;
    }

    /** For a consumer that has what its VM holds: whether to call {@code fetched}, so that it signs for any time in which it was away. */
    public boolean isFetchDue(long nowMillis) {
        return isDetached()
                && machine.state().name().equals("METERED")
                && Math.abs(nowMillis - number("fetched_at")) >= FETCH_MILLIS;
    }

    /** For a consumer: whether its last probe has reached a VM that ran without it. Where there are no results, that stands for a fetch. */
    public boolean isBack() {
        return is("missed") && is("reached") && isFetchDue(number("looked_at"));
    }

    /** For a consumer: whether it was told to stop, and first waits to sign for the time in which it was away. */
    public boolean isStopping() {
        return machine.variable("stop_at") instanceof Value.Timestamp;
    }

    private boolean is(String variable) {
        return machine.variable(variable) instanceof Value.Bool flag && flag.value();
    }

    /** For a consumer: whether the provider waits for the lock to be firm. */
    public boolean beginsLater() {
        return machine.variable("begins") instanceof Value.EnumMember begins
                && begins.name().equals("LATER");
    }

    /** For a consumer: whether the provider first watches for a rival lock, which takes two minutes. */
    public boolean beginsSoon() {
        return machine.variable("begins") instanceof Value.EnumMember begins
                && begins.name().equals("SOON");
    }

    /** For a consumer: whether the provider has said that the VM stands still. */
    public boolean isPaused() {
        return machine.state().name().equals("METERED")
                && machine.variable("running") instanceof Value.Bool running
                && !running.value();
    }

    /** For a provider whose session has ended: whether the VM goes on to a session that waits for it. */
    public boolean handsOver() {
        return machine.variable("reason") instanceof Value.EnumMember reason && ORDERLY_ENDS.contains(reason.name());
    }

    /** For a provider whose session has ended: the time that was paid ahead. The next session starts after it, or it would be paid twice. */
    public long prepaidMillis(RuleSet rules) {
        // What a consumer pays ahead, and twice as much that meters may add.
        return Math.min(
                3 * rules.get(ProtocolRule.AHEAD_MAX), millisFor(Math.max(0, number("total") - number("owed"))));
    }

    /** The command that tells the same side's next session of the rental so far, since the limits on outages go by the whole rental. */
    public SessionCommand.Trigger continuedBy(Hash next) {
        String role = machine.actor().name();
        boolean isConsumer = role.equals("Consumer");
        // Never 0, which marks a first session.
        Value earlier = new Value.Int(Math.max(
                1, isConsumer ? field("patience", "earlier") + number("seen") : number("earlier") + number("count")));
        return new SessionCommand.Trigger(
                new SessionKey(ShippedTransactions.METERING.id(), next, role),
                "renews",
                isConsumer
                        ? List.of(
                                earlier,
                                new Value.Int(
                                        field("patience", "unseen") + Math.max(0, number("count") - number("seen"))))
                        : List.of(earlier));
    }

    /** The time that an amount pays for, up to a day. */
    private long millisFor(long micros) {
        long rate = ofLock("rate");
        return rate == 0 || micros / rate >= 24
                ? DAY_MILLIS
                : micros * 3_600 / rate * 1_000 + micros * 3_600 % rate * 1_000 / rate;
    }

    private long number(String variable) {
        return number(machine.variable(variable));
    }

    private long ofLock(String field) {
        return field("lock", field);
    }

    private long field(String variable, String field) {
        return machine.variable(variable) instanceof Struct struct ? number(struct.get(field)) : 0;
    }

    private static long number(@Nullable Value value) {
        if (value instanceof Value.Timestamp time) {
            return time.millis();
        }
        return value instanceof Value.Int number ? number.value() : 0;
    }
}
