package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.money.risk.ProviderPolicy;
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

/** Takes each wanted VM to a provider or to the cloud. A session is a lock, a wait that {@link ProviderPolicy} decides, and a closing. */
final class Rentals {
    /** A lock is firm two hours after the second in which it was received. */
    private static final long FIRM_SECONDS = 2L * MoneyTerms.HOUR + 1;

    /** One VM of a job. */
    private static final class Rental {
        final Identity consumer;

        /** False for what a trader rents beyond its group's demand. */
        final boolean isDemand;

        long leftSeconds;
        long heldUpSeconds;

        /** The provider to ask first. */
        @Nullable
        Identity provider;

        /** Whether that provider already runs the VM. */
        boolean isRunning;

        Rental(Identity consumer, double hours, boolean isDemand) {
            this.consumer = consumer;
            this.leftSeconds = Math.max(1, Math.round(hours * MoneyTerms.HOUR));
            this.isDemand = isDemand;
        }
    }

    private record Session(
            Rental rental, Identity provider, MoneyLock lock, long seconds, long servedSeconds, long aheadSeconds) {}

    private final NodesStudy study;
    private final EventKernel kernel;
    private final Ledger ledger;
    private final Neighbourhood neighbourhood;
    private final Cloud cloud;
    private final Issuance issuance;
    private final Function<Identity, Member> views;
    private final int retryType;
    private final int firmType;
    private final int endType;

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
        this.issuance = issuance;
        this.views = views;
        this.retryType = kernel.eventType(
                "economy: witnesses no longer needed",
                (target, source, a, b, c, body) -> place((Rental) Objects.requireNonNull(body)));
        this.firmType = kernel.eventType(
                "economy: lock is firm",
                (target, source, a, b, c, body) -> firm((Session) Objects.requireNonNull(body)));
        this.endType = kernel.eventType(
                "economy: session ends",
                (target, source, a, b, c, body) -> end((Session) Objects.requireNonNull(body)));
    }

    List<Offer> offers(Identity consumer) {
        List<Identity> neighbours = neighbourhood.of(consumer);
        List<Offer> offers = new ArrayList<>(neighbours.size());
        for (int i = 0; i < neighbours.size(); i++) {
            Identity other = neighbours.get(i);
            if (other.hasOffer() && other != consumer) {
                offers.add(other);
            }
        }
        if (!consumer.avoided.isEmpty()) {
            offers.removeAll(consumer.avoided);
        }
        return offers;
    }

    /** One VM of a group's demand. */
    void want(Identity consumer, double hours, @Nullable Identity provider) {
        if (consumer.isOnline && !consumer.isFounder && consumer.firstWishSeconds < 0) {
            consumer.firstWishSeconds = ledger.nowSeconds();
            consumer.group.add(Flow.NEWCOMERS, 1);
        }
        Rental rental = new Rental(consumer, hours, true);
        rental.provider = provider;
        place(rental);
    }

    /** Rents VMs beyond the group's demand, and returns how many. */
    int rentExtra(Identity consumer, int machines, double hours) {
        int got = 0;
        while (got < machines && place(new Rental(consumer, hours, false))) {
            got++;
        }
        return got;
    }

    /** Begins the rental's next session if it can, and says whether it did. */
    private boolean place(Rental rental) {
        Identity consumer = rental.consumer;
        long heldUp = consumer.isOnline ? ledger.heldUpSeconds(consumer) : 0;
        if (heldUp > 0) {
            if (rental.isDemand) {
                rental.heldUpSeconds += heldUp;
                after(heldUp, retryType, consumer, rental);
            }
            return false;
        }
        Flow outcome = consumer.isOnline ? shop(rental) : Flow.OUTSIDE;
        if (outcome != Flow.SERVED) {
            finish(rental, outcome);
        }
        return outcome == Flow.SERVED;
    }

    private Flow shop(Rental rental) {
        Identity consumer = rental.consumer;
        boolean namesWitnesses = study.rules().hasWitnesses() && rental.isDemand && rental.heldUpSeconds == 0;
        List<Identity> witnesses = namesWitnesses ? neighbourhood.witnesses(consumer, ledger.nowSeconds()) : List.of();
        long seconds = Math.min(rental.leftSeconds, ledger.terms().sessionMaxSeconds() - Ledger.SLACK_SECONDS);
        Job job = new Job(seconds, ledger.spendableMicros(consumer, witnesses));
        Identity first = rental.provider;
        if (first != null && first.hasOffer() && job.canPay(first) && begin(rental, first, job, witnesses)) {
            return Flow.SERVED;
        }
        List<Offer> offers = offers(consumer);
        if (!rental.isDemand) {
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
            if (begin(rental, (Identity) chosen, job, witnesses)) {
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

    /** False if the protocol makes either side refuse. */
    private boolean begin(Rental rental, Identity provider, Job job, List<Identity> witnesses) {
        Identity consumer = rental.consumer;
        long now = ledger.nowSeconds();
        long rate = provider.priceMicros;
        long[] online = {Ledger.EPOCH_SECONDS + (long) provider.joinedDay * MoneyTerms.DAY, now};
        ProviderPolicy policy = provider.policy();
        policy.updateAllowance(List.of(online), rate, now);
        long ahead = provider.aheadSeconds >= 0
                ? provider.aheadSeconds
                : Allowance.aheadSeconds(provider.belief, consumer.id, rate, now);
        if (study.rules().isPrepaid()) {
            ahead = job.seconds();
        } else if (ahead > 0
                && !Allowance.paysAhead(
                        consumer.belief, consumer.spending.micros(now), provider.id, rate, ahead, now)) {
            return false;
        }
        Books books = ledger.books();
        MoneyLock lock = ledger.draft(consumer, provider, job.costMicros(provider), rate, job.seconds(), witnesses);
        Beginning beginning = policy.offer(lock, books, books.own()).beginning();
        // Like a node, a consumer waits two hours only to renew a running VM.
        boolean isRenewal = rental.isRunning && provider == rental.provider;
        if (beginning == Beginning.NEVER || (beginning == Beginning.LATER && !isRenewal)) {
            return false;
        }
        Session session = new Session(rental, provider, lock, job.seconds(), servedSeconds(provider, job), ahead);
        ledger.lock(consumer, lock, witnesses);
        long wait = FIRM_SECONDS;
        if (beginning != Beginning.LATER) {
            wait = beginning == Beginning.SOON ? Beginning.RIVAL_WAIT_SECONDS : 0;
            policy.begin(ledger.view(lock));
            after(FIRM_SECONDS, firmType, provider, session);
        }
        if (ahead > 0) {
            consumer.belief.pay(lock.id(), price(lock, ahead), provider.id, now);
        }
        provider.busy++;
        after(wait + session.servedSeconds(), endType, provider, session);
        if (rental.isDemand) {
            recordStart(rental, wait + rental.heldUpSeconds);
        }
        return true;
    }

    private long servedSeconds(Identity provider, Job job) {
        Plugged<TraderSpec> plugged = provider.group.spec.trader();
        long served = plugged.call(ledger.day(), () -> provider.trader.serves(views.apply(provider), job.seconds()));
        if (served < 0 || served > job.seconds()) {
            throw plugged.refusal(
                    ledger.day(), "serves " + served + " seconds; this session allows 0 to " + job.seconds());
        }
        return served;
    }

    private void recordStart(Rental rental, long waitSeconds) {
        Identity consumer = rental.consumer;
        Group group = consumer.group;
        group.add(Flow.SESSIONS, 1);
        group.add(Flow.WAIT_SECONDS, (double) waitSeconds);
        group.add(Flow.HELD_UP, rental.heldUpSeconds > 0 ? 1 : 0);
        group.waitSecondsMax = Math.max(group.waitSecondsMax, waitSeconds);
        if (!consumer.isFounder && !consumer.wasServed) {
            consumer.wasServed = true;
            long startSeconds = ledger.nowSeconds() + waitSeconds - rental.heldUpSeconds;
            group.add(Flow.NEWCOMERS_SERVED, 1);
            group.add(Flow.NEWCOMER_DAYS, (double) (startSeconds - consumer.firstWishSeconds) / MoneyTerms.DAY);
        }
        rental.heldUpSeconds = 0;
    }

    private void firm(Session session) {
        session.provider().policy().release(session.lock().id(), ledger.books(), ledger.nowSeconds());
    }

    private void end(Session session) {
        Rental rental = session.rental();
        Identity consumer = rental.consumer;
        Identity provider = session.provider();
        long paidSeconds = Math.min(session.seconds(), session.servedSeconds() + session.aheadSeconds());
        long paid = price(session.lock(), paidSeconds);
        long lost = paid - price(session.lock(), session.servedSeconds());
        ledger.close(consumer, provider, session.lock(), paid);
        consumer.belief.settleAdvance(session.lock().id(), lost);
        provider.policy().served(ledger.view(session.lock()), paid);
        issuance.sold(provider, paid);

        double hours = (double) session.servedSeconds() / MoneyTerms.HOUR;
        provider.busy--;
        provider.soldHours += hours;
        provider.save(-hours * provider.group.hourCostDollars);
        provider.group.add(Flow.SOLD_HOURS, hours);
        Group group = consumer.group;
        group.add(Flow.RENTED_HOURS, hours);
        group.add(Flow.PAID, paid / Ledger.CREDIT);
        if (session.servedSeconds() == session.seconds()) {
            renew(session, hours);
            return;
        }
        group.add(Flow.LOST_HOURS, hours);
        group.add(Flow.LOST_PAY, lost / Ledger.CREDIT);
        group.lostSecondsMax = Math.max(group.lostSecondsMax, paidSeconds - session.servedSeconds());
        if (group.spec.buys() != null && group.spec.buys().avoidsFailed()) {
            consumer.avoided.add(provider);
        }
        finish(rental, Flow.FAILED);
    }

    /** Hours that would begin after the last day count neither as wanted nor as served. */
    private void renew(Session session, double hours) {
        Rental rental = session.rental();
        if (rental.isDemand) {
            cloud.account(rental.consumer, hours, true);
        }
        rental.leftSeconds = ledger.day() < study.days() ? rental.leftSeconds - session.seconds() : 0;
        rental.provider = session.provider();
        rental.isRunning = true;
        if (rental.leftSeconds == 0) {
            finish(rental, Flow.SERVED);
        } else {
            place(rental);
        }
    }

    /** Whatever is left of the rental goes to the cloud. */
    private void finish(Rental rental, Flow outcome) {
        if (rental.isDemand) {
            rental.consumer.group.add(Flow.WANTED, 1);
            rental.consumer.group.add(outcome, 1);
            long sessionSeconds = ledger.terms().sessionMaxSeconds() - Ledger.SLACK_SECONDS;
            long runSeconds = Math.max(0, study.days() * VirtualTime.DAY - kernel.now()) / VirtualTime.SECOND;
            long seconds = Math.min(rental.leftSeconds, (runSeconds / sessionSeconds + 1) * sessionSeconds);
            cloud.account(rental.consumer, (double) seconds / MoneyTerms.HOUR, false);
        }
    }

    private static long price(MoneyLock lock, long seconds) {
        return Price.ofSeconds(seconds, lock.rateMicros(), lock.amountMicros());
    }

    private void after(long seconds, int type, Identity target, Object body) {
        kernel.schedule(kernel.now() + seconds * VirtualTime.SECOND, 1, type, target.number, 0, 0, 0, body);
    }
}
