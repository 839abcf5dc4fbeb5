package io.omerta.protocol.money.catchup;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state of asking the jury about one account. */
final class Doubt {
    /** The answers to the latest question. */
    final Map<PeerId, Balance> answers = new LinkedHashMap<>();

    final Difference difference = new Difference();
    final ExpectedIncome expected = new ExpectedIncome();

    /** Questions since the last news about the account. */
    int tries;

    long restsUntilSeconds;

    /** 0 if the account is not watched. */
    long watchedUntilSeconds;

    /** A lock that the jury names as the last, and that the ledger lacks. */
    @Nullable
    Hash lacked;

    /** A lock that jurors name as the last, and that the ledger has left behind. */
    @Nullable
    Hash outdated;

    /** A lock that the jury names as the last, and that lacks only money in the ledger. */
    @Nullable
    Hash uncovered;

    /** Whether the account was opened or found to differ, and the jury has not agreed since. */
    boolean isUnsettled;

    boolean isWatched() {
        return watchedUntilSeconds > 0;
    }

    /** Whether the jury has found something other than the ledger says. */
    boolean differs() {
        return difference.micros() != 0 || lacked != null;
    }
}
