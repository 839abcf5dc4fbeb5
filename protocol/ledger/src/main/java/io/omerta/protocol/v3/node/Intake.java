package io.omerta.protocol.v3.node;

import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Follow;
import io.omerta.protocol.v3.ledger.Fact.OfOffice;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Roster;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The only way into a node's history. A statement passes if it is new, the node holds all that it names, it is valid and due, and its
 * sender may bring it. Signatures are verified last, since they cost most.
 */
final class Intake {
    /** What all unlisted neighbours together may bring in a day, besides what is harmless. */
    static final int UNLISTED_DAILY_MAX = 64;

    /** The same for the offices that may lead to an invite's term: two for each member of a full network. */
    static final int NEWCOMER_DAILY_MAX = 2 * MemberList.MEMBERS_MAX;

    /** Of the waiting statements of one sender. A listed one has room for a day's seals. */
    static final int LISTED_WAITING_BYTES = 1 << 20;

    static final int UNLISTED_WAITING_BYTES = 64 << 10;

    /** Is told what became of statements, and must not offer any. */
    interface Listener {
        void taken(Statement statement, Fact fact, PeerId from, long nowMillis);

        /** A neighbour has sent a statement that names this one. */
        void missing(Hash id, PeerId from);

        /** A neighbour's statements were dropped from the waiting room. */
        void overflowed(PeerId from, long nowMillis);
    }

    private final PeerId self;
    private final Network network;
    private final History history;
    private final Archive archive;
    private final Predicate<PeerId> isListed;
    private final Listener listener;
    private final Pace pace = new Pace(this::isTrusted);
    private final WaitingRoom room = new WaitingRoom();
    private final Map<Refusal, Long> refusals = new EnumMap<>(Refusal.class);

    /** By the number of the day; only the present one is kept. */
    private final Map<Long, Integer> takenFromUnlisted;

    Intake(
            PeerId self,
            Network network,
            Store store,
            History history,
            Archive archive,
            Predicate<PeerId> isListed,
            Listener listener) {
        this.self = self;
        this.network = network;
        this.history = history;
        this.archive = archive;
        this.isListed = isListed;
        this.listener = listener;
        this.takenFromUnlisted = store.summary("intake.unlisted", Codec.LONG, Codec.of(Integer.class));
    }

    Map<Refusal, Long> refusals() {
        return Collections.unmodifiableMap(refusals);
    }

    int waiting() {
        return room.size();
    }

    long nextMillis() {
        return room.nextMillis();
    }

    void refuse(Refusal reason) {
        refusals.merge(reason, 1L, Long::sum);
    }

    /** Whether to read a neighbour's message now. One that is not read is lost, as on a link. */
    boolean reads(PeerId from, long nowMillis) {
        return pace.allows(from, nowMillis) || refused(Refusal.TOO_FAST);
    }

    void hasRead(PeerId from, int bytes, long nowMillis) {
        pace.bookMessage(from, bytes, nowMillis);
    }

    /** @param from a neighbour, or this node for its own statements and those of its sessions */
    void offer(Statement statement, PeerId from, long nowMillis) {
        consider(List.of(new WaitingRoom.Guest(statement, from)), nowMillis);
    }

    /**
     * Takes a lock or closing that a session has brought, if a member has signed it or it cannot be part of a flood. It does not wait
     * for what it names, since the session repeats it.
     */
    void offerOfSession(Statement statement, long nowMillis) {
        List<Hash> missing =
                statement.names().stream().filter(name -> !archive.holds(name)).toList();
        Fact fact = missing.isEmpty() ? statement.fact(history::fact) : null;
        if (fact == null) {
            refuse(missing.isEmpty() ? Refusal.INVALID : Refusal.INCOMPLETE);
            if (statement.kind() == Kind.LOCK) {
                missing.forEach(name -> listener.missing(name, statement.lock().account()));
            }
        } else if (isTrusted(statement.signer(fact)) || isOwn(statement, fact) || isHarmless(fact)) {
            offer(statement, self, nowMillis);
        } else {
            refuse(Refusal.UNLISTED);
        }
    }

    /** Takes the releases that have become due. */
    void act(long nowMillis) {
        if (nowMillis >= room.nextMillis()) {
            consider(room.due(nowMillis), nowMillis);
        }
    }

    void linkDown(PeerId peer, long nowMillis) {
        pace.forgetIdle(nowMillis);
        drop(peer, 0);
    }

    private void consider(List<WaitingRoom.Guest> guests, long nowMillis) {
        Deque<WaitingRoom.Guest> queue = new ArrayDeque<>(guests);
        while (!queue.isEmpty()) {
            WaitingRoom.Guest guest = queue.remove();
            if (take(guest, nowMillis)) {
                queue.addAll(room.arrived(guest.statement().id()));
            }
        }
    }

