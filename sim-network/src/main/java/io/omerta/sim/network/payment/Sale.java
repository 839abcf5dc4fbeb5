package io.omerta.sim.network.payment;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.Decision;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.risk.ProviderPolicy;
import java.util.Optional;

/**
 * The schedule of an honest provider for one lock in its favour. {@link ProviderPolicy} makes the decisions. A node asks it every minute;
 * a sale asks only when the answer may have changed.
 */
final class Sale {
    private static final long HOUR = AwakeTimes.HOUR;
    private static final long NEVER = AwakeTimes.NEVER;

    /** From one claim to the next: just long enough for the provider to confirm the first. */
    private static final long CLAIM_SECONDS = HOUR + 2;

    /** A review waits this long, so that it also sees what is due a moment later. */
    private static final long REVIEW_SLACK_SECONDS = 5;

    /** RELIED_RETRY of transaction 00. */
    private static final long POLL_SECONDS = 60;

    /** When a waiting lock is looked at again, after the provider has been online with it for two hours. */
    private static final long[] LOOKS = {0, 60, HOUR, 3 * HOUR, 5 * HOUR};

    /** The timers of a sale. */
    enum Step {
        /** Decide whether to begin. */
        LOOK,
        /** Publish the newest receipt. */
        SHOW,
        END,
        /** The lock has ended, and its last claim has had time to become firm. */
        SETTLE,
        /** Update risk and trust, and decide whether to continue. */
        REVIEW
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
    private final boolean isTrade;
    private long sinceSeconds;
    private long lookAt = NEVER;

    /** When the wait for a conflicting lock is over. */
    private long watchedAt = NEVER;

    private long begunAt = NEVER;
    private long reviewAt = NEVER;
    private long shownAt;
    private long endsAt;
    private long closedAt = NEVER;
    private long servedSeconds;
    private long earnedMicros;
    private boolean lacksTrust;
    private boolean relied;
    private boolean reliedOnOthers;

    Sale(MoneyLock lock, PaymentPeer seller, PaymentsSpec spec, Society society, Surroundings surroundings) {
        this.lock = lock;
        this.seller = seller;
        this.spec = spec;
        this.society = society;
        this.surroundings = surroundings;
        this.isTrade = society.isTrade(lock);
    }

    MoneyLock lock() {
        return lock;
    }

    PaymentPeer seller() {
        return seller;
    }

    /** When the lock had arrived and started. */
    long sinceSeconds() {
        return sinceSeconds;
    }

    long earnedMicros() {
        return earnedMicros;
    }

    /** Whether the consumer is honest. */
    boolean isTrade() {
        return isTrade;
    }

    /** What was served, at its price. */
    long servedMicros() {
        return Price.ofSeconds(servedSeconds, lock.rateMicros(), lock.amountMicros());
    }

    /** How long after the lock came the VM started; below 0 if it never did. */
    long waitedSeconds() {
        return begunAt == NEVER ? -1 : begunAt - sinceSeconds;
    }

    /** Whether the provider could rely on the money before it had served all. */
    boolean relied() {
        return relied;
    }

    /** Whether its own ledger was not enough for that. */
    boolean reliedOnOthers() {
        return reliedOnOthers;
    }

    boolean isClosed() {
        return closedAt != NEVER;
    }

    // ---- Events

    /** The lock has arrived, or further signatures under it. */
    void received(long seconds) {
        if (begunAt == NEVER && !isClosed()) {
            sinceSeconds = Math.max(seconds, lock.startSeconds() - seller.clock(0));
            lookAt(sinceSeconds);
        }
    }

    /** The provider has learnt something about the consumer. */
    void reconsider(long seconds) {
        if (isClosed()) {
            return;
        }
        if (begunAt == NEVER) {
            lookAt(Math.max(seconds, sinceSeconds));
        } else if (decide(view(seconds)).isRefused()) {
            end(seconds);
        }
    }

    /** Another sale of the provider has released risk or added trust. */
    void trustFreed(long seconds) {
        if (lacksTrust && !isClosed()) {
            lookAt(seconds);
        }
    }

    void take(Step step, long seconds) {
        switch (step) {
            case LOOK -> look(seconds);
            case SHOW -> show(seconds);
            case END -> end(seconds);
            case SETTLE -> {
                if (earnedMicros < servedMicros()
                        || seller.belief().riskOf(lock.id()).isPresent()) {
                    account(view(seconds));
                }
            }
            case REVIEW -> review(seconds);
        }
    }

    // ---- Before the VM starts

    /** Replaces any look that is scheduled. */
    private void lookAt(long seconds) {
        if (lookAt != seconds) {
            lookAt = seconds;
            surroundings.later(seconds, seller, Step.LOOK);
        }
    }

    private void look(long seconds) {
        if (seconds != lookAt) {
            return;
        }
        lookAt = NEVER;
        lacksTrust = false;
        long online = society.awake().up(seller.number(), seconds, 1);
        if (online > lastSeconds()) {
            closedAt = seconds; // the lock expires by itself
        } else if (online > seconds) {
            lookAt(online);
        } else if (seconds == lastSeconds()) {
            close(seconds);
        } else {
            weigh(seconds);
        }
    }

