package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Outcome;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.shared.Lease;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs sessions. A paid one is a lock, a wait that {@link Providers} decide, and a closing, unless it is one of the {@link RealSessions}. */
final class Sessions {
    /** Hears what becomes of the sessions that have begun. */
    interface Listener {
        /** Of a real session only. */
        void refused(Session session);

        /** The VM starts, now or after its provider's wait. */
        void started(Session session);

        /** It has run out or broken off, and is paid. */
        void ended(Session session);
    }

    private final NodesStudy.Rules rules;
    private final int days;
    private final EventKernel kernel;
    private final Ledger ledger;
    private final Issuance issuance;
    private final Function<Identity, Member> views;
    private final Providers providers;
    private final int endType;
    private final Listener listener;
    private final @Nullable RealSessions real;

    private record Closing(Identity consumer, Identity provider, MoneyLock lock, long micros) {}

    /** Those that wait for their provider to return. */
    private final List<Closing> unsigned = new ArrayList<>();

    /** Those that an outage can stop. */
    private final Set<Session> running = new LinkedHashSet<>();

    Sessions(
            NodesStudy study,
            EventKernel kernel,
            Ledger ledger,
            Issuance issuance,
            Function<Identity, Member> views,
            Listener listener) {
        this.listener = listener;
        this.real = ledger.world == null ? null : new RealSessions(ledger.world, new News());
        this.rules = study.rules();
        this.days = study.days();
        this.kernel = kernel;
        this.ledger = ledger;
        this.issuance = issuance;
        this.views = views;
        this.providers = ledger.providers();
        this.endType = kernel.eventType("economy: session ends", (target, source, a, b, c, body) -> {
            Session session = (Session) Objects.requireNonNull(body);
            if (session.lease == null) {
                settle(session);
                listener.ended(session);
            } else {
                stop(session, session.lease);
            }
        });
    }

    private void stop(Session session, Lease lease) {
        long missingSeconds = Objects.requireNonNull(real).stop(session, lease);
        if (missingSeconds > 0) {
            session.endEvent = after(missingSeconds, endType, session.provider, session);
        }
    }

    private final class News implements RealSessions.Listener {
        @Override
        public void refused(Session session) {
            vacate(session);
            listener.refused(session);
        }

        @Override
        public void started(Session session) {
            session.startSeconds = ledger.nowSeconds();
            if (session.renews != null && session.renews.isOver) {
                // The rental has gone on without it.
                session.isReplaced = true;
                session.provider.busy -= session.rental.size;
                session.seconds = 0;
                scheduleEnd(session);
            } else {
                session.servedSeconds = servedSeconds(session.provider, session.seconds);
                scheduleEnd(session);
                listener.started(session);
            }
        }

        @Override
        public void ended(Session session, long paidMicros) {
            kernel.cancel(session.endEvent);
            long lost =
                    Math.max(0, paidMicros - Price.ofSeconds(session.servedSeconds, session.rateMicros(), paidMicros));
            session.rental.consumer.spending.add(paidMicros - lost, ledger.nowSeconds());
            issuance.sold(session.provider, paidMicros);
            account(
                    session,
                    paidMicros,
                    lost,
                    Math.round((double) lost * MoneyTerms.HOUR / (double) session.rateMicros()));
            listener.ended(session);
        }
    }

    /** False if the protocol makes either side refuse. A real session is refused later. */
    boolean begin(Session session) {
        Identity provider = session.provider;
        session.startSeconds = ledger.nowSeconds();
        if (session.priceMicros == 0) {
            session.servedSeconds = servedSeconds(provider, session.seconds);
        } else if (real != null && real.isNeeded(session)) {
            real.ask(session);
        } else if (!lock(session)) {
            return false;
        }
        provider.busy += session.rental.size;
        session.rental.consumer.renting++;
        if (session.lease == null) {
            scheduleEnd(session);
            if (provider != session.rental.consumer) {
                running.add(session);
            }
            listener.started(session);
        }
        return true;
    }

    private boolean lock(Session session) {
        Rental rental = session.rental;
        Identity consumer = rental.consumer;
        Identity provider = session.provider;
        long now = ledger.nowSeconds();
        long rate = session.rateMicros();
        long ahead = providers.aheadSeconds(session, rate);
        if (rules.isPrepaid()) {
            ahead = session.seconds;
        } else if (ahead > 0
                && !Allowance.paysAhead(
                        consumer.belief, consumer.spending.micros(now), provider.id, rate, ahead, now)) {
            return false;
        }
        MoneyLock draft = ledger.draft(consumer, provider, session.amountMicros(), rate, session.seconds);
        Beginning beginning = providers.offer(session, draft);
        if (beginning == Beginning.NEVER) {
            return false;
        }

        session.aheadSeconds = ahead;
        session.servedSeconds = servedSeconds(provider, session.seconds);
        MoneyLock lock = ledger.lock(consumer, draft);
        session.lock = lock;
        long wait = providers.begin(session, lock, beginning);
        if (ahead > 0) {
            consumer.belief.pay(lock.id(), session.costMicros(ahead), provider.id, now);
        }
        session.startSeconds += wait;
        return true;
    }

