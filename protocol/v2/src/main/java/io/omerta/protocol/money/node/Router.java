package io.omerta.protocol.money.node;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.catchup.CatchUp;
import io.omerta.protocol.money.gossip.Arrival;
import io.omerta.protocol.money.gossip.Gossip;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.money.journal.OnlineEntry;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.money.ledger.Ledger;
import io.omerta.protocol.money.ledger.LedgerEvent;
import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.money.ledger.OwnSignatures;
import io.omerta.protocol.money.risk.OnlineStatus;
import io.omerta.protocol.money.risk.Presence;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.money.risk.RiskEvent;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Passes a node's inputs to its parts, and the events of one part to the others. It decides only their order, on which journals and
 * traces depend.
 */
final class Router {
    private long prunedSeconds;
    private @Nullable MoneyLock refusedGrace;

    private final Journal journal;
    private final Ledger ledger;
    private final OwnSignatures signatures;
    private final Risk risk;
    private final Gossip gossip;
    private final CatchUp catchUp;
    private final MoneyObserver observer;
    private final MoneyClock clock;
    private final OnlineStatus online;
    private final Presence presence;

    Router(
            Journal journal,
            Ledger ledger,
            OwnSignatures signatures,
            Risk risk,
            Gossip gossip,
            CatchUp catchUp,
            MoneyObserver observer,
            MoneyClock clock) {
        this.journal = journal;
        this.ledger = ledger;
        this.signatures = signatures;
        this.risk = risk;
        this.gossip = gossip;
        this.catchUp = catchUp;
        this.observer = observer;
        this.clock = clock;
        this.online = risk.online();
        this.presence = risk.presence();
    }

    // ---- Inputs

    /** The clock has moved. */
    void advance() {
        if (online.endIfLapsed()) {
            routeRiskEvents();
        }
        ledger.advance();
    }

    /** @param greets false if no host takes the messages, whose encoding is most of a tick's work */
    void tick(long nowMillis, boolean greets) {
        if (greets) {
            gossip.greet(nowMillis, online.isOnline());
        }
        if (risk.known().keepOnline()) {
            online.begin();
            routeEvents();
            online.extend();
        }
        ledger.advance();
        boolean isHourly = clock.seconds() - prunedSeconds >= MoneyTerms.HOUR;
        if (isHourly) {
            prunedSeconds = clock.seconds();
            risk.provider().updateAllowance();
            ledger.prune();
            signatures.prune();
            routeEvents();
            catchUp.prune();
        }
        ledger.carryOver();

        List<Hash> lacked = catchUp.decide();
        routeEvents();
        gossip.request(lacked);
        catchUp.schedule();

        signatures.pending().completeAlone();
        ledger.retryWaiting();
        routeEvents();
        risk.review(isHourly);
        ledger.expire(isHourly);
        gossip.request(ledger.takeRequests());
    }

    void receive(PeerId from, Parcel payload, long nowMillis) {
        Arrival arrival = gossip.receive(from, payload, nowMillis);
        if (!(arrival instanceof Arrival.Delivery delivery)) {
            observer.refused(((Arrival.Rejected) arrival).reason());
            return;
        }
        presence.heard(delivery.link(), delivery.sentSeconds(), clock.seconds());
        if (delivery.isClockSkewed()) {
            observer.clockDiffers(from);
        }
        if (delivery.isEmpty()) {
            return;
        }
        for (ByteString statement : delivery.statements()) {
            if (!delivery.takeToken()) {
                observer.refused(StatementRefusal.OVER_RATE);
                break;
            }
            if (receive(statement) == Outcome.REFUSED) {
                delivery.penalize();
            }
        }
        gossip.answer(delivery);
    }

    private Outcome receive(ByteString bytes) {
        Statement statement = ledger.parse(bytes).orElse(null);
        if (statement == null) {
            observer.refused(StatementRefusal.MALFORMED);
            return Outcome.REFUSED;
        }
        signatures.inspect(statement);
        if (catchUp.openings().openWith(statement)) {
            routeEvents();
            catchUp.openings().confirm(statement.lock());
        }
        Outcome outcome = gossip.dropsExpired(statement) ? Outcome.KNOWN : ledger.receive(statement);
        routeEvents();
        return outcome;
    }

    // ---- Events

    /** Delivers what the ledger and the risk part have queued. No event causes a further ledger event. */
    void routeEvents() {
        ledger.takeEvents().forEach(this::route);
        routeRiskEvents();
    }

