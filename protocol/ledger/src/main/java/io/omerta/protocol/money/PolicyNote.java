package io.omerta.protocol.money;

import org.apiguardian.api.API;

/**
 * When and why a steward's monetary policy has signed an admission. No balance depends on it.
 *
 * @param day since 1970, by the steward's clock
 * @param isRaise whether it raises a listed member's grant; otherwise it lists a newcomer
 * @param medianMicros the median balance that the policy saw
 */
@API(status = API.Status.INTERNAL)
public record PolicyNote(long day, boolean isRaise, Cause cause, long medianMicros) {
    /** Statements carry the ordinal. */
    public enum Cause {
        MONEY_SHORT,
        MONEY_STEADY,
        MONEY_PLENTIFUL,
        /** A model or program has decided in place of the rule. */
        AGENT
    }

    /** Whether a statement's numbers make a note. */
    public static boolean isWellFormed(long day, long cause, long medianMicros) {
        return day >= 0
                && day <= MoneyTerms.TIME_MAX / MoneyTerms.DAY
                && cause >= 0
                && cause < Cause.values().length
                && medianMicros >= 0;
    }
}
