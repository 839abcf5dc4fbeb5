package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.node.Service;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The payments and rentals of a world. A provider serves as much as its node allows, and closes some days later. */
final class Trade {
    /** A lock that its provider will close for a total. */
    private record Rental(Identity consumer, Member provider, Statement lock, long totalMicros) {}

    /** An owner's order to pay, with the id that makes it safe to give again. */
    private record Order(Hash id, Member payer, Member payee, long micros) {}

    /** A provider is asked for a rental in so many parts, so that it can meet a limit on the way. */
    private static final int PARTS = 8;

    private final Club club;
    private final Draws draws;
    private final Log log;
    private final PlainSums sums;
    private final Losses losses;
    private final List<Order> orders = new ArrayList<>();
    private final List<Rental> open = new ArrayList<>();
    private final List<Outcome> closings = new ArrayList<>();

    Trade(Club club, Log log, PlainSums sums, Losses losses) {
        this.club = club;
        this.draws = club.draws;
        this.log = log;
        this.sums = sums;
        this.losses = losses;
    }

    List<Outcome> closings() {
        return Collections.unmodifiableList(closings);
    }

    /** Between honest members. */
    void draw(Member payer, Member payee) {
        long amount = 1 + draws.below(Club.GRANT * 2 / 5);
        if (payer.node().spendableMicros() < amount) {
            return;
        }
        log.count(Count.TRADES, 1);
        if (draws.below(5) < 2) {
            log.note(payer + " pays " + Log.credits(amount) + " to " + payee);
            if (draws.oneIn(2)) {
                orders.add(new Order(Hash.ofWords(orders.size(), 0, 0, 0), payer, payee, amount));
                obey(orders.getLast());
            } else {
                Hash payment = payer.pay(payee, amount);
                sums.signed(payment, payment, payer.id, payee.id, amount);
            }
            return;
        }
        Statement lock = payer.lock(payee, amount);
        club.run(2 * Club.SECOND);
        long total = serve(payer.id, payee, lock, draws.below(amount + 1));
        payer.node().receiptSigned(lock.id(), total);
        sums.receipt(lock.id(), payer.id, payee.id, total);
        // The last receipt may not have reached the provider.
        open.add(new Rental(payer.identity, payee, lock, draws.oneIn(5) ? total / 2 : total));
    }

    /** After a restore, an owner's script gives its orders again. */
    void repeatOrders(Member payer) {
        for (Order order : orders) {
            if (order.payer().equals(payer)
                    && payer.ledger().paymentFor(payer.id, order.id()) == null
                    && payer.node().spendableMicros() >= order.micros()) {
                log.note(payer + " is told again to pay " + Log.credits(order.micros()) + " to " + order.payee());
                log.count(Count.REPEATED_PAYMENT_IDS, 1);
                obey(order);
            }
        }
    }

    private void obey(Order order) {
        Member payer = order.payer();
        Hash payment = payer.call(node -> node.pay(order.payee().id, order.micros(), order.id(), payer.now()));
        sums.signed(payment, order.id(), payer.id, order.payee().id, order.micros());
    }

    /** An attacker takes all the service that it can get for a lock. */
    void rent(Identity consumer, Member provider, Statement lock) {
        open.add(new Rental(
                consumer,
                provider,
                lock,
                serve(consumer.id, provider, lock, lock.lock().amountMicros())));
    }

    private long serve(PeerId consumer, Member provider, Statement lock, long wantedMicros) {
        losses.asked(provider, lock.id(), consumer);
        long served = 0;
        for (int part = 1; part <= PARTS; part++) {
            long total = wantedMicros * part / PARTS;
            Service service = provider.serve(lock, total);
            if (service instanceof Service.Wait wait) {
                club.run(wait.untilMillis() - provider.now());
                service = provider.serve(lock, total);
            }
            if (!(service instanceof Service.Serve)) {
                log.count(Count.LIMITS_REACHED, service instanceof Service.LimitReached ? 1 : 0);
                break;
            }
            served = total;
            losses.served(provider, lock.id(), total);
        }
        long total = served;
        provider.run(node -> node.serving().served(lock.id(), total, provider.now()));
        log.note(club.name(consumer) + " locks " + Log.credits(lock.lock().amountMicros()) + " for " + provider
                + ", which serves " + Log.credits(total));
        return total;
    }

    void closeSome(List<Member> present) {
        for (Rental rental : List.copyOf(open)) {
            Member provider = rental.provider();
            Hash lock = rental.lock().id();
            if (draws.below(10) < 3 && present.contains(provider) && provider.holds(lock)) {
                open.remove(rental);
                log.note(provider + " closes a lock of " + club.name(rental.consumer().id) + " for "
                        + Log.credits(rental.totalMicros()));
                Statement closing =
                        provider.submit(provider.identity.closing(lock, rental.consumer(), rental.totalMicros()));
                closings.add((Outcome) requireNonNull(provider.node().history().fact(closing.id())));
                sums.signed(closing.id(), lock, rental.consumer().id, provider.id, rental.totalMicros());
                if (draws.oneIn(10)) {
                    // It will close again, as after a restore.
                    open.add(new Rental(rental.consumer(), provider, rental.lock(), rental.totalMicros() / 2));
                }
            }
        }
    }
}
