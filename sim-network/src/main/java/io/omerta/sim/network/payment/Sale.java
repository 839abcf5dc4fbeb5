package io.omerta.sim.network.payment;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * What an honest provider makes of one lock in its favour: it decides when to serve, shows its receipts, stops if the money is
 * contested before it can rely on it, and closes.
 */
final class Sale {
    private static final long HOUR = AwakeTimes.HOUR;

    /** When it looks at a lock again that it could not serve at once: after it has been awake for two hours. */
    private static final long[] LOOKS = {0, 60, HOUR, 3 * HOUR, 5 * HOUR};

    /** What happens to it by itself. */
    enum Step {
        LOOK,
        SHOW,
        END,
        SETTLE
    }

    /** What a provider can do. */
    interface Surroundings {
        /** Comes back to this sale. */
        void later(long seconds, PaymentPeer seller, Step step);

        /** Shows everybody what the consumer owes. */
        void show(PaymentPeer seller, Claim claim, long seconds);
    }

    private final MoneyLock lock;
    private final PaymentPeer seller;
    private final PaymentsSpec spec;
    private final Society society;
    private final Surroundings surroundings;
    private final long heardAt;
    private int looks;
    private long begunAt = AwakeTimes.NEVER;
    private long endsAt;
    private long served;
    private boolean over;
    private boolean relied;
    private boolean reliedOnOthers;

    Sale(
            MoneyLock lock,
            PaymentPeer seller,
            PaymentsSpec spec,
            Society society,
            Surroundings surroundings,
            long seconds) {
        this.lock = lock;
        this.seller = seller;
        this.spec = spec;
        this.society = society;
        this.surroundings = surroundings;
        this.heardAt = Math.max(seconds, lock.startSeconds() - seller.clock(0));
    }

    void begin(long seconds) {
        surroundings.later(Math.max(seconds, heardAt), seller, Step.LOOK);
    }

    MoneyLock lock() {
        return lock;
    }

    PaymentPeer seller() {
        return seller;
    }

    /** What was served, at its price. */
    long servedMicros() {
        return Price.ofSeconds(served, lock.rateMicros(), lock.amountMicros());
    }

    /** How long after the lock came the machine began; below 0 if it never did. */
    long waitedSeconds() {
        return begunAt == AwakeTimes.NEVER ? -1 : begunAt - heardAt;
    }

    /** Whether the provider could rely on the money before it had served all. */
    boolean relied() {
        return relied;
    }

    /** Whether its own books were not enough for that. */
    boolean reliedOnOthers() {
        return reliedOnOthers;
    }

    void take(Step step, long seconds) {
        switch (step) {
            case LOOK -> look(seconds);
            case SHOW -> {
                if (!over && !mayGoOn(seconds)) {
                    end(seconds);
                } else if (!over) {
                    served = seconds - begunAt;
                    surroundings.show(seller, new Claim(lock.id(), servedMicros(), false), seconds);
                    surroundings.later(Math.min(endsAt, seconds + HOUR), seller, Step.SHOW);
                }
            }
            case END -> end(seconds);
            case SETTLE -> settle(seconds);
        }
    }

    /** The provider has heard of a rival of the lock. */
    void contested(long seconds) {
        if (begunAt != AwakeTimes.NEVER && !over && !relied && !relies(society.ask(seller, lock, seconds), seconds)) {
            end(seconds);
        }
    }

    private void look(long seconds) {
        long latest = lock.endSeconds() - seller.clock(0);
        if (over || begunAt != AwakeTimes.NEVER || seconds >= latest) {
            return;
        }
        long up = society.awake().up(seller.number(), seconds, 1);
        if (up > seconds) {
            surroundings.later(up, seller, Step.LOOK);
            return;
        }
        Opinion opinion = needsNoAnswers(seconds)
                ? new Opinion(books(seconds).own(), Collections.emptyMap())
                : society.ask(seller, lock, seconds);
        boolean safe = relies(opinion, seconds);
        Beginning beginning = Beginning.of(lock.id(), books(seconds), opinion.settled(), safe, seller.belief());
        boolean waited = seconds >= heardAt + Beginning.RIVAL_WAIT_SECONDS;
        if (spec.peers().waits() ? safe && beginning != Beginning.NEVER : begins(beginning, waited)) {
            serve(seconds, latest);
        } else if (!waited) {
            surroundings.later(heardAt + Beginning.RIVAL_WAIT_SECONDS, seller, Step.LOOK);
        } else if (looks < LOOKS.length) {
            long rested = society.awake().up(seller.number(), heardAt, 2 * HOUR) + 2 * HOUR;
            surroundings.later(Math.max(seconds + 1, rested + LOOKS[looks++]), seller, Step.LOOK);
        } else {
            // So that the consumer has its money back in an hour.
            over = true;
            surroundings.show(seller, new Claim(lock.id(), 0, true), seconds);
        }
    }

