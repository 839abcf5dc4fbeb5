package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Jury;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What others say that accounts have, for a peer that missed locks which nobody passes on any more: a newcomer, or one that slept for
 * days. It asks about an account when it meets it. If its jury names a last lock that it does not know, the account begins anew with
 * that one; if the same lock and another balance, the balance is corrected.
 */
final class ToldBalances {

    private static final int ACCOUNTS_MAX = 4_096;
    private static final int COMPARED_MAX = 131_072;

    /** Questions without a finding after which an account is left as it is. */
    private static final int TRIES = 12;

    /** Nothing that is signed bounds a balance: those who tell it must be believed for so much, however few a peer knows. */
    private static final long BELIEVED_MICROS = MoneySetup.INTRODUCED_MICROS / 4;

    /** Locks that were open when a balance was corrected may be in it, and count here again: it is compared until they have ended. */
    private static final long WATCHED_SECONDS = MoneyTerms.DAY + 4L * MoneyTerms.HOUR;

    /** @param last the account's last lock that counts, or what its first one names as the one before it */
    record Balance(Hash last, long freeMicros) {}

    private static final class Doubt {
        final Map<PeerId, Balance> answers = new LinkedHashMap<>();
        int tries;
        long differenceMicros;
        long watchedUntilSeconds;

        @Nullable
        Hash lacked;
    }

    private final MoneyNode node;

    /** Those first that were not asked about for longest. */
    private final Map<PeerId, Doubt> doubts = new LinkedHashMap<>();

    /** Accounts that were asked about since the last long nap. */
    private final Set<PeerId> compared = new LinkedHashSet<>();

    ToldBalances(MoneyNode node) {
        this.node = node;
    }

    /** Notes an account to ask about; false if it is noted already, or has no place. */
    boolean doubt(PeerId account) {
        if (doubts.containsKey(account)) {
            return false;
        }
        if (doubts.size() == ACCOUNTS_MAX) {
            Optional<PeerId> free =
                    doubts.keySet().stream().filter(this::isFreeName).findFirst();
            if (free.isEmpty() && isFreeName(account)) {
                return false;
            }
            doubts.remove(free.orElseGet(() -> doubts.keySet().iterator().next()));
        }
        doubts.put(account, new Doubt());
        return true;
    }

    /** Anybody can make up such accounts, so they must not keep this peer from asking about those with money. */
    private boolean isFreeName(PeerId account) {
        return !node.books().isKnown(account) && !account.equals(node.identity().peerId());
    }

    boolean isCompared(PeerId account) {
        return compared.contains(account);
    }

    /** Whether the jury has found something else than these books say. */
    boolean differs(PeerId account) {
        Doubt doubt = doubts.get(account);
        return doubt != null && (doubt.differenceMicros != 0 || doubt.lacked != null);
    }

    void slept() {
        compared.clear();
    }

    /** The accounts whose turn it is. */
    List<PeerId> next(int most) {
        List<PeerId> free = doubts.keySet().stream()
                .filter(this::isFreeName)
                .limit(most / 2)
                .toList();
        List<PeerId> next = Stream.concat(
                        free.stream(), doubts.keySet().stream().filter(account -> !isFreeName(account)))
                .limit(most)
                .toList();
        for (PeerId account : next) {
            Doubt doubt = Objects.requireNonNull(doubts.remove(account));
            doubt.answers.clear();
            doubts.put(account, doubt);
        }
        return next;
    }

    void hear(PeerId witness, PeerId account, Balance balance) {
        Doubt doubt = doubts.get(account);
        if (doubt != null) {
            doubt.answers.put(witness, balance);
        }
    }

    /** Once all have had time to answer; whether it is worth while to ask again at once. */
    boolean decide(List<PeerId> accounts, Jury jury) {
        boolean goesOn = false;
        List<Hash> lacked = new ArrayList<>();
        for (PeerId account : accounts) {
            Doubt doubt = doubts.get(account);
            if (doubt == null) {
                continue;
            }
            if (compared.add(account) && compared.size() > COMPARED_MAX) {
                compared.remove(compared.iterator().next());
            }
            Balance found = found(doubt.answers, jury).orElse(null);
            doubt.tries++;
            doubt.lacked = null;
            boolean isSame = false;
            if (found != null && found.last().equals(node.lastCounted(account))) {
                isSame = compare(account, doubt, found.freeMicros());
            } else if (found != null && isLacked(account, found.last())) {
                doubt.lacked = found.last();
                lacked.add(found.last());
            }
            // Those who are asked may have to ask first themselves.
            goesOn |= !isSame && doubt.tries < (differs(account) ? TRIES : 3);
            if ((isSame || doubt.tries >= TRIES) && node.nowSeconds() >= doubt.watchedUntilSeconds) {
                doubts.remove(account);
            }
        }
        if (!lacked.isEmpty()) {
            node.want(lacked);
        }
        return goesOn;
    }

