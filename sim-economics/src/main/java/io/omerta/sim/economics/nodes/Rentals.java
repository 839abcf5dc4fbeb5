package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.rental.Renewal;
import io.omerta.sim.economics.nodes.api.Job;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Offer;
import io.omerta.sim.economics.nodes.api.TraderSpec;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Takes each wanted VM to a provider, session by session, or to the cloud. */
final class Rentals implements Sessions.Listener {
    private final NodesStudy study;
    private final EventKernel kernel;
    private final Ledger ledger;
    private final Neighbourhood neighbourhood;
    private final Cloud cloud;
    private final Function<Identity, Member> views;
    private final Sessions sessions;
    private final long sessionSeconds;
    private int queuedType = -1;
    private int renewalType = -1;
    private @Nullable EconomyReporting reporting;

    Rentals(
            NodesStudy study,
            EventKernel kernel,
            Ledger ledger,
            Neighbourhood neighbourhood,
            Cloud cloud,
            Issuance issuance,
            Function<Identity, Member> views) {
        this.study = study;
        this.kernel = kernel;
        this.ledger = ledger;
        this.neighbourhood = neighbourhood;
        this.cloud = cloud;
        this.views = views;
        // Never scheduled. A trace covers the declared types, so stored runs replay only with this one.
        kernel.eventType("economy: witnesses no longer needed", (target, source, a, b, c, body) -> {});
        this.sessions = new Sessions(study, kernel, ledger, issuance, views, this);
        this.sessionSeconds = study.sessionSeconds();
    }

    void reportTo(EconomyReporting listener) {
        reporting = listener;
    }

    /** Declaring an event type changes the trace, so these are declared only in scenarios that use them. */
    void start() {
        if (study.groups().stream().anyMatch(group -> group.habits().waitsSeconds() > 0)) {
            queuedType();
        }
        if (study.hasNodes()) {
            renewalType = kernel.eventType(
                    "economy: renewal is due",
                    (target, source, a, b, c, body) -> renewEarly((Session) Objects.requireNonNull(body)));
        }
    }

    private int queuedType() {
        if (queuedType < 0) {
            queuedType = kernel.eventType(
                    "economy: waiting job asks again",
                    (target, source, a, b, c, body) -> place((Rental) Objects.requireNonNull(body)));
        }
        return queuedType;
    }

    List<Offer> offers(Identity consumer) {
        List<Offer> offers = new ArrayList<>(study.neighbours());
        neighbourhood.collectOffers(consumer, 1, offers);
        return offers;
    }

    long firstSessionMicros(double hours, long priceMicros) {
        return Price.ofSeconds(Math.min(sessionSeconds, Rental.seconds(hours)), priceMicros, MoneyTerms.AMOUNT_MAX);
    }

    void applyOutages() {
        sessions.applyOutages();
    }

    /** One VM of a group's demand. */
    void want(Identity consumer, double hours, int size, @Nullable Identity provider) {
        if (consumer.isOnline && !consumer.isFounder && consumer.firstWishSeconds < 0) {
            consumer.firstWishSeconds = ledger.nowSeconds();
            consumer.group.add(Flow.NEWCOMERS, 1);
        }
        Rental rental = new Rental(consumer, hours, size, true, ledger.nowSeconds());
        rental.provider = provider;
        place(rental);
    }

    /** Rents VMs beyond the group's demand, and returns how many. */
    int rentExtra(Identity consumer, int machines, double hours) {
        int got = 0;
        while (got < machines && place(new Rental(consumer, hours, 1, false, ledger.nowSeconds()))) {
            got++;
        }
        return got;
    }

    /** Begins the rental's next session if it can, and says whether it did. */
    private boolean place(Rental rental) {
        Identity consumer = rental.consumer;
        if (sessions.isAway(consumer)) {
            postpone(rental);
            return false;
        }
        Flow outcome = consumer.isOnline ? shop(rental) : Flow.OUTSIDE;
        if (outcome != Flow.SERVED && !queue(rental)) {
            finish(rental, outcome);
        }
        return outcome == Flow.SERVED;
    }