    private void routeRiskEvents() {
        List<RiskEvent> events = risk.takeEvents();
        if (!events.isEmpty()) {
            events.forEach(this::route);
        }
    }

    private void route(LedgerEvent event) {
        if (event instanceof LedgerEvent.Accepted accepted) {
            accepted(accepted);
        } else if (event instanceof LedgerEvent.AncestorHeld ancestor) {
            ancestorHeld(ancestor);
        } else if (event instanceof LedgerEvent.Waiting waiting) {
            catchUp.doubt(waiting.lock().account());
            gossip.waits(waiting.lock());
        } else if (event instanceof LedgerEvent.Recovered recovered) {
            catchUp.watchParties(recovered.lock());
        } else if (event instanceof LedgerEvent.Invalid invalid) {
            if (MoneyWarnings.showsOtherGrace(invalid.lock(), ledger.books().terms(), risk.trust())) {
                refusedGrace = invalid.lock();
            }
        } else {
            observer.refused(((LedgerEvent.Refused) event).reason());
        }
    }

    private void accepted(LedgerEvent.Accepted event) {
        Statement statement = event.added().statement();
        journal.append(event.entry());
        observer.heard(statement.struct());
        risk.accepted(event);
        routeRiskEvents();
        if (journal.isReplaying()) {
            return;
        }
        gossip.spread(event.added());
        if (statement.isLock()) {
            catchUp.accepted(event.added().lock());
        } else {
            catchUp.lateClaims()
                    .accepted(event.added().held().claim(event.added().claim()));
        }
        if (!event.proof().isEmpty()) {
            gossip.warn(event.proof());
        }
    }

    private void ancestorHeld(LedgerEvent.AncestorHeld event) {
        catchUp.watchParties(event.added().lock());
        if (journal.isReplaying()) {
            return;
        }
        journal.append(event.entry());
        if (!event.added().statement().isLock()) {
            catchUp.ancestorIncome().claimed(event.added().held(), event.added().claim());
        }
        if (event.isGossiped()) {
            gossip.spread(event.added());
        }
    }

    private void route(RiskEvent event) {
        if (event instanceof RiskEvent.CameOnline back) {
            ledger.onlineFrom(back.seconds(), back.absentSeconds());
            catchUp.cameOnline(back.absentSeconds());
            if (!journal.isReplaying()) {
                observer.awake(true);
            }
        } else if (event instanceof RiskEvent.WentOffline offline) {
            ledger.offlineFrom(offline.seconds());
            if (offline.hasLostContact()) {
                observer.awake(false);
            }
        } else if (event instanceof RiskEvent.Convicted convicted) {
            observer.lied(convicted.peer());
        } else if (event instanceof RiskEvent.Declined declined) {
            observer.declined(declined.consumer(), declined.reason());
        } else {
            catchUp.doubt(((RiskEvent.AccountDoubted) event).account());
        }
    }

    /** See {@link MoneyWarnings#refusedGrace}. */
    Optional<MoneyLock> refusedGrace() {
        return Optional.ofNullable(refusedGrace);
    }

    // ---- Journal

    void replay(JournalEntry entry) {
        if (entry instanceof SignatureEntry.Recalled) {
            restarted(); // such an entry is written while the node is stopped
        }
        if (entry instanceof LedgerEntry ofLedger) {
            ledger.replay(ofLedger);
            if (ofLedger instanceof LedgerEntry.Opened opened && opened.seconds() > 0) {
                catchUp.openings().watch(opened.opening().name());
            }
        } else if (entry instanceof SignatureEntry ofSignatures) {
            signatures.replay(ofSignatures);
        } else if (entry instanceof OnlineEntry ofOnline) {
            online.replay(ofOnline);
        } else if (entry instanceof RiskEntry ofRisk) {
            risk.replay(ofRisk);
        } else {
            catchUp.replay((CatchUpEntry) entry);
        }
        routeEvents();
    }

    void restarted() {
        online.endAtRestart();
        catchUp.ancestorIncome().restarted(online.lastOnlineSeconds());
        routeRiskEvents();
    }

    List<byte[]> checkpoint() {
        Checkpoint out = new Checkpoint();
        online.checkpoint(out);
        ledger.checkpoint(out);
        signatures.checkpoint(out);
        risk.checkpoint(out);
        catchUp.checkpoint(out);
        ledger.checkpointCarryOver(out);
        signatures.sessions().checkpoint(out);
        return out.encoded();
    }
}
