package io.omerta.protocol.money.books;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.books.MoneyAccount.Balance;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What counts when others are heard about what a peer has missed. Whoever they are, they can only add to what it has heard
 * itself, and only as far as it believes them; so it is enough to go on from there.
 */
final class Vouched extends Settling {
    private record Said(PeerId by, Word word) {}

    private record Amounts(boolean stands, long paidMicros, long capMicros) {}

    private final Layer own;
    private final Hearsay hearsay;
    private final long nowSeconds;
    private final Map<HeardLock, List<Said>> said = new LinkedHashMap<>();
    private final Map<HeardLock, Amounts> amounts = new LinkedHashMap<>();
    private final Map<MoneyAccount, Balance> balances = new LinkedHashMap<>();
    private final Set<HeardLock> more = new LinkedHashSet<>();

    Vouched(Records records, Layer own, Hearsay hearsay, long nowSeconds) {
        super(records);
        this.own = own;
        this.hearsay = hearsay;
        this.nowSeconds = nowSeconds;
        hearsay.words()
                .forEach((peer, words) -> words.forEach((id, word) -> {
                    HeardLock lock = records.known(id);
                    if (lock != null) {
                        said.computeIfAbsent(lock, unknown -> new ArrayList<>()).add(new Said(peer, word));
                    }
                }));
        said.keySet().forEach(lock -> amounts.put(lock, amounts(lock)));
        amounts.forEach((lock, amount) -> {
            MoneyAccount account = records.account(lock.known().account());
            if (own.counts(lock)) {
                earn(lock.known().provider(), amount.paidMicros() - own.paid(lock));
                balance(account).add(own.cap(lock) - amount.capMicros());
            }
            changed(account);
        });
        settle();
    }

    /** The best amounts that voices believed for the sum at stake support. */
    private Amounts amounts(HeardLock lock) {
        if (!stoodFor(lock)) {
            return new Amounts(false, own.paid(lock), own.cap(lock));
        }
        long paid = own.paid(lock);
        long cap = own.cap(lock);
        for (Said one : said.getOrDefault(lock, List.of())) {
            long onePaid = Math.min(one.word().paidMicros(), lock.known().amountMicros());
            long oneCap = Math.max(one.word().capMicros(), 0);
            if (onePaid > paid && isEnough(lock, word -> word.paidMicros() >= onePaid)) {
                paid = onePaid;
            }
            if (oneCap < cap && isEnough(lock, word -> word.capMicros() <= oneCap)) {
                cap = oneCap;
            }
        }
        return new Amounts(true, paid, cap);
    }

    /** Quiet here; or missed, nothing heard here speaks against it, and those who are believed vouch for it. */
    private boolean stoodFor(HeardLock lock) {
        if (own.stands(lock)) {
            return true;
        }
        if (lock.sinceSeconds > nowSeconds || !isEnough(lock, word -> true)) {
            return false;
        }
        MoneyAccount account = records.account(lock.known().account());
        long against = 0;
        for (HeardLock rival = account.after(lock.before); rival != null; rival = rival.rival) {
            if (own.stands(rival)) {
                return false;
            }
            against = rival == lock ? against : Math.max(against, weight(rival, word -> true));
        }
        return weight(lock, word -> true) > against || !records.terms.has(MoneyRule.WEIGHT);
    }

    private boolean isEnough(HeardLock lock, Predicate<Word> supports) {
        return records.terms.has(MoneyRule.WEIGHT)
                ? weight(lock, supports) >= Math.max(1, hearsay.stakeMicros())
                : said.getOrDefault(lock, List.of()).stream().anyMatch(one -> supports.test(one.word()));
    }

    private long weight(HeardLock lock, Predicate<Word> supports) {
        long weight = 0;
        for (Said one : said.getOrDefault(lock, List.of())) {
            weight = supports.test(one.word()) ? hearsay.withMicros(weight, one.by()) : weight;
        }
        return weight;
    }

    @Override
    Balance balance(MoneyAccount account) {
        return balances.computeIfAbsent(account, touched -> own.balance(touched).copy());
    }

    @Override
    boolean stands(HeardLock lock) {
        Amounts amount = amounts.get(lock);
        return amount == null ? own.stands(lock) : amount.stands();
    }

    @Override
    long paid(HeardLock lock) {
        Amounts amount = amounts.get(lock);
        return amount == null ? own.paid(lock) : amount.paidMicros();
    }

    @Override
    long cap(HeardLock lock) {
        Amounts amount = amounts.get(lock);
        return amount == null ? own.cap(lock) : amount.capMicros();
    }

    @Override
    boolean counts(HeardLock lock) {
        return own.counts(lock) || more.contains(lock);
    }

    @Override
    void add(HeardLock lock) {
        more.add(lock);
    }
}
