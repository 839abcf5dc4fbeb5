package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.ledger.LedgerEvent;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Withdraws all trust from peers whose own signatures prove a double spend, two closings or a false total. */
public final class Convictions {
    private static final int TOTALS_MAX = 1_024;

    private final Set<PeerId> doubleSpenders = new LinkedHashSet<>();

    /** One false total of each convicted meter, for peers that ask. */
    private final Map<PeerId, Struct> falseTotals = new TreeMap<>();

    private final StatementReader reader;
    private final Belief limits;
    private final ProviderPolicy policy;
    private final MoneyClock clock;
    private final List<RiskEvent> events;

    Convictions(
            StatementReader reader, Belief limits, ProviderPolicy policy, MoneyClock clock, List<RiskEvent> events) {
        this.reader = reader;
        this.limits = limits;
        this.policy = policy;
        this.clock = clock;
        this.events = events;
    }

    /** The accounts of the ledger that have signed conflicting locks. */
    public Set<PeerId> doubleSpenders() {
        return Collections.unmodifiableSet(doubleSpenders);
    }

    Optional<Struct> falseTotal(PeerId meter) {
        return Optional.ofNullable(falseTotals.get(meter));
    }

    void accepted(LedgerEvent.Accepted event) {
        Statement statement = event.added().statement();
        MoneyLock lock = event.added().lock();
        convictMeters(lock, StatementReader.totals(statement.struct()));
        if (event.proof().isEmpty()) {
            return;
        }
        if (!statement.isLock()) {
            convict(lock.provider());
            return;
        }
        doubleSpenders.add(lock.account());
        List<PeerId> witnesses = StatementReader.signers(statement.struct());
        Stream<PeerId> ofOthers = event.proof().stream()
                .skip(1)
                .flatMap(other -> reader.parse(other.toByteArray()).stream())
                .flatMap(other -> StatementReader.signers(other).stream());
        ProviderPolicy.doubleSigners(lock.account(), witnesses, ofOthers).forEach(this::convict);
    }

    /** Convicts and returns the meters that have signed for more time than the VM has run. */
    public List<PeerId> convictMeters(MoneyLock lock, List<Struct> totals) {
        List<PeerId> meters = new ArrayList<>();
        for (Struct total : totals) {
            if (reader.isConvicting(total, lock)) {
                PeerId meter = (PeerId) total.get(1);
                meters.add(meter);
                if (falseTotals.size() < TOTALS_MAX) {
                    falseTotals.putIfAbsent(meter, total);
                }
                convict(meter);
            }
        }
        return meters;
    }

    private void convict(PeerId peer) {
        if (!limits.isExcluded(peer)) {
            events.add(new RiskEvent.Convicted(peer));
            policy.convict(peer, clock.seconds());
        }
    }
}