    /**
     * Answers change nothing about a firm and backed lock, or a covered one in its first hour. The reference engine asks anyway, so that comparing the engines
     * tests this.
     */
    private boolean needsNoAnswers(long seconds) {
        if (!society.ledgers().isShared(seller, lock) || spec.without().contains(MoneyRule.RELY)) {
            return false;
        }
        Books books = books(seconds);
        boolean isFirm =
                books.firm().counts(lock.id()) && books.isBacked(lock.id()).orElse(false);
        return isFirm || (books.own().freeAfterMicros(lock.id()) >= 0 && !books.isQuiet(lock.id()));
    }

    private Books books(long seconds) {
        return society.ledgers().ofLock(seller, lock, seconds);
    }

    private static boolean begins(Beginning beginning, boolean waited) {
        return beginning == Beginning.AT_ONCE || beginning == Beginning.SOON && waited;
    }

    private void serve(long seconds, long latest) {
        begunAt = seconds;
        long paidFor = (lock.amountMicros() * HOUR + lock.rateMicros() - 1) / Math.max(1, lock.rateMicros());
        // It shows the last receipt before it sleeps.
        long sleeps = society.awake().sleepsAt(seller.number(), seconds) - 1;
        endsAt = Math.max(seconds, Math.min(Math.min(latest, seconds + paidFor), sleeps));
        if (!relied) {
            seller.belief()
                    .risk(
                            lock.id(),
                            Beginning.riskMicros(lock),
                            lock.account(),
                            books(seconds).vouching(lock),
                            seller.clock(seconds));
        }
        surroundings.later(Math.min(endsAt, seconds + HOUR), seller, Step.SHOW);
        surroundings.later(endsAt, seller, Step.END);
        surroundings.later(latest + 3 * HOUR + 1, seller, Step.SETTLE);
    }

    /** Whether it can rely on the lock by now, or has enough belief or allowance for the next hour. */
    private boolean mayGoOn(long seconds) {
        Books books = books(seconds);
        Belief belief = seller.belief();
        // It looks once an hour, and decides for the hour to come.
        long micros = Beginning.riskMicros(lock, books, books.own(), seconds + 1 - heardAt);
        if (relied
                || seconds >= endsAt
                || micros <= Beginning.riskMicros(lock)
                || !belief.risksLess(lock.id(), micros)) {
            return true;
        }
        Opinion opinion = society.ask(seller, lock, seconds);
        if (relies(opinion, seconds, society.awake().wasAwake(seller.number(), 0, seconds))) {
            return true;
        }
        micros = Beginning.riskMicros(lock, books, opinion.settled(), seconds + 1 - heardAt);
        long now = seller.clock(seconds);
        if (!belief.canRisk(lock.id(), micros, lock.account(), books.vouching(lock), now)) {
            return false;
        }
        belief.risk(lock.id(), micros, lock.account(), books.vouching(lock), now);
        return true;
    }

    private boolean relies(Opinion opinion, long seconds) {
        return relies(opinion, seconds, true);
    }

    /** @param voicesCarry whether the amount is put at risk with those on whose word it relies */
    private boolean relies(Opinion opinion, long seconds, boolean voicesCarry) {
        Books books = books(seconds);
        long now = seller.clock(seconds);
        relied = books.relies(lock.id(), opinion.settled(), opinion.said(), peer -> seller.belief()
                .answerMicros(lock.id(), peer, opinion.said().getOrDefault(peer, false), now));
        reliedOnOthers = relied && !books.reliesAlone(lock.id());
        if (relied && voicesCarry && !books.firm().counts(lock.id())) {
            List<PeerId> voices = new ArrayList<>();
            opinion.said().forEach((peer, counts) -> {
                if (counts) {
                    voices.add(peer);
                }
            });
            seller.belief().riskWith(lock.id(), lock.amountMicros(), voices, now);
        }
        return relied;
    }

    private void end(long seconds) {
        if (!over) {
            over = true;
            served = seconds - begunAt;
            if (!relied && !books(seconds).firm().counts(lock.id())) {
                seller.belief().raise(lock.id(), servedMicros());
            }
            surroundings.show(seller, new Claim(lock.id(), servedMicros(), true), seconds);
        }
    }

    /** All that can still come of the lock has come. */
    private void settle(long seconds) {
        Books books = books(seconds);
        long paid = books.own().counts(lock.id()) ? books.own().paidMicros(lock.id()) : 0;
        long now = seller.clock(seconds);
        if (paid > 0 && !society.isTrade(lock)) {
            society.paidByAttacker(seller, lock);
        }
        // What counts here and is not firm may count with nobody else.
        seller.belief()
                .settle(lock.id(), Math.max(0, servedMicros() - (books.firm().counts(lock.id()) ? paid : 0)));
        ToLongFunction<PeerId> belief = peer -> seller.belief().believedMicros(peer, now);
        if (paid > 0
                && (books.earnsBelief(lock.id(), new TreeMap<>(), belief)
                        || books.earnsBelief(
                                lock.id(),
                                society.ask(seller, lock, seconds, AwakeTimes.DAY)
                                        .said(),
                                belief))) {
            seller.belief().deal(lock.account(), paid, now);
            seller.belief().earned(lock.id(), now);
        }
    }
}
