package io.omerta.sim.economics.money;

import io.omerta.sim.economics.policy.Levers;
import org.jspecify.annotations.Nullable;

/** The coins of a society: who has how many. Amounts are coins; one coin pays an hour of a plain machine. */
public interface Coins {
    /** Makes room for identities. */
    void resize(int size);

    /**
     * Pays for a trade.
     *
     * @param volume hours of a plain machine
     * @param providerTrust as last solved
     * @return whether it is paid; a trade that is not does not happen
     */
    boolean pay(int consumer, int provider, double volume, double providerTrust, Levers levers, int day);

    /**
     * Begins a day: mints its coins in proportion to trust, less for those who hoard. Where that leaves nobody a claim, conserved
     * coins are shared equally.
     *
     * @param trust by identity
     * @param ageDays by identity
     * @param day the day that begins, from 1; what there is on day 0 is up to {@link #open}
     */
    void mint(double[] trust, int[] ageDays, int size, int day, Levers levers);

    /** Begins the first day. */
    void open(int size);

    /** Lets an identity keep what it has: it sells no coins for other money. */
    void keep(int identity);

    /** Lets an identity pay an amount out of its surety, which is in other money. */
    void fine(int identity, double amount);

    /**
     * Hands a part of what an identity has to another; where coins are conserved some of it is burnt.
     *
     * @param part from 0 to 1
     * @param trust the lower of the trusts of both, as last solved
     */
    void transfer(int from, int to, double part, double trust, Levers levers);

    /** Whether an identity counts as hoarding. */
    boolean isHoarding(int identity);

    double balance(int identity);

    /** What an identity has, and what it was paid for coins less what it paid for them. */
    double wealth(int identity);

    /**
     * What an identity was paid for coins less what it paid for them, and what it would be paid if it sold all it has.
     *
     * @param trust of the identity
     */
    double proceeds(int identity, double trust, Levers levers);

    /** What an identity was paid for what it sold. */
    double earned(int identity);

    /** What an identity was given of all that was minted. */
    double minted(int identity);

    /** All that was minted, the opening stock of an exchange included. */
    double minted();

    double burnt();

    /** What is wrong with the accounts, naming an identity if one is at fault; null if they balance. */
    @Nullable
    String imbalance();
}
