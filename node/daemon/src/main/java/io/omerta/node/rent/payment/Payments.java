package io.omerta.node.rent.payment;

import io.omerta.node.peer.LivePeer;
import io.omerta.node.rent.payment.Payment.Stage;
import io.omerta.node.rent.payment.Payment.Standing;
import io.omerta.node.swarm.Fleet;
import io.omerta.protocol.rental.Metering;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Pays for what begins as sessions begin in the node's network, and lets sessions of the first version end that an earlier program
 * has begun.
 */
public final class Payments implements Payment {
    private final Payment first;
    private final Payment present;

    private Payments(Payment first, Payment present) {
        this.first = first;
        this.present = present;
    }

    /** @param connected whether a peer can be reached */
    public static Payment of(LivePeer peer, Predicate<PeerId> connected) {
        Payment first = new CabalPayment(peer);
        return peer.isMetered() ? new Payments(first, new MeteredPayment(peer, connected)) : first;
    }

    private Payment of(Hash session) {
        return first.standing(session).stage() == Stage.LOCKING ? present : first;
    }

    @Override
    public String obstacle() {
        return present.obstacle();
    }

    @Override
    public Optional<String> conflict(PeerId provider) {
        return present.conflict(provider);
    }

    @Override
    public Optional<String> shortfall(long amountMicros) {
        return present.shortfall(amountMicros);
    }

    @Override
    public Optional<HoldUp> holdUp(Hash session) {
        return present.holdUp(session);
    }

    @Override
    public long firmMillis() {
        return present.firmMillis();
    }

    @Override
    public String notFirmSoon(Hash session) {
        return present.notFirmSoon(session);
    }

    @Override
    public String unconfirmed() {
        return present.unconfirmed();
    }

    @Override
    public void begin(Purchase purchase) {
        present.begin(purchase);
    }

    @Override
    public Standing standing(Hash session) {
        return of(session).standing(session);
    }

    @Override
    public Optional<Made> made(Hash session) {
        return of(session).made(session);
    }

    @Override
    public boolean canRenew() {
        return present.canRenew();
    }

    @Override
    public boolean knows(Hash session) {
        return of(session).knows(session);
    }

    @Override
    public Optional<Metering> metering(Hash session) {
        return of(session).metering(session);
    }

    @Override
    public void renews(Hash next, Hash current) {
        present.renews(next, current);
    }

    @Override
    public boolean sync() {
        return present.sync();
    }

    @Override
    public void end(Hash session) {
        of(session).end(session);
    }

    @Override
    public Fleet.Leave leave(Hash session, long limitMicros, long untilMillis) {
        return of(session).leave(session, limitMicros, untilMillis);
    }
}
