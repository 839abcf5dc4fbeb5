package io.omerta.protocol.money;

import io.omerta.protocol.wire.PeerId;
import java.math.BigInteger;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What sessions of version 1 have changed of what accounts were granted. No two members need know the same settlements, so one of
 * them makes this list and the others take it. A later list replaces an earlier one.
 *
 * @param fromSeconds when all members add it to their books
 * @param changesMicros earned less spent, by account
 */
public record CarriedBalances(long fromSeconds, SortedMap<PeerId, Long> changesMicros) {

    /** Of a network that has carried nothing over. */
    public static final CarriedBalances NONE = new CarriedBalances(0, new TreeMap<>());

    /** @throws IllegalArgumentException if the list makes money, or a number is out of range */
    public CarriedBalances {
        changesMicros = Collections.unmodifiableSortedMap(new TreeMap<>(changesMicros));
        if (fromSeconds < 0 || fromSeconds > MoneyTerms.TIME_MAX) {
            throw new IllegalArgumentException("balances cannot be carried over at second " + fromSeconds);
        }
        BigInteger sum =
                changesMicros.values().stream().map(BigInteger::valueOf).reduce(BigInteger.ZERO, BigInteger::add);
        if (sum.signum() > 0) {
            throw new IllegalArgumentException(
                    "the balances of protocol v1 have " + sum + " micro-credits more than were granted");
        }
    }

    /** @throws IllegalArgumentException if an account is said to have lost more than it was granted */
    public void requireCoveredBy(MoneyTerms terms) {
        changesMicros.forEach((account, micros) -> {
            if (micros < -terms.grant(account)) {
                throw new IllegalArgumentException("the balance of protocol v1 of " + account.toHex() + " is below 0");
            }
        });
    }
}
