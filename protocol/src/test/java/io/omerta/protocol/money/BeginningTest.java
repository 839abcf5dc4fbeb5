package io.omerta.protocol.money;

import static io.omerta.protocol.money.BooksFixture.CREDIT;
import static io.omerta.protocol.money.BooksFixture.HOUR;
import static io.omerta.protocol.money.BooksFixture.OWNER;
import static io.omerta.protocol.money.BooksFixture.PROVIDER;
import static io.omerta.protocol.money.BooksFixture.id;
import static io.omerta.protocol.money.BooksFixture.lock;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What a provider says of a lock that it is asked to offer for. */
class BeginningTest {
    private final BooksFixture fixture = new BooksFixture();
    private final Belief belief = new Belief(fixture.terms, 0);

    private Beginning offered(long micros) {
        fixture.books.advance(0);
        MoneyLock next = new MoneyLock(id(9), OWNER, null, PROVIDER, micros, CREDIT, 0, HOUR, List.of(), 0, List.of());
        return Beginning.ofNew(next, fixture.books, fixture.books.own(), belief);
    }

    @Test
    void allThatIsCoveredIsServedTheSoonerTheMoreMayBeRisked() {
        long all = 100 * CREDIT - fixture.terms.stampMicros();
        assertEquals(Beginning.LATER, offered(all));
        belief.allow(CREDIT);
        assertEquals(Beginning.SOON, offered(all));
        belief.deal(OWNER, CREDIT, 0);
        assertEquals(Beginning.AT_ONCE, offered(all));
        assertEquals(Beginning.NEVER, offered(all + 1));
    }

    @Test
    void aLiarIsNotServed() {
        belief.exclude(OWNER);
        assertEquals(Beginning.NEVER, offered(CREDIT));
    }

    @Test
    void whatWouldBeARivalIsNotServed() {
        fixture.hear(lock(1, OWNER, null, 0));
        assertEquals(Beginning.NEVER, offered(CREDIT));
    }
}
