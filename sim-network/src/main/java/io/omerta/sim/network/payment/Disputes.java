package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.node.MoneySetup;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Puts into words what honest peers disagree about, and what happened there that the guarantees of money do not cover. */
final class Disputes {
    /** For how long the guarantees let news be kept from peers that are awake. */
    private static final long NEWS_SECONDS = AwakeTimes.HOUR / 2;

    /** What a peer vouches for of a lock. */
    record Voice(PaymentPeer peer, MoneyLock lock, long micros) {}

    private final PaymentsSpec.News news;
    private final Society society;
    private final Names names;

    Disputes(PaymentsSpec.News news, Society society, Names names) {
        this.news = news;
        this.society = society;
        this.names = names;
    }

    /** Two locks that follow the same one both stand. */
    String rivals(Voice one, Voice other) {
        return name(one.peer()) + " vouches for " + describe(one.lock()) + ", " + name(other.peer())
                + " for a conflicting lock, " + describe(other.lock()) + limits(List.of(one, other), false);
    }

    /** One has given the provider what the other has given back to the owner. */
    String amounts(Voice paid, Voice cap) {
        return name(paid.peer()) + " confirms " + credits(paid.micros()) + " as paid by " + describe(paid.lock()) + ", "
                + name(cap.peer()) + " at most " + credits(cap.micros()) + limits(List.of(paid, cap), false);
    }

    /** A provider has relied on more than another peer counts. */
    String unpaid(Sale sale, Voice counted, long seconds) {
        Books books = society.ledgers().ofLock(counted.peer(), sale.lock(), seconds);
        String why = books.own().counts(sale.lock().id())
                ? "confirms " + credits(counted.micros())
                : books.isQuiet(sale.lock().id())
                        ? "does not confirm the money behind it"
                        : books.hasRival(sale.lock().id())
                                ? "refuses it because of a conflicting lock"
                                : "does not confirm it";
        return name(sale.seller()) + " served " + credits(sale.servedMicros()) + " on " + describe(sale.lock())
                + ", and " + name(counted.peer()) + " " + why
                + limits(List.of(new Voice(sale.seller(), sale.lock(), 0), counted), sale.reliedOnOthers());
    }

    private String limits(List<Voice> voices, boolean isOnWord) {
        Set<String> met = new LinkedHashSet<>();
        if (news.withinSeconds() > NEWS_SECONDS) {
            met.add("gossip takes over half an hour");
        } else if (news.splitSeconds() + news.withinSeconds() > NEWS_SECONDS
                && voices.stream().anyMatch(voice -> news.splitAtSeconds() <= over(voice.lock()))) {
            met.add("a partition delayed gossip for over half an hour");
        }
        if (isOnWord) {
            met.add("the provider relied on other nodes' confirmation");
        }
        for (Voice voice : voices) {
            sleep(voice).ifPresent(met::add);
            if (isLonely(voice.lock())) {
                met.add("fewer than four were online for the hour of a lock");
            }
        }
        return met.isEmpty() ? "" : "; limits of the guarantees that were reached: " + String.join("; ", met);
    }

    /** Who has slept before a lock was settled may have missed it, or the money behind it. */
    private Optional<String> sleep(Voice voice) {
        PaymentPeer peer = voice.peer();
        if (society.awake().wasAwake(peer.number(), 0, over(voice.lock()))) {
            return Optional.empty();
        }
        return Optional.of(name(peer) + " was offline"
                + peer.liarsPercent(voice.lock().id())
                        .map(liars -> ", and followed a jury in which Byzantine nodes had " + liars + " % of the trust")
                        .orElse(""));
    }

    private boolean isLonely(MoneyLock lock) {
        long start = Math.max(0, lock.startSeconds() - Society.EPOCH_SECONDS);
        long awake = society.peers().stream()
                .filter(peer -> society.awake().wasAwake(peer.number(), start, start + AwakeTimes.HOUR))
                .count();
        return awake < Math.min(society.peers().size(), 1 + MoneySetup.COMPANIONS);
    }

    /** When all that can come of a lock has come, in seconds of the run. */
    private static long over(MoneyLock lock) {
        return Math.max(0, lock.deadlineSeconds() + MoneyTerms.HOUR - Society.EPOCH_SECONDS);
    }

    private String describe(MoneyLock lock) {
        long minutes = (lock.startSeconds() - Society.EPOCH_SECONDS) / 60;
        return "the lock of " + credits(lock.amountMicros()) + " from " + names.name(lock.account()) + " to "
                + names.name(lock.provider()) + " that starts at " + minutes + " min";
    }

    private String name(PaymentPeer peer) {
        return names.name(peer.id());
    }

    static String credits(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + " cr";
    }
}
