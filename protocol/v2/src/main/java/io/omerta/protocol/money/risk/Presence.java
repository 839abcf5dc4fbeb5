package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * When each neighbour was last heard, and how reliably. Neighbours send a greeting every minute. Time in which nobody at all
 * was heard is this node's own absence, and counts neither for nor against anybody.
 */
public final class Presence {
    /** Whoever was silent for so long is not there. */
    public static final long SILENCE_SECONDS = 300;

    /** How far the clock may differ from the median of the known neighbours. */
    public static final long CLOCK_SECONDS = 60;

    /** With five witnesses that are away for one part of so many, nine of ten locks are signed at once. */
    private static final int MOSTLY = 10;

    /**
     * A peer with this much trust is a witness before any stranger, or two Sybil identities that are always there could block an
     * account again and again. It is one threshold, since witnesses vouch only while they stay the same.
     */
    private static final long ACQUAINTED_MICROS = Anchors.INTRODUCED_MICROS / 4;

    /** Only witnesses are checked, so who has missed a check and was replaced cannot make up for it: it is forgiven after so long. */
    private static final long GRUDGE_SECONDS = 86_400;

    private static final int PEERS_MAX = 4_096;

    /**
     * Health checks that a witness has missed in a row.
     *
     * @param lastSeconds when the last one was
     * @param wasAway whether it said nothing else either then; that counts as its silence, and is over when it is heard
     */
    private record Misses(long count, long lastSeconds, boolean wasAway) {}

    /** A neighbour's place in this table, which saves a look-up for each of its messages. */
    public static final class Link {
        private final PeerId peer;
        private @Nullable Contact contact;

        private Link(PeerId peer) {
            this.peer = peer;
        }

        public PeerId peer() {
            return peer;
        }
    }

    /** When one peer was heard. */
    private static final class Contact {
        boolean isForgotten;
        long lastSeconds;
        long aheadSeconds;

        // Its last silence of over a day, and when that ended.
        long awaySeconds;
        long backSeconds;

        // These go by listenedSeconds.
        long firstListenedSeconds;
        long lastListenedSeconds;
        long silentSeconds;

        /** With the silence that goes on. */
        long silentSeconds(long listenedSeconds) {
            long silence = listenedSeconds - lastListenedSeconds;
            return silentSeconds + (silence > SILENCE_SECONDS ? silence : 0);
        }
    }

    private final Map<PeerId, Contact> contacts = new LinkedHashMap<>();

    /** Bounded by the checks that this peer makes in a day. */
    private final Map<PeerId, Misses> misses = new LinkedHashMap<>();

    /** The current neighbours, and since when they are. */
    private final Map<PeerId, Long> joinedSeconds = new LinkedHashMap<>();

    /** Witnesses that answered the last health check without being neighbours. */
    private List<PeerId> answeredFromAfar = List.of();

    /** When anybody was last heard. */
    private long heardSeconds;

    /** For how long this peer has heard anybody: a clock that stands still while it is suspended or is cut off. */
    private long listenedSeconds;

    private final long provenSeconds;

    /** @param provenSeconds for how long a witness must be known: over a morning, every laptop is always there */
    Presence(long provenSeconds) {
        this.provenSeconds = provenSeconds;
    }

    public Link joined(PeerId neighbour, long nowSeconds) {
        joinedSeconds.putIfAbsent(neighbour, nowSeconds);
        return new Link(neighbour);
    }

    public Set<PeerId> neighbours() {
        return joinedSeconds.keySet();
    }

    public void left(PeerId neighbour) {
        joinedSeconds.remove(neighbour);
    }

    /** False for a silent neighbour. Any other peer may be reached through the mesh. */
    public boolean mayAnswer(PeerId peer, long nowSeconds) {
        return !joinedSeconds.containsKey(peer) || isThere(peer, nowSeconds);
    }

    /** Whether a witness is connected, as far as this node can tell. */
    public boolean maySign(PeerId witness, long nowSeconds) {
        Long joined = joinedSeconds.get(witness);
        if (joined != null) {
            return isThere(witness, nowSeconds) || nowSeconds - joined <= MoneyClock.TICK_MILLIS / 1000;
        }
        // Without a proving time, a peer that never was a neighbour can be appointed.
        return answeredFromAfar.contains(witness)
                || provenSeconds == 0 && !contacts.containsKey(witness) && answers(witness, nowSeconds);
    }

    /** A neighbour has said something. */
    public void heard(Link from, long itsSeconds, long nowSeconds) {
        Contact known = from.contact;
        if (known == null || known.isForgotten) {
            heard(from.peer, itsSeconds, nowSeconds);
            from.contact = contacts.get(from.peer);
        } else {
            heard(known, itsSeconds, nowSeconds);
        }
    }

