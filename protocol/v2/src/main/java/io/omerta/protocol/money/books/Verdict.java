package io.omerta.protocol.money.books;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;

/** What a claim settles when its hour is over. Only what was heard by then speaks for or against it. */
final class Verdict {
    private Verdict() {}

    /** Whether it is surely the provider's: in time, and no lower closing was heard. */
    static boolean isPaid(MoneyTerms terms, HeardLock lock, ShownClaim claim, long end) {
        boolean inTime = end <= lock.known().deadlineSeconds() || claim.isLast() && !terms.has(MoneyRule.DEADLINE);
        if (!inTime || isSpoiled(terms, lock, end)) {
            return false;
        }
        for (ShownClaim other : lock.claims()) {
            if (other.isLast()
                    && other.worthMicros() < claim.worthMicros()
                    && other.heardSeconds() <= end
                    && (terms.has(MoneyRule.CLOSINGS) || !claim.isLast())) {
                return false;
            }
        }
        return true;
    }

    /** Whether the provider will never have more: it is a closing, and no claim of more was heard. */
    static boolean isFinal(MoneyTerms terms, HeardLock lock, ShownClaim claim, long end) {
        if (!claim.isLast() || isSpoiled(terms, lock, end)) {
            return false;
        }
        for (ShownClaim other : lock.claims()) {
            if (other.worthMicros() > claim.worthMicros()
                    && other.heardSeconds() <= end
                    && (terms.has(MoneyRule.CLOSINGS) || !other.isLast())) {
                return false;
            }
        }
        return true;
    }

    /** The most that was claimed when an hour after the deadline was over, in time or not. */
    static long mostClaimed(MoneyTerms terms, HeardLock lock, long end) {
        long by = terms.has(MoneyRule.LATE) ? end : lock.known().deadlineSeconds() - MoneyTerms.HOUR;
        long most = terms.has(MoneyRule.RELEASE) ? 0 : lock.known().amountMicros();
        for (ShownClaim claim : lock.claims()) {
            if (claim.heardSeconds() <= by) {
                most = Math.max(most, claim.worthMicros());
            }
        }
        return most;
    }

    /** Whether two closings that differ were heard. The provider lied; from then on no claim begins to count. */
    private static boolean isSpoiled(MoneyTerms terms, HeardLock lock, long end) {
        int closings = 0;
        for (ShownClaim claim : lock.claims()) {
            if (claim.isLast() && claim.heardSeconds() <= end) {
                closings++;
            }
        }
        return closings > 1 && terms.has(MoneyRule.CLOSINGS);
    }
}