    private long servedSeconds(Identity provider, long seconds) {
        Plugged<TraderSpec> plugged = provider.group.spec.trader();
        long served = plugged.call(ledger.day(), () -> provider.trader.serves(views.apply(provider), seconds));
        if (served < 0 || served > seconds) {
            throw plugged.refusal(ledger.day(), "serves " + served + " seconds; this session allows 0 to " + seconds);
        }
        double breaks = Objects.requireNonNull(provider.group.spec.sells()).breaks();
        return breaks > 0 && provider.random.nextBernoulli(breaks) ? Math.min(served, seconds / 2) : served;
    }

    /** Whether an outage keeps a member from renting today. */
    boolean isAway(Identity consumer) {
        return consumer.isOnline
                && (!consumer.isConnected() || (ledger.world != null && ledger.world.isDown(consumer.number)));
    }

    /** Called daily, when it is known who is offline. */
    void applyOutages() {
        List<Closing> waiting = List.copyOf(unsigned);
        unsigned.clear();
        waiting.forEach(this::close);
        for (Session session : running) {
            if (isOfflineNode(session.provider) || isAway(session.rental.consumer)) {
                cutShort(session);
                session.endEvent = after(0, endType, session.provider, session);
            }
        }
    }

    private static boolean isOfflineNode(Identity provider) {
        return provider.group.isNode && !provider.isConnected();
    }

    /** A closing on the last day of the grace period stands for the consumer's release. */
    private void close(Closing closing) {
        if (isOfflineNode(closing.provider())
                && ledger.day() + 1 < days
                && ledger.nowSeconds() + MoneyTerms.DAY < closing.lock().serveUntilSeconds()) {
            unsigned.add(closing);
        } else {
            ledger.close(closing.consumer(), closing.provider(), closing.lock(), closing.micros());
        }
    }

    /** Lets a session run until the next one starts, which then has that much less to do. */
    void handOverLater(Session session, Session next) {
        session.isReplaced = true;
        session.provider.busy -= session.rental.size;
        Lease lease = session.lease;
        shorten(
                session,
                lease == null
                        ? next.startSeconds - session.startSeconds
                        : Objects.requireNonNull(real).servedSeconds(lease));
        if (!session.isComplete()) {
            next.servedSeconds = 0;
        }
        shorten(next, session.rental.leftSeconds - session.seconds);
    }

    private void shorten(Session session, long secondsMax) {
        session.seconds = Math.min(session.seconds, secondsMax);
        session.servedSeconds = Math.min(session.servedSeconds, secondsMax);
        kernel.cancel(session.endEvent);
        scheduleEnd(session);
    }

    private void scheduleEnd(Session session) {
        long seconds = Math.max(0, session.startSeconds + session.servedSeconds - ledger.nowSeconds());
        session.endEvent = after(seconds, endType, session.provider, session);
    }

    /** Ends a session in good order, because the next one has taken over its VM. */
    void handOver(Session session) {
        cutShort(session);
        session.seconds = session.servedSeconds;
        settle(session);
    }

    private void cutShort(Session session) {
        kernel.cancel(session.endEvent);
        session.servedSeconds = Math.max(0, ledger.nowSeconds() - session.startSeconds);
    }

    private void settle(Session session) {
        Identity consumer = session.rental.consumer;
        Identity provider = session.provider;
        running.remove(session);
        long paidSeconds = Math.min(session.seconds, session.servedSeconds + session.aheadSeconds);
        long paid = session.costMicros(paidSeconds);
        long lost = paid - session.costMicros(session.servedSeconds);
        MoneyLock lock = session.lock;
        if (lock != null) {
            close(new Closing(consumer, provider, lock, paid));
            consumer.belief.settleAdvance(lock.id(), lost);
            providers.served(lock, paid);
            issuance.sold(provider, paid);
        }
        account(session, paid, lost, paidSeconds - session.servedSeconds);
    }

    private static void vacate(Session session) {
        session.isOver = true;
        session.rental.consumer.renting--;
        session.provider.busy -= session.isReplaced ? 0 : session.rental.size;
    }

    /** @param lost what was paid for time that was not served */
    private void account(Session session, long paid, long lost, long lostSeconds) {
        Identity consumer = session.rental.consumer;
        Identity provider = session.provider;
        vacate(session);

        double hours = session.rental.hours(session.servedSeconds);
        provider.soldHours += hours;
        provider.save(-hours * provider.group.hourCostDollars);
        provider.group.add(Flow.COSTS, hours * provider.group.hourCostDollars);
        provider.group.add(Flow.SOLD_HOURS, hours);
        provider.group.add(Flow.INCOME, paid / Ledger.CREDIT);
        Group group = consumer.group;
        group.add(Flow.RENTED_HOURS, hours);
        group.add(Flow.PAID, paid / Ledger.CREDIT);
        group.add(Flow.LOST_PAY, lost / Ledger.CREDIT);
        group.lostSecondsMax = Math.max(group.lostSecondsMax, lostSeconds);
        if (isAway(consumer)) {
            return; // a node does not hold its own outage against the provider
        }
        Outcome outcome = new Outcome(provider.id, session.servedSeconds, paid, session.isComplete());
        group.spec.trader().run(ledger.day(), () -> consumer.trader.ended(views.apply(consumer), outcome));
    }

    private long after(long seconds, int type, Identity target, Object body) {
        return kernel.schedule(kernel.now() + seconds * VirtualTime.SECOND, 1, type, target.number, 0, 0, 0, body);
    }
}