    public void heard(PeerId from, long itsSeconds, long nowSeconds) {
        Contact contact = contacts.get(from);
        if (contact == null) {
            if (contacts.size() == PEERS_MAX) {
                forgetLongestSilent();
            }
            contact = new Contact();
            contact.firstListenedSeconds = listenedSeconds(nowSeconds);
            contact.lastListenedSeconds = contact.firstListenedSeconds;
            contacts.put(from, contact);
        }
        heard(contact, itsSeconds, nowSeconds);
    }

    private void heard(Contact contact, long itsSeconds, long nowSeconds) {
        listenedSeconds = listenedSeconds(nowSeconds);
        heardSeconds = nowSeconds;
        contact.silentSeconds = contact.silentSeconds(listenedSeconds);
        contact.lastListenedSeconds = listenedSeconds;
        if (nowSeconds - contact.lastSeconds > MoneyTerms.DAY && contact.lastSeconds > 0) {
            contact.awaySeconds = nowSeconds - contact.lastSeconds;
            contact.backSeconds = nowSeconds;
        }
        contact.lastSeconds = nowSeconds;
        contact.aheadSeconds = itsSeconds - nowSeconds;
    }

    private void forgetLongestSilent() {
        contacts.entrySet().stream()
                .min(Comparator.comparingLong(contact -> contact.getValue().lastSeconds))
                .map(Map.Entry::getKey)
                .map(contacts::remove)
                .ifPresent(contact -> contact.isForgotten = true);
    }

    private long listenedSeconds(long nowSeconds) {
        long gap = nowSeconds - heardSeconds;
        return listenedSeconds + (gap > SILENCE_SECONDS ? 0 : gap);
    }

    /**
     * Whether enough of those that are trusted are there, and agree about the time.
     *
     * @param weightMicros of a neighbour's clock in the median; 0 if it is not trusted
     */
    boolean hasAgreeingClocks(long nowSeconds, int needed, ToLongFunction<PeerId> weightMicros) {
        if (areAllClocksClose()) {
            return areEnoughThere(nowSeconds, needed, weightMicros);
        }
        int there = 0;
        long all = 0;
        long behind = 0;
        long ahead = 0;
        for (Map.Entry<PeerId, Contact> entry : contacts.entrySet()) {
            Contact contact = entry.getValue();
            long weight =
                    nowSeconds - contact.lastSeconds > SILENCE_SECONDS ? 0 : weightMicros.applyAsLong(entry.getKey());
            there += weight > 0 ? 1 : 0;
            all += weight;
            behind += contact.aheadSeconds < -CLOCK_SECONDS ? weight : 0;
            ahead += contact.aheadSeconds > CLOCK_SECONDS ? weight : 0;
        }
        // Of two in the middle, the later clock is the median.
        return there >= needed && (there == 0 || 2 * behind <= all && 2 * ahead < all);
    }

    /** The usual case, in which no weight can change the median. */
    private boolean areAllClocksClose() {
        for (Contact contact : contacts.values()) {
            if (contact.aheadSeconds < -CLOCK_SECONDS || contact.aheadSeconds > CLOCK_SECONDS) {
                return false;
            }
        }
        return true;
    }

    private boolean areEnoughThere(long nowSeconds, int needed, ToLongFunction<PeerId> weightMicros) {
        int missing = needed;
        for (Map.Entry<PeerId, Contact> entry : contacts.entrySet()) {
            if (missing > 0
                    && nowSeconds - entry.getValue().lastSeconds <= SILENCE_SECONDS
                    && weightMicros.applyAsLong(entry.getKey()) > 0) {
                missing--;
            }
        }
        return missing <= 0;
    }

    /** Takes note of a health check; those who have now missed so many in a row. */
    public List<PeerId> checked(List<PeerId> answered, List<PeerId> silent, long missesMax, long nowSeconds) {
        answered.forEach(misses::remove);
        answeredFromAfar = answered.stream()
                .filter(witness -> !joinedSeconds.containsKey(witness))
                .toList();
        misses.values().removeIf(missed -> nowSeconds - missed.lastSeconds > GRUDGE_SECONDS);
        List<PeerId> gone = new ArrayList<>();
        for (PeerId witness : silent) {
            Misses before = misses.get(witness);
            long count = before == null ? 1 : before.count + 1;
            misses.put(witness, new Misses(count, nowSeconds, !isThere(witness, nowSeconds)));
            if (count >= missesMax) {
                gone.add(witness);
            }
        }
        return gone;
    }

