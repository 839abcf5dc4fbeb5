package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.books.BooksFixture.CREDIT;
import static io.omerta.protocol.money.books.BooksFixture.HOUR;
import static io.omerta.protocol.money.books.BooksFixture.OWNER;
import static io.omerta.protocol.money.books.BooksFixture.id;
import static io.omerta.protocol.money.books.BooksFixture.lock;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyRule;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Claims that contradict each other, with the rule about closings and without it. */
class BooksClaimsTest {
    private final Set<MoneyRule> lax = MoneyRule.without(MoneyRule.CLOSINGS);

    private static Claim closing(long credits) {
        return new Claim(id(1), credits * CREDIT, true);
    }

    private static Claim receipt(long credits) {
        return new Claim(id(1), credits * CREDIT, false);
    }

    /** Of a lock of ten credits with a closing for five, and another claim some seconds later. */
    private static Word word(Set<MoneyRule> rules, Claim other, long later) {
        Books books = new Books(new BooksFixture().terms.with(rules));
        books.awakeFrom(0);
        books.hear(lock(1, OWNER, null, 0), List.of(), 0);
        books.hear(closing(5), 10);
        books.hear(other, 10 + later);
        books.advance(3 * HOUR);
        return books.word(id(1)).orElseThrow();
    }

    @Test
    void aHigherReceiptHoldsUpTheRestUntilTheLastSecondOfAClosingsHour() {
        assertEquals(new Word(5 * CREDIT, 10 * CREDIT), word(MoneyRule.ALL, receipt(10), HOUR));
        assertEquals(new Word(5 * CREDIT, 5 * CREDIT), word(MoneyRule.ALL, receipt(10), HOUR + 1));
    }

    @Test
    void twoClosingsPayNothingAndWithoutTheRuleMakeMoney() {
        assertEquals(new Word(0, 10 * CREDIT), word(MoneyRule.ALL, closing(10), 1));
        assertEquals(new Word(10 * CREDIT, 5 * CREDIT), word(lax, closing(10), 1));
    }

    @Test
    void toTakeThatRuleOutLeavesReceiptsAndTheHourAsTheyAre() {
        assertEquals(new Word(5 * CREDIT, 10 * CREDIT), word(lax, receipt(10), HOUR));
        assertEquals(MoneyRule.ALL.size() - 1, lax.size());
    }
}
