package io.omerta.node.migration;

import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Takes the base from a steward's ledger of protocol v2. Each chain is cut after its last lock that is confirmed there, and the base has
 * exactly what those locks have moved. So the base may be taken at any moment: all that it lacks comes later in some chain.
 */
public final class V2Base {
    /** What the reserves' chains say about an account; see {@link BaseDocument.Row}. */
    public record Supply(long reserveMicros, long grantHadMicros, long grantRestMicros) {
        public static final Supply NONE = new Supply(0, 0, 0);
    }

    private V2Base() {}

    /** @param listed get a row even without money, since only the accounts of the base can bring later locks */
    public static BaseDocument take(
            MoneyNode ledger, NodeIdentity steward, Collection<PeerId> listed, Function<PeerId, Supply> supply) {
        StatementReader reader = new StatementReader(steward.hasher(), steward.verifier());
        V2Statements held = new V2Statements(ledger, reader);
        Books books = ledger.books();
        Settled confirmed = books.own();
        Map<PeerId, Long> deposits = held.depositsMicros();
        Set<PeerId> accounts = new TreeSet<>(listed);
        books.accounts().forEach(accounts::add);

        List<BaseDocument.Row> rows = new ArrayList<>();
        for (PeerId account : accounts) {
            // A jury's correction can leave an account of v2 below zero.
            long micros = Math.max(0, confirmed.freeMicros(account) + deposits.getOrDefault(account, 0L));
            Supply own = supply.apply(account);
            long reserve = Math.max(0, Math.min(micros, own.reserveMicros()));
            rows.add(new BaseDocument.Row(
                    account,
                    books.lastCounted(account).orElseGet(() -> reader.beginning(account)),
                    micros - reserve,
                    reserve,
                    own.grantHadMicros(),
                    own.grantRestMicros()));
        }
        List<BaseDocument.Open> open = new ArrayList<>();
        for (V2Statements.Lock lock : held.locks()) {
            Hash id = lock.fields().id();
            if (confirmed.counts(id) && confirmed.paidMicros(id) < confirmed.capMicros(id)) {
                open.add(new BaseDocument.Open(lock.signed(), confirmed.paidMicros(id), confirmed.capMicros(id)));
            }
        }
        return new BaseDocument(
                steward.peerId(), books.nowSeconds(), BaseDocument.graceDaysAfter(books.terms()), rows, open);
    }
}