    /** Whether a peer has said something of late. */
    public boolean isThere(PeerId peer, long nowSeconds) {
        Contact contact = contacts.get(peer);
        return contact != null && nowSeconds - contact.lastSeconds <= SILENCE_SECONDS;
    }

    /** Whether a peer has ended a silence of over a day, and of over so many seconds, after a time. */
    public boolean hasReturned(PeerId peer, long awaySeconds, long afterSeconds) {
        Contact contact = contacts.get(peer);
        return contact != null && contact.awaySeconds > awaySeconds && contact.backSeconds > afterSeconds;
    }

    /** The peers that {@link #isThere are there}. */
    public List<PeerId> present(long nowSeconds) {
        return contacts.keySet().stream()
                .filter(peer -> isThere(peer, nowSeconds))
                .toList();
    }

    /**
     * Whether anybody has said something of late, or the last one to go was alone by then. When this peer's own line fails, all fall
     * silent at once.
     */
    boolean hearsWhoeverThereIs(long nowSeconds) {
        long withTheLast = contacts.values().stream()
                .filter(contact -> heardSeconds - contact.lastSeconds <= SILENCE_SECONDS)
                .count();
        return withTheLast == 1 || (withTheLast > 1 && nowSeconds - heardSeconds <= SILENCE_SECONDS);
    }

    /** Whether a peer has not missed its last health check, or that is over. */
    private boolean answers(PeerId peer, long nowSeconds) {
        Misses missed = misses.get(peer);
        Contact contact = contacts.get(peer);
        return missed == null
                || nowSeconds - missed.lastSeconds > GRUDGE_SECONDS
                || (missed.wasAway && contact != null && contact.lastSeconds > missed.lastSeconds);
    }

    /** Whether a peer was there for most of the time since it is known; true of one that was never a neighbour. */
    boolean isMostlyThere(PeerId peer, long nowSeconds) {
        Contact contact = contacts.get(peer);
        if (contact == null) {
            return true;
        }
        long listened = listenedSeconds(nowSeconds);
        return contact.silentSeconds(listened) * MOSTLY <= listened - contact.firstListenedSeconds;
    }

    /** The same peers, those first that are trusted and mostly there. Presence alone costs a Sybil identity nothing. */
    public List<PeerId> steadyFirst(List<PeerId> peers, ToLongFunction<PeerId> weightMicros, long nowSeconds) {
        return peers.stream()
                .sorted(Comparator.comparing(
                        peer -> weightMicros.applyAsLong(peer) < ACQUAINTED_MICROS || !isMostlyThere(peer, nowSeconds)))
                .toList();
    }

    private long knownSeconds(PeerId peer, long nowSeconds) {
        Contact contact = contacts.get(peer);
        return contact == null ? 0 : Math.max(0, listenedSeconds(nowSeconds) - contact.firstListenedSeconds);
    }

    /** Those who were there for at least 99 % of the time since this peer knows them, and are now; the longest known first. */
    List<PeerId> reliable(long nowSeconds) {
        record Known(PeerId peer, long firstSeconds) {}
        List<Known> reliable = new ArrayList<>();
        long listened = listenedSeconds(nowSeconds);
        contacts.forEach((peer, contact) -> {
            if (answers(peer, nowSeconds)
                    && nowSeconds - contact.lastSeconds <= SILENCE_SECONDS
                    && contact.silentSeconds * 100 <= listened - contact.firstListenedSeconds) {
                reliable.add(new Known(peer, contact.firstListenedSeconds));
            }
        });
        reliable.sort(Comparator.comparingLong(Known::firstSeconds).thenComparing(Known::peer));
        return reliable.stream().map(Known::peer).toList();
    }

    /**
     * Five who answer: neighbours that were always there, the acquaintances among them first, then others that are trusted, have missed
     * no check and are mostly there. None if there are not so many: then the next lock needs nobody's signature, and is trusted for its
     * owner's sake alone.
     */
    List<PeerId> candidates(PeerId self, List<PeerId> trusted, ToLongFunction<PeerId> weightMicros, long nowSeconds) {
        LinkedHashSet<PeerId> candidates = new LinkedHashSet<>();
        reliable(nowSeconds).stream()
                .sorted(Comparator.comparing(peer -> weightMicros.applyAsLong(peer) < ACQUAINTED_MICROS))
                .forEach(candidates::add);
        trusted.stream()
                .filter(peer -> answers(peer, nowSeconds) && isMostlyThere(peer, nowSeconds))
                .forEach(candidates::add);
        candidates.remove(self);
        candidates.removeIf(peer -> knownSeconds(peer, nowSeconds) < provenSeconds);
        return candidates.size() < MoneyLock.CABAL
                ? List.of()
                : candidates.stream().limit(MoneyLock.CABAL).toList();
    }
}