    private boolean take(WaitingRoom.Guest guest, long nowMillis) {
        Statement statement = guest.statement();
        if (!statement.belongsTo(network)) {
            return refused(Refusal.FOREIGN);
        }
        if (archive.holds(statement.id())) {
            return refused(Refusal.REPLAYED);
        }
        if (waitsForNames(guest, nowMillis)) {
            return false;
        }
        Fact fact = statement.fact(history::fact);
        if (fact == null) {
            return refused(Refusal.INVALID);
        }
        if (waitsUntilDue(guest, fact, nowMillis)) {
            return false;
        }
        long today = Math.floorDiv(nowMillis, Millis.DAY);
        boolean isRationed = !isTrusted(guest.from()) && !isOwn(statement, fact) && !isHarmless(fact);
        if (isRationed
                && takenFromUnlisted.getOrDefault(today, 0) >= dailyMax(fact)
                && network.ledger().has(Rule.UNLISTED_LIMIT)) {
            return refused(Refusal.UNLISTED);
        }
        if (!reads(guest.from(), nowMillis)) {
            return false;
        }
        if (!statement.isGenuine(archive::statement)) {
            pace.bookForgery(guest.from(), nowMillis);
            return refused(Refusal.INVALID);
        }
        if (isRationed) {
            takenFromUnlisted.keySet().removeIf(day -> day != today);
            takenFromUnlisted.merge(today, 1, Integer::sum);
        }
        archive.add(statement);
        history.add(fact);
        listener.taken(statement, fact, guest.from(), nowMillis);
        return true;
    }

    private boolean refused(Refusal reason) {
        refuse(reason);
        return false;
    }

    private boolean waitsForNames(WaitingRoom.Guest guest, long nowMillis) {
        Hash lastMissing = null;
        for (Hash name : guest.statement().names()) {
            if (!archive.holds(name)) {
                listener.missing(name, guest.from());
                lastMissing = name;
            }
        }
        if (lastMissing != null) {
            // The answer comes in the order of the question, so a seal is looked at again only once.
            room.waitFor(guest, lastMissing);
            keepBounds(guest.from(), nowMillis);
        }
        return lastMissing != null;
    }

    /** An early release would let a consumer take its money back while the provider still serves. */
    private boolean waitsUntilDue(WaitingRoom.Guest guest, Fact fact, long nowMillis) {
        if (guest.statement().kind() != Kind.RELEASE || !network.ledger().has(Rule.RELEASE_WHEN_DUE)) {
            return false;
        }
        long dueMillis = ((Outcome) fact).lock().dueSeconds() * Millis.SECOND;
        if (nowMillis < dueMillis) {
            room.waitUntil(guest, dueMillis);
            keepBounds(guest.from(), nowMillis);
        }
        return nowMillis < dueMillis;
    }

    private void keepBounds(PeerId from, long nowMillis) {
        if (drop(from, isTrusted(from) ? LISTED_WAITING_BYTES : UNLISTED_WAITING_BYTES) > 0) {
            listener.overflowed(from, nowMillis);
        }
    }

    private int drop(PeerId from, int bytesMax) {
        int dropped = room.trim(from, bytesMax);
        if (dropped > 0) {
            refusals.merge(Refusal.INCOMPLETE, (long) dropped, Long::sum);
        }
        return dropped;
    }

    private boolean isTrusted(PeerId from) {
        return from.equals(self) || isListed.test(from);
    }

    /** What this node has signed and forgotten, and the closings of its sessions. Nobody else can make many of these. */
    private boolean isOwn(Statement statement, Fact fact) {
        return statement.signer(fact).equals(self)
                || (fact instanceof Outcome outcome && outcome.lock().account().equals(self));
    }

    /** Whether a statement counts and displaces nothing. Such statements cost fees or come from an office, so they make no flood. */
    private boolean isHarmless(Fact fact) {
        if (fact instanceof Entry entry) {
            return history.ledger().wouldCount(entry);
        }
        if (fact instanceof Outcome outcome) {
            return history.slots().candidates(outcome.slot()).isEmpty()
                    && history.ledger().counts(outcome.lock().id());
        }
        Terms terms = history.roll().terms();
        if (fact instanceof Testimony testimony) {
            return terms.present().witnesses().contains(testimony.witness())
                    || history.members().witnesses().contains(testimony.witness());
        }
        if (fact instanceof StewardAct act) {
            return act.steward().equals(history.members().steward())
                    || act.steward().equals(terms.members().steward());
        }
        return terms.matters((OfOffice) fact);
    }

    private int dailyMax(Fact fact) {
        boolean mayLeadToTerm = switch (fact) {
            case Roster list -> list.origin().equals(history.follows().origin());
            case StewardAct act -> act.isWitnessed();
            default -> fact instanceof OfOffice && !(fact instanceof Follow);
        };
        if (mayLeadToTerm && lacksChosenTerm()) {
            return NEWCOMER_DAILY_MAX;
        }
        // A member list can be two thousand times as long as a payment.
        return fact instanceof Roster ? 0 : UNLISTED_DAILY_MAX;
    }

    /** A newcomer cannot tell the offices that lead to its invite's term from others until that has arrived. */
    private boolean lacksChosenTerm() {
        return history.follows().own().stream()
                .max(Comparator.comparingLong(Follow::chosenMillis))
                .filter(follow -> history.fact(follow.term()) == null
                        && !history.roll().terms().hasBegun(follow.term()))
                .isPresent();
    }
}