    /** The owner asks again tomorrow. Nobody returns after the last day, so the job then counts as not wanted. */
    private void postpone(Rental rental) {
        if (rental.isTied() || (isClosing() && rental.session != null)) {
            finish(rental, Flow.FAILED);
        } else if (rental.isDemand && !isClosing()) {
            rental.loseProvider();
            after(MoneyTerms.DAY, queuedType(), rental.consumer, rental);
        }
    }

    /** Lets a rental ask again later, if its owner has the patience. */
    private boolean queue(Rental rental) {
        Identity consumer = rental.consumer;
        long seconds = Math.min(MoneyTerms.HOUR, consumer.group.habits.waitsSeconds() - rental.queuedSeconds);
        if (seconds <= 0 || !rental.isDemand || rental.isTied() || !consumer.isOnline || isClosing()) {
            return false;
        }
        rental.loseProvider();
        rental.refusers.clear();
        rental.queuedSeconds += seconds;
        after(seconds, queuedType(), consumer, rental);
        return true;
    }

    private Flow shop(Rental rental) {
        Identity consumer = rental.consumer;
        Job job = job(rental, rental.leftSeconds);
        Identity first = rental.provider;
        if (first != null) {
            Flow outcome = first.hasRoom(rental.size) ? askFirst(rental, first, job) : Flow.FAILED;
            if (outcome == Flow.SERVED || rental.isTied()) {
                return outcome;
            }
        }
        if (rental.isDemand && consumer.group.habits.usesOwn() && consumer.hasRoom(rental.size)) {
            begin(rental, consumer, 0, job);
            return Flow.SERVED;
        }
        return askNeighbours(rental, job);
    }

    /** Its budget is for one machine, as prices are. */
    private Job job(Rental rental, long leftSeconds) {
        return new Job(Math.min(leftSeconds, sessionSeconds), ledger.budgetMicros(rental.consumer) / rental.size);
    }

    /** Asks the provider that runs the VM, or that a listed job names. */
    private Flow askFirst(Rental rental, Identity provider, Job job) {
        boolean isOwn = provider == rental.consumer;
        if (!isOwn
                && (!provider.sells(rental.size)
                        || !ledger.areLinked(rental.consumer, provider)
                        || rental.refusers.contains(provider))) {
            return Flow.FAILED;
        }
        long price = isOwn ? 0 : priceMicros(rental, provider);
        if (price > rental.priceLimitMicros) {
            return Flow.DECLINED;
        }
        if (Price.ofSeconds(job.seconds(), price, MoneyTerms.AMOUNT_MAX) > job.budgetMicros()) {
            return Flow.NO_MONEY;
        }
        return begin(rental, provider, price, job) ? Flow.SERVED : Flow.FAILED;
    }

    private long priceMicros(Rental rental, Identity provider) {
        Session last = rental.session;
        if (last == null) {
            return provider.priceMicros;
        }
        Plugged<TraderSpec> plugged = provider.group.spec.trader();
        long price = plugged.call(
                ledger.day(), () -> provider.trader.renewalMicros(views.apply(provider), last.priceMicros));
        if (price < 0 || price > MoneyTerms.RATE_MAX) {
            throw plugged.refusal(
                    ledger.day(),
                    "renews at " + Ledger.text(price) + " an hour; a price is 0 to "
                            + Ledger.text(MoneyTerms.RATE_MAX));
        }
        return price;
    }

