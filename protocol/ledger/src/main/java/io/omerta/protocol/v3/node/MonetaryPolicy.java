package io.omerta.protocol.v3.node;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.money.PolicyNote.Cause;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * Decides when a steward raises the grant, and how fast it releases the admissions that its owner has approved.
 *
 * <p>It goes by the balances of listed members alone, since free identities can fake prices and turnover. It has no state: each admission
 * that it signs has a {@link PolicyNote}, so the history says what is left of its bounds, also after a handover. A host
 * {@linkplain #read reads}, carries out the {@link #next} decision, and repeats both until there is none.
 *
 * <p>The components are the owner's bounds.
 *
 * @param grantMaxMicros the grant is never raised beyond this
 * @param raisePercent the greatest raise; there is at most one in a period
 * @param admissionsMin so many approved admissions are released in any period
 * @param growthPercent more are released only up to this share of the other members
 */
@API(status = API.Status.INTERNAL)
public record MonetaryPolicy(
        long grantMaxMicros, int raisePercent, int periodDays, int admissionsMin, int growthPercent) {
    public static final MonetaryPolicy DEFAULT = new MonetaryPolicy(640_000_000, 10, 30, 3, 15);

    public static final int PERIOD_DAYS_MAX = 365;
    public static final int ADMISSIONS_MAX = 1_000;

    /** Money is short while the median member holds less than this share of the grant. */
    public static final int SHORT_PERCENT = 50;

    /** Money is plentiful while the median member holds more than this share of the grant. */
    public static final int PLENTIFUL_PERCENT = 125;

    /**
     * All that a decision rests on.
     *
     * @param members those that are listed with a grant
     * @param medianMicros of their balances, without open locks; the higher of two in the middle
     * @param waiting approved admissions
     * @param released by the policy in the period that ends today
     * @param hasRaised whether it has raised the grant in that period
     */
    public record Reading(
            long day, int members, long grantMicros, long medianMicros, int waiting, int released, boolean hasRaised) {}

    /** What the rule or an agent wants in each period. {@link #next} cuts it to the bounds. */
    public record Stance(int raisePercent, int growthPercent, Cause cause) {}

    /**
     * A raise of the grant, or a release of those that have waited longest.
     *
     * @param admissions how many it signs: for a raise, one for each member
     */
    public record Decision(PolicyNote note, long grantMicros, int admissions) {}

    /** @throws IllegalArgumentException if a bound is out of range */
    public MonetaryPolicy {
        require("the highest grant", grantMaxMicros, 0, MoneyTerms.AMOUNT_MAX);
        require("the raise in percent", raisePercent, 0, 100);
        require("the period in days", periodDays, 1, PERIOD_DAYS_MAX);
        require("the least number of admissions", admissionsMin, 1, ADMISSIONS_MAX);
        require("the growth in percent", growthPercent, 0, 100);
    }

    private static void require(String what, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(what + " must be " + least + " to " + most + ", but is " + value);
        }
    }

    /** The decisions of all stewards that count in a history, by day. Equal ones of one day are merged. */
    @API(status = API.Status.INTERNAL)
    public static List<Decision> decisions(History history) {
        Map<Decision, Integer> counts = new LinkedHashMap<>();
        history.acts().forEach(act -> {
            if (act instanceof Admission admission && admission.note() != null) {
                counts.merge(new Decision(admission.note(), admission.grantMicros(), 0), 1, Integer::sum);
            }
        });
        return counts.entrySet().stream()
                .map(row -> new Decision(row.getKey().note(), row.getKey().grantMicros(), row.getValue()))
                .sorted(Comparator.<Decision>comparingLong(
                                decision -> decision.note().day())
                        .thenComparingLong(Decision::grantMicros)
                        .thenComparing(decision -> !decision.note().isRaise())
                        .thenComparingLong(decision -> decision.note().medianMicros()))
                .toList();
    }

    /**
     * A decision that is dated after today counts towards the period, so a clock that is set back frees nothing.
     *
     * @param members those that are listed with a grant
     */
    @API(status = API.Status.INTERNAL)
    public Reading read(History history, Collection<PeerId> members, long grantMicros, int waiting, long day) {
        long[] balances = members.stream()
                .mapToLong(history.ledger()::balanceMicros)
                .sorted()
                .toArray();
        int released = 0;
        boolean hasRaised = false;
        for (var act : history.acts()) {
            if (act instanceof Admission admission
                    && admission.note() != null
                    && admission.note().day() > day - periodDays) {
                hasRaised |= admission.note().isRaise();
                released += admission.note().isRaise() ? 0 : 1;
            }
        }
        long medianMicros = balances.length == 0 ? grantMicros : balances[balances.length / 2];
        return new Reading(day, balances.length, grantMicros, medianMicros, waiting, released, hasRaised);
    }

    /**
     * The first day on which a restored steward may release admissions. Its backup may lack releases up to the day of the restore, and no
     * answer of the members rules that out: one that is not firm can be held by its newcomer alone, and counts when that returns. A
     * forgotten raise needs no such care, since a member gets only the highest grant that was signed.
     */
    public long firstReleaseDay(long restoredDay) {
        return restoredDay + periodDays;
    }

    /** The rule. Money is plentiful when grants were spent by identities that have left, and each admission may be another such. */
    public Stance stance(Reading now) {
        if (now.medianMicros() < percent(now.grantMicros(), SHORT_PERCENT)) {
            return new Stance(raisePercent, growthPercent, Cause.MONEY_SHORT);
        }
        return now.medianMicros() > percent(now.grantMicros(), PLENTIFUL_PERCENT)
                ? new Stance(0, 0, Cause.MONEY_PLENTIFUL)
                : new Stance(0, growthPercent, Cause.MONEY_STEADY);
    }

    /** How many admissions a stance releases in the period that ends today, with those that it has released. */
    public int allowance(Reading now, Stance stance) {
        int others = Math.max(0, now.members() - now.released());
        return (int) Math.max(admissionsMin, percent(others, Math.clamp(stance.growthPercent(), 0, growthPercent)));
    }

    /** Empty if nothing is to be done today. Whatever the stance is, the decision keeps the bounds. */
    public Optional<Decision> next(Reading now, Stance stance) {
        long raiseMicros = Math.min(
                percent(now.grantMicros(), Math.clamp(stance.raisePercent(), 0, raisePercent)),
                grantMaxMicros - now.grantMicros());
        if (raiseMicros > 0 && !now.hasRaised() && now.members() > 0) {
            return Optional.of(new Decision(note(now, stance, true), now.grantMicros() + raiseMicros, now.members()));
        }
        int admissions = Math.min(now.waiting(), allowance(now, stance) - now.released());
        return admissions > 0
                ? Optional.of(new Decision(note(now, stance, false), now.grantMicros(), admissions))
                : Optional.empty();
    }

    private static PolicyNote note(Reading now, Stance stance, boolean isRaise) {
        return new PolicyNote(now.day(), isRaise, stance.cause(), now.medianMicros());
    }

    /** Rounds down. An owner may have set any grant by hand, so this saturates. */
    private static long percent(long whole, int percent) {
        return whole > Long.MAX_VALUE / PLENTIFUL_PERCENT ? whole : whole * percent / 100;
    }
}