    /** Follows the provider of transaction 00. */
    private void weigh(long seconds) {
        SaleView view = view(seconds);
        Decision decision = decide(view);
        boolean mayBegin = decision.isRelied() || !spec.peers().waits();
        boolean isSoon = mayBegin && decision.beginning() == Beginning.SOON;
        watchedAt = isSoon ? Math.min(watchedAt, seconds + Beginning.RIVAL_WAIT_SECONDS) : NEVER;
        if ((mayBegin && decision.beginning() == Beginning.AT_ONCE) || seconds >= watchedAt) {
            serve(view, seconds);
            return;
        }
        long next = isSoon ? watchedAt : nextLook(seconds);
        if (next == NEVER || (decision.isRefused() && !isShownAgain(decision, seconds))) {
            close(seconds);
        } else {
            lacksTrust = mayBegin && decision.beginning() == Beginning.LATER;
            if (lacksTrust && mayGetWitnesses(view)) {
                next = Math.min(next, seconds + POLL_SECONDS);
            }
            lookAt(Math.min(next, lastSeconds()));
        }
    }

    /** Witnesses vouch once their appointment and the money are firm, and no event tells a sale of that. */
    private boolean mayGetWitnesses(SaleView view) {
        Books books = view.books();
        return view.ageSeconds() < 2 * HOUR
                && Optional.ofNullable(lock.before())
                        .flatMap(books::lock)
                        .filter(before -> !before.witnesses().isEmpty())
                        .filter(before -> !books.firm().counts(before.id())
                                || books.firm().freeAfterMicros(lock.id()) < 0)
                        .isPresent();
    }

    /** A refusal is final, unless statements are still on their way or an honest consumer waits for its income. */
    private boolean isShownAgain(Decision refused, long seconds) {
        return refused.refusal() == Decline.NOT_STARTED
                || (refused.refusal() == Decline.NO_MONEY
                        && (isTrade || society.awake().wasOffline(seller.number(), seconds)));
    }

    private long nextLook(long seconds) {
        if (seconds < sinceSeconds + Beginning.RIVAL_WAIT_SECONDS) {
            return sinceSeconds + Beginning.RIVAL_WAIT_SECONDS;
        }
        long firm = afterOnline(sinceSeconds, 2 * HOUR);
        for (long delay : LOOKS) {
            if (firm + delay > seconds) {
                return firm + delay;
            }
        }
        return NEVER;
    }

    // ---- While it runs

    private void serve(SaleView view, long seconds) {
        begunAt = seconds;
        long paidFor = (lock.amountMicros() * HOUR + lock.rateMicros() - 1) / Math.max(1, lock.rateMicros());
        // It closes the lock before it goes offline.
        long sleeps = society.awake().sleepsAt(seller.number(), seconds) - 1;
        endsAt = Math.max(seconds, Math.min(Math.min(lastSeconds(), seconds + paidFor), sleeps));
        seller.policy().begin(view);
        scheduleClaim(seconds);
        scheduleReview(seconds);
        surroundings.later(lastSeconds() + 3 * HOUR + 1, seller, Step.SETTLE);
    }

    private void scheduleClaim(long seconds) {
        shownAt = seconds;
        long next = seconds + CLAIM_SECONDS;
        surroundings.later(Math.min(endsAt, next), seller, next < endsAt ? Step.SHOW : Step.END);
    }

    private void show(long seconds) {
        if (!isClosed()) {
            servedSeconds = seconds - begunAt;
            account(view(seconds));
            surroundings.show(seller, new Claim(lock.id(), servedMicros(), false), seconds);
            scheduleClaim(seconds);
        }
    }

    private void review(long seconds) {
        if (seconds != reviewAt) {
            return;
        }
        SaleView view = view(seconds);
        account(view);
        if (!isClosed() && decide(view).isRefused()) {
            end(seconds);
        } else if (isClosed() || !relied || reliedOnOthers) {
            scheduleReview(seconds);
        }
    }

    /** Hourly while the VM runs; then when the lock becomes firm, and when its last claims are confirmed. */
    private void scheduleReview(long seconds) {
        reviewAt = NEVER;
        if (isClosed()) {
            long[] changes = {
                afterOnline(sinceSeconds, 2 * HOUR),
                afterOnline(shownAt, CLAIM_SECONDS),
                afterOnline(closedAt, CLAIM_SECONDS)
            };
            for (long change : changes) {
                reviewAt = change >= seconds ? Math.min(reviewAt, change + REVIEW_SLACK_SECONDS) : reviewAt;
            }
        } else {
            reviewAt = seconds + ProviderPolicy.untilNextHourSeconds(seconds - sinceSeconds);
        }
        if (reviewAt != NEVER && (isClosed() || reviewAt < endsAt)) {
            surroundings.later(reviewAt, seller, Step.REVIEW);
        }
    }

    private void account(SaleView view) {
        seller.policy().release(lock.id(), view.books(), view.nowSeconds());
        earnedMicros += seller.policy().paid(view);
    }

    private void end(long seconds) {
        if (!isClosed()) {
            servedSeconds = seconds - begunAt;
            SaleView view = view(seconds);
            account(view);
            seller.policy().served(view, servedMicros());
            close(seconds);
            scheduleReview(seconds);
        }
    }

    private void close(long seconds) {
        closedAt = seconds;
        surroundings.show(seller, new Claim(lock.id(), servedMicros(), true), seconds);
    }

    private Decision decide(SaleView view) {
        Decision decision = seller.policy().decide(view);
        if (decision.isRelied() && !relied) {
            relied = true;
            reliedOnOthers = !view.books().reliesAlone(lock.id());
        }
        return decision;
    }

    private SaleView view(long seconds) {
        return new SaleView(this, society, seconds, isClosed() ? AwakeTimes.DAY : 0);
    }

    /** The end of the lock's service, in seconds of the run. */
    private long lastSeconds() {
        return lock.endSeconds() - seller.clock(0);
    }

    /** When the provider has next been online for some time without a break. */
    private long afterOnline(long fromSeconds, long lastingSeconds) {
        return society.awake().up(seller.number(), fromSeconds, lastingSeconds) + lastingSeconds;
    }
}
