package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.node.Held.Shown;
import io.omerta.protocol.money.risk.Audit;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What this peer holds of an account, and what that proves. */
final class Evidence {
    /** Locks of an account that are looked at for whom it has paid. */
    private static final int AUDITED_LOCKS = 8;

    /** Of each kind, whom an audit asks. */
    private static final int ASKED_MAX = 3;

    /** Meters whose lies are kept for those who ask. */
    private static final int CONVICTED_MAX = 1_024;

    private final Map<PeerId, Struct> overstated = new TreeMap<>();
    private final MoneyNode node;

    /** Who was audited last; those that are believed have their turns. */
    private @Nullable PeerId lastAudited;

    Evidence(MoneyNode node) {
        this.node = node;
    }

    /** The next peer that is believed, and who may know something of him. */
    Optional<Audit> nextAudit() {
        PeerId self = node.identity().peerId();
        TreeSet<PeerId> believed = new TreeSet<>(node.belief().mostBelieved(node.nowSeconds()));
        believed.remove(self);
        if (believed.isEmpty()) {
            return Optional.empty();
        }
        PeerId next = lastAudited == null ? null : believed.higher(lastAudited);
        PeerId subject = next == null ? believed.first() : next;
        lastAudited = subject;
        List<MoneyLock> line = line(subject, AUDITED_LOCKS);
        List<PeerId> witnesses = line.isEmpty() || line.get(0).witnesses().isEmpty()
                ? List.copyOf(believed)
                : line.get(0).witnesses();
        return Optional.of(new Audit(
                subject,
                asked(witnesses, subject),
                asked(line.stream().map(MoneyLock::provider).toList(), subject)));
    }

    private List<PeerId> asked(List<PeerId> names, PeerId subject) {
        return names.stream()
                .filter(name ->
                        !name.equals(subject) && !name.equals(node.identity().peerId()))
                .distinct()
                .limit(ASKED_MAX)
                .toList();
    }

    /** Locks of an account, each with its rivals, the newest first. */
    List<Struct> locks(PeerId account, long most) {
        List<Struct> locks = new ArrayList<>();
        for (MoneyLock lock : line(account, most)) {
            statement(lock).ifPresent(locks::add);
            node.books().rivals(lock).forEach(rival -> statement(rival).ifPresent(locks::add));
        }
        return locks.subList(0, (int) Math.min(most, locks.size()));
    }

    private List<MoneyLock> line(PeerId account, long most) {
        List<MoneyLock> line = new ArrayList<>();
        Optional<MoneyLock> next = node.books().lastLock(account);
        while (next.isPresent() && line.size() < most) {
            line.add(next.get());
            Hash before = next.get().before();
            next = before == null ? Optional.empty() : node.books().lock(before);
        }
        return line;
    }

    private Optional<Struct> statement(MoneyLock lock) {
        Held held = node.held(lock.id());
        return held == null ? Optional.empty() : node.reader().parse(held.statement());
    }

    /** Closings of locks that an account had or served, the newest first. */
    List<Struct> closings(PeerId party, long most) {
        List<Struct> closings = new ArrayList<>();
        for (Held closed : node.held().closedBy(party)) {
            for (Shown shown : closed.claims()) {
                if (shown.isLast() && closings.size() < most) {
                    node.reader().parse(shown.statement()).ifPresent(closings::add);
                }
            }
        }
        return closings;
    }

    /** What this peer can prove of an account, of witnesses of its locks, and of whom it has closed locks with. */
    List<Struct> contradictions(PeerId account, long most) {
        List<Struct> found = new ArrayList<>();
        for (MoneyLock lock : line(account, most)) {
            Optional<Struct> one = statement(lock);
            for (MoneyLock rival : node.books().rivals(lock)) {
                Optional<Struct> other = statement(rival);
                if (one.isPresent() && other.isPresent()) {
                    List<PeerId> culprits = new ArrayList<>(StatementReader.signers(one.get()));
                    culprits.retainAll(StatementReader.signers(other.get()));
                    culprits.add(0, account);
                    found.add(contradiction(culprits, List.of(one.get(), other.get()), List.of(), List.of()));
                }
            }
        }
        for (Held closed : node.held().closedBy(account)) {
            List<Struct> closings = new ArrayList<>();
            closed.claims().stream()
                    .filter(Shown::isLast)
                    .forEach(shown -> node.reader().parse(shown.statement()).ifPresent(closings::add));
            if (closings.size() > 1) {
                statement(closed.lock)
                        .ifPresent(lock -> found.add(
                                contradiction(List.of(closed.lock.provider()), List.of(lock), closings, List.of())));
            }
        }
        for (Struct total : totals(account, most)) {
            Held metered = node.held(StatementReader.lockOf(total));
            List<Struct> locks = metered == null
                    ? List.of()
                    : statement(metered.lock).stream().toList();
            found.add(contradiction(List.of(account), locks, List.of(), List.of(total)));
        }
        return found;
    }

    private static Struct contradiction(
            List<PeerId> culprits, List<Struct> locks, List<Struct> closings, List<Struct> totals) {
        return Struct.of(
                MoneyForms.CONTRADICTION.shape(),
                ValueList.of(culprits),
                ValueList.of(locks),
                ValueList.of(closings),
                ValueList.of(totals));
    }

    /** Meters that have signed for more than a machine has run. One total of each is kept: more prove nothing else. */
    List<PeerId> convict(MoneyLock lock, List<Struct> totals) {
        List<PeerId> convicted = new ArrayList<>();
        for (Struct total : totals) {
            if (node.reader().isConvicting(total, lock)) {
                PeerId meter = (PeerId) total.get(1);
                convicted.add(meter);
                if (overstated.size() < CONVICTED_MAX) {
                    overstated.putIfAbsent(meter, total);
                }
                node.exclude(meter);
            }
        }
        return convicted;
    }

    /** Totals that convict an account as a meter. */
    List<Struct> totals(PeerId account, long most) {
        Struct total = overstated.get(account);
        return total == null || most < 1 ? List.of() : List.of(total);
    }
}
