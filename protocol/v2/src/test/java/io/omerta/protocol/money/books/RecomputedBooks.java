package io.omerta.protocol.money.books;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The same rules without any memory but what was heard and when: all is recomputed for each question, as it is written in {@code
 * docs/money-v2.md}. Slow, and short enough to be read beside that page.
 */
final class RecomputedBooks {
    private static final long NEVER = Long.MAX_VALUE / 4;

    private record Heard(MoneyLock lock, long at, Map<PeerId, Long> signed) {}

    private record Claimed(long worth, boolean isLast, long at) {}

    private final MoneyTerms terms;
    private final List<long[]> awake;
    private final Map<Hash, Heard> locks = new LinkedHashMap<>();
    private final Map<Hash, List<Claimed>> claims = new LinkedHashMap<>();

    RecomputedBooks(MoneyTerms terms, List<long[]> awake) {
        this.terms = terms;
        this.awake = awake;
    }

    void hear(MoneyLock lock, Collection<PeerId> signers, long at) {
        Heard heard = locks.computeIfAbsent(lock.id(), id -> new Heard(lock, at, new LinkedHashMap<>()));
        signers.forEach(signer -> heard.signed.putIfAbsent(signer, at));
    }

    void hear(Claim claim, MoneyLock on, long at) {
        claims.computeIfAbsent(claim.lock(), id -> new ArrayList<>())
                .add(new Claimed(claim.worthMicros(on.amountMicros()), claim.isLast(), at));
    }

    private long since(MoneyLock lock) {
        Heard heard = locks.get(lock.id());
        long at = Math.max(heard.at, lock.startSeconds());
        if (lock.before() == null) {
            return at;
        }
        Heard last = locks.get(lock.before());
        if (last == null) {
            return NEVER;
        }
        if (!last.lock.witnesses().isEmpty() && lock.startSeconds() < last.lock.aloneFromSeconds()) {
            List<Long> signed = heard.signed.entrySet().stream()
                    .filter(signing -> last.lock.witnesses().contains(signing.getKey()))
                    .map(Map.Entry::getValue)
                    .sorted()
                    .toList();
            if (signed.size() < 4) {
                return NEVER;
            }
            at = Math.max(at, signed.get(3));
        }
        return Math.max(at, since(last.lock));
    }

    private long over(long since, int hours) {
        long seconds = hours * 3600L;
        for (long[] span : awake) {
            if (span[1] - seconds >= Math.max(since, span[0])) {
                return Math.max(since, span[0]) + seconds;
            }
        }
        return NEVER;
    }

    private boolean isQuiet(MoneyLock lock, long now, int hours) {
        long end = over(since(lock), hours);
        return end <= now
                && locks.values().stream()
                        .map(Heard::lock)
                        .filter(other -> other != lock
                                && other.account().equals(lock.account())
                                && Objects.equals(other.before(), lock.before()))
                        .allMatch(rival -> since(rival) > end);
    }

    private boolean isSpoiled(List<Claimed> all, long end) {
        return all.stream()
                        .filter(claim -> claim.isLast && claim.at <= end)
                        .map(Claimed::worth)
                        .distinct()
                        .count()
                > 1;
    }

    private long paid(MoneyLock lock, long now, int hours) {
        List<Claimed> all = claims.getOrDefault(lock.id(), List.of());
        long paid = 0;
        for (Claimed claim : all) {
            long end = over(claim.at, hours);
            boolean isLower =
                    all.stream().anyMatch(other -> other.isLast && other.worth < claim.worth && other.at <= end);
            if (end <= now && end <= lock.serveUntilSeconds() + 7200 && !isLower && !isSpoiled(all, end)) {
                paid = Math.max(paid, claim.worth);
            }
        }
        return paid;
    }

    private long cap(MoneyLock lock, long now, int hours) {
        List<Claimed> all = claims.getOrDefault(lock.id(), List.of());
        long cap = lock.amountMicros();
        for (Claimed claim : all) {
            long end = over(claim.at, hours);
            boolean isHigher = all.stream().anyMatch(other -> other.worth > claim.worth && other.at <= end);
            if (claim.isLast && end <= now && !isHigher && !isSpoiled(all, end)) {
                cap = Math.min(cap, claim.worth);
            }
        }
        long end = over(lock.serveUntilSeconds() + 7200, hours);
        if (end <= now) {
            cap = Math.min(
                    cap,
                    all.stream()
                            .filter(claim -> claim.at <= end)
                            .mapToLong(Claimed::worth)
                            .max()
                            .orElse(0));
        }
        return cap;
    }

    /** What counts at a time, after one hour or after two. */
    final class Counted {
        private final long now;
        private final int hours;
        private final Set<Hash> counted = new LinkedHashSet<>();

        Counted(long now, int hours) {
            this.now = now;
            this.hours = hours;
            List<MoneyLock> quiet = locks.values().stream()
                    .map(Heard::lock)
                    .filter(lock -> isQuiet(lock, now, hours))
                    .toList();
            boolean grows = true;
            while (grows) {
                grows = false;
                for (MoneyLock lock : quiet) {
                    if (!counted.contains(lock.id())
                            && (lock.before() == null || counted.contains(lock.before()))
                            && free(lock.account(), lock) >= 0) {
                        grows = counted.add(lock.id());
                    }
                }
            }
        }

        TreeSet<Hash> locks() {
            return new TreeSet<>(counted);
        }

        long free(PeerId account) {
            MoneyLock last = null;
            for (Hash id : counted) {
                MoneyLock lock = locks.get(id).lock;
                if (lock.account().equals(account)
                        && counted.stream()
                                .noneMatch(
                                        next -> id.equals(locks.get(next).lock.before()))) {
                    last = lock;
                }
            }
            return free(account, last);
        }

        private long free(PeerId account, @Nullable MoneyLock upTo) {
            long free = terms.grantsMicros().getOrDefault(account, 0L);
            for (Hash id : counted) {
                MoneyLock lock = locks.get(id).lock;
                free += lock.provider().equals(account) ? paid(lock, now, hours) : 0;
                free += lock.witnesses().contains(account) ? terms.feeMicros() : 0;
                free += lock.meters().contains(account) ? terms.feeMicros() * begunHours(lock) : 0;
            }
            for (MoneyLock lock = upTo; lock != null; lock = before(lock)) {
                free -= cap(lock, now, hours);
                free -= terms.feeMicros()
                        * (lock.witnesses().size()
                                + begunHours(lock) * lock.meters().size());
                free -= now / 86_400 < lock.startSeconds() / 86_400 + 30 ? terms.stampMicros() : 0;
            }
            return free;
        }

        private @Nullable MoneyLock before(MoneyLock lock) {
            return lock.before() == null ? null : locks.get(lock.before()).lock;
        }
    }

    private static long begunHours(MoneyLock lock) {
        return (lock.serveUntilSeconds() - lock.startSeconds() + 3599) / 3600;
    }
}