    private Flow askNeighbours(Rental rental, Job job) {
        Identity consumer = rental.consumer;
        List<Offer> offers = new ArrayList<>(study.neighbours());
        long cheapest = neighbourhood.collectOffers(consumer, rental.size, offers);
        offers.removeAll(rental.refusers);
        if (rental.isDemand) {
            long limit = consumer.group
                    .spec
                    .trader()
                    .call(ledger.day(), () -> consumer.trader.priceLimitMicros(views.apply(consumer), cheapest));
            rental.priceLimitMicros = limit;
            if (offers.removeIf(offer -> offer.priceMicros() > limit) && offers.isEmpty()) {
                return Flow.DECLINED;
            }
        } else {
            offers.removeIf(offer -> ((Identity) offer).group.isAttacker);
        }
        while (!offers.isEmpty()) {
            if (!canPayAny(job, offers)) {
                return Flow.NO_MONEY;
            }
            Offer chosen = rental.isDemand ? choose(consumer, job, offers) : Offer.cheapest(offers, consumer.random);
            if (chosen == null) {
                return Flow.DECLINED;
            }
            if (begin(rental, (Identity) chosen, chosen.priceMicros(), job)) {
                return Flow.SERVED;
            }
            offers.remove(chosen);
        }
        return Flow.NO_SELLER;
    }

    private static boolean canPayAny(Job job, List<Offer> offers) {
        Offer cheapest = offers.get(0);
        if (job.canPay(cheapest)) {
            return true;
        }
        for (Offer offer : offers) {
            cheapest = offer.priceMicros() < cheapest.priceMicros() ? offer : cheapest;
        }
        return job.canPay(cheapest);
    }

    private @Nullable Offer choose(Identity consumer, Job job, List<Offer> offers) {
        Offer[] chosen = new Offer[1];
        consumer.group.spec.trader().run(ledger.day(), () -> {
            Offer offer = consumer.trader.choose(views.apply(consumer), job, new ArrayList<>(offers));
            if (offer == null) {
                return;
            }
            if (!offers.contains(offer)) {
                throw new Plugged.Refused(
                        "chose an offer that it was not given; return one of the list, or null for the cloud");
            }
            if (!job.canPay(offer)) {
                throw Ledger.overspending(job.costMicros(offer), job.budgetMicros());
            }
            chosen[0] = offer;
        });
        return chosen[0];
    }

    private boolean begin(Rental rental, Identity provider, long priceMicros, Job job) {
        return sessions.begin(new Session(rental, provider, priceMicros, job.seconds()));
    }

    /** A renewal is tried again at the end of the session. */
    @Override
    public void refused(Session session) {
        if (session.renews == null) {
            session.rental.refusers.add(session.provider);
            place(session.rental);
        }
    }

    @Override
    public void started(Session session) {
        Rental rental = session.rental;
        Identity provider = session.provider;
        rental.refusers.clear();
        Session last = rental.session;
        rental.session = session;
        rental.hasMoved |= last != null && last.provider != provider;
        rental.provider = provider;
        rental.isRunning = true;
        long wait = session.startSeconds - ledger.nowSeconds();
        if (rental.isDemand) {
            recordStart(rental, last == null || last.isOver ? wait : 0);
        }
        if (rental.consumer.group.isNode && session.priceMicros > 0 && rental.leftSeconds > session.seconds) {
            long lead = Renewal.leadMillis(1_000 * session.seconds, false) / 1_000;
            after(wait + session.seconds - lead, renewalType, rental.consumer, session);
        }
        if (session.renews != null) {
            handOver(session.renews, session);
        }
    }

    private void handOver(Session session, Session next) {
        long doneSeconds = ledger.nowSeconds() - session.startSeconds;
        if (next.startSeconds > ledger.nowSeconds() || session.lease != null || next.lease != null) {
            sessions.handOverLater(session, next);
        } else {
            sessions.handOver(session);
            advance(session.rental, doneSeconds);
        }
    }