    /** The most that the jury finds an account to have, after one and the same lock. */
    private Optional<Balance> found(Map<PeerId, Balance> answers, Jury jury) {
        return answers.values().stream()
                .distinct()
                .filter(told -> isFound(told, answers, jury))
                .max(Comparator.comparingLong(Balance::freeMicros));
    }

    private boolean isFound(Balance told, Map<PeerId, Balance> answers, Jury jury) {
        Predicate<Balance> supports = one -> one.last().equals(told.last()) && one.freeMicros() >= told.freeMicros();
        LongSummaryStatistics voices = answers.entrySet().stream()
                .filter(answer -> supports.test(answer.getValue()))
                .mapToLong(answer -> jury.beliefMicros().getOrDefault(answer.getKey(), 0L))
                .summaryStatistics();
        return voices.getSum() >= BELIEVED_MICROS
                && (voices.getCount() > 1 || isOneEnough(answers, supports, jury))
                && jury.finds(answers, supports, one -> true);
    }

    /**
     * A newcomer may have nobody but its inviter. A founder's own books are as good as those of one other, unless it has been away
     * for days and that one is its anchor.
     */
    private boolean isOneEnough(Map<PeerId, Balance> answers, Predicate<Balance> supports, Jury jury) {
        boolean isFounder =
                node.terms().grantsMicros().containsKey(node.identity().peerId());
        boolean isAnchor = jury.anchors().stream()
                .map(answers::get)
                .filter(Objects::nonNull)
                .anyMatch(supports);
        return !isFounder || (isAnchor && node.catchingUp().hasGap());
    }

    /** Nobody makes a peer forget locks of its own: it would sign their rivals. */
    private boolean isLacked(PeerId account, Hash last) {
        return !node.books().isKnown(last)
                && !last.equals(node.reader().beginning(account))
                && !account.equals(node.identity().peerId());
    }

    /** Hours end a little sooner with some than with others, so only a difference that is found twice is one. */
    private boolean compare(PeerId account, Doubt doubt, long foundMicros) {
        long difference = foundMicros - Math.max(0, node.books().own().freeMicros(account));
        // Who has heard all that an account has spent can only have missed income; what others have added they may take
        // back.
        boolean knowsSpending =
                !node.catchingUp().hasGap() || account.equals(node.identity().peerId());
        if (difference < 0 && knowsSpending && doubt.watchedUntilSeconds == 0) {
            difference = 0;
        }
        if (difference != 0 && difference == doubt.differenceMicros) {
            MoneyEntry entry = new MoneyEntry(
                    MoneyEntry.Kind.CORRECTED, node.nowSeconds(), MoneyEntry.NOTHING, difference, List.of(account));
            node.write(entry);
            correct(entry);
            difference = 0;
        }
        doubt.differenceMicros = difference;
        return difference == 0;
    }

    void correct(MoneyEntry entry) {
        for (PeerId account : entry.names()) {
            node.corrections().make(account, entry);
            watch(account, entry.seconds());
        }
    }

    /** Keeps asking about an account that others have changed. */
    void watch(PeerId account, long sinceSeconds) {
        doubt(account);
        Doubt doubt = Objects.requireNonNull(doubts.get(account));
        doubt.watchedUntilSeconds = sinceSeconds + WATCHED_SECONDS;
        doubt.tries = 0;
    }

    /** Entries from which it is restored which accounts are watched. */
    List<MoneyEntry> checkpoint() {
        List<MoneyEntry> entries = new ArrayList<>();
        doubts.forEach((account, doubt) -> {
            if (doubt.watchedUntilSeconds > 0) {
                entries.add(new MoneyEntry(
                        MoneyEntry.Kind.CORRECTED,
                        doubt.watchedUntilSeconds - WATCHED_SECONDS,
                        MoneyEntry.NOTHING,
                        0,
                        List.of(account)));
            }
        });
        return entries;
    }

    /** Whether the jury has named this lock as the last of its account, and the books lack it. */
    boolean lacks(Struct lock) {
        Doubt doubt = doubts.get((PeerId) lock.get(0));
        return doubt != null
                && doubt.lacked != null
                && doubt.lacked.equals(node.reader().id(lock))
                && !node.books().isKnown(doubt.lacked);
    }
}
