package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Jury;
import io.omerta.protocol.money.catchup.IncomeDisputes;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Asks juries about what the attacker has paid honest peers, daily and before each purchase. {@link IncomeDisputes} decides. */
final class AttackIncome {
    private record Income(List<MoneyLock> locks, IncomeDisputes disputes) {}

    private final Society society;
    private final Names names;
    private final Map<PaymentPeer, Income> byPayee = new LinkedHashMap<>();

    AttackIncome(Society society, Names names) {
        this.society = society;
        this.names = names;
    }

    void add(PaymentPeer payee, MoneyLock lock) {
        byPayee.computeIfAbsent(payee, first -> new Income(new ArrayList<>(), new IncomeDisputes()))
                .locks()
                .add(lock);
    }

    /** Each payee asks the jurors that it has met in the day that now ends. */
    void endDay(long seconds) {
        byPayee.forEach((payee, income) -> ask(payee, income, seconds - AwakeTimes.DAY + 1, seconds));
    }

    /** The part of its free money that a peer does not spend. */
    long heldMicros(PaymentPeer peer, long freeMicros, long seconds) {
        Income income = byPayee.get(peer);
        if (income == null) {
            return 0;
        }
        ask(peer, income, seconds, seconds);
        return IncomeDisputes.heldMicros(
                income.disputes().current(() -> Society.jury(peer, seconds)), freeMicros, society.terms());
    }

    /** Byzantine jurors confirm every conflicting lock. */
    private void ask(PaymentPeer payee, Income income, long metSinceSeconds, long seconds) {
        Books books = payee.books(seconds);
        List<Hash> conflicting = income.disputes().watch(income.locks(), books, payee.clock(seconds));
        if (conflicting.isEmpty()) {
            return;
        }
        Jury jury = Society.jury(payee, seconds);
        for (PeerId juror : jury.beliefMicros().keySet()) {
            int number = names.peer(juror);
            if (number < 0 || society.meet(payee.number(), number, metSinceSeconds, seconds - metSinceSeconds)) {
                conflicting.stream()
                        .filter(lock ->
                                number < 0 || confirms(number, books.lock(lock).orElseThrow(), seconds))
                        .forEach(lock -> income.disputes().confirmedBy(juror, lock));
            }
        }
        income.disputes().decide(jury, books);
    }

    private boolean confirms(int juror, MoneyLock lock, long seconds) {
        return society.testimony(society.peers().get(juror), lock, seconds)
                .vote()
                .orElse(false);
    }
}