    private void recordStart(Rental rental, long startsInSeconds) {
        long waitSeconds = startsInSeconds + rental.queuedSeconds;
        Identity consumer = rental.consumer;
        Group group = consumer.group;
        group.add(Flow.SESSIONS, 1);
        group.add(Flow.WAIT_SECONDS, (double) waitSeconds);
        group.waitSecondsMax = Math.max(group.waitSecondsMax, waitSeconds);
        if (!consumer.isFounder && !consumer.wasServed) {
            consumer.wasServed = true;
            long startSeconds = ledger.nowSeconds() + startsInSeconds;
            group.add(Flow.NEWCOMERS_SERVED, 1);
            group.add(Flow.NEWCOMER_DAYS, (double) (startSeconds - consumer.firstWishSeconds) / MoneyTerms.DAY);
        }
        rental.queuedSeconds = 0;
    }

    /** A node locks the next session while the current one is still locked. If that fails, it tries again at the end. */
    private void renewEarly(Session session) {
        Rental rental = session.rental;
        if (session.isOver || rental.leftSeconds <= session.seconds || isClosing() || !rental.consumer.isOnline) {
            return;
        }
        long doneSeconds = ledger.nowSeconds() - session.startSeconds;
        askFirst(rental, session.provider, job(rental, rental.leftSeconds - doneSeconds));
    }

    @Override
    public void ended(Session session) {
        Rental rental = session.rental;
        if (session.isReplaced) {
            // If it broke off, so does its successor, which then ends the rental.
            if (session.isComplete()) {
                advance(rental, session.seconds);
            } else {
                rental.consumer.group.add(Flow.LOST_HOURS, rental.hours(session.servedSeconds));
            }
            return;
        }
        if (!session.isComplete()) {
            broken(session);
            return;
        }
        advance(rental, session.seconds);
        if (rental.leftSeconds == 0 || isClosing()) {
            rental.leftSeconds = 0; // hours that would begin after the last day count neither as wanted nor as served
            finish(rental, Flow.SERVED);
        } else {
            place(rental);
        }
    }

    private void broken(Session session) {
        Rental rental = session.rental;
        Group group = rental.consumer.group;
        if (group.spec.buys() != null && group.spec.buys().avoidsFailed() && !sessions.isAway(rental.consumer)) {
            rental.consumer.avoided.add(session.provider);
        }
        boolean resumes = rental.isDemand && rental.retries < group.habits.retries() && !isClosing();
        long lostSeconds = resumes ? session.servedSeconds % group.habits.checkpointSeconds() : session.servedSeconds;
        group.add(Flow.LOST_HOURS, rental.hours(lostSeconds));
        if (resumes) {
            advance(rental, session.servedSeconds - lostSeconds);
            rental.retries++;
            rental.loseProvider();
            place(rental);
        } else {
            finish(rental, Flow.FAILED);
        }
    }

    private void advance(Rental rental, long seconds) {
        rental.leftSeconds -= seconds;
        rental.doneSeconds += seconds;
        if (rental.isDemand) {
            cloud.account(rental.consumer, rental.hours(seconds), true);
        }
    }

    /** Whatever is left of the rental goes to the cloud. */
    private void finish(Rental rental, Flow outcome) {
        if (reporting != null) {
            reporting.ended(rental, outcome, ledger.nowSeconds());
        }
        if (rental.isDemand) {
            Identity consumer = rental.consumer;
            consumer.wanted++;
            consumer.served += outcome == Flow.SERVED ? 1 : 0;
            consumer.group.add(Flow.WANTED, 1);
            consumer.group.add(outcome, 1);
            consumer.group.add(Flow.MOVED, rental.hasMoved ? 1 : 0);
            long runSeconds = Math.max(0, study.days() * VirtualTime.DAY - kernel.now()) / VirtualTime.SECOND;
            long seconds = Math.min(rental.leftSeconds, (runSeconds / sessionSeconds + 1) * sessionSeconds);
            cloud.account(consumer, rental.hours(seconds), false);
        }
    }

    private boolean isClosing() {
        return ledger.day() >= study.days();
    }

    private void after(long seconds, int type, Identity target, Object body) {
        kernel.schedule(kernel.now() + seconds * VirtualTime.SECOND, 1, type, target.number, 0, 0, 0, body);
    }
}
