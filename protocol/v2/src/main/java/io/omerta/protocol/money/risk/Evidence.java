package io.omerta.protocol.money.risk;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.ledger.Held;
import io.omerta.protocol.money.ledger.LedgerView;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What this node holds of an account and what that proves, for audits. */
public final class Evidence {
    /** Locks of an account that are looked at for whom it has paid. */
    private static final int AUDITED_LOCKS = 8;

    /** Of each kind, whom an audit asks. */
    private static final int ASKED_MAX = 3;

    /** Who was audited last; those that are trusted have their turns. */
    private @Nullable PeerId lastAudited;

    private final LedgerView ledger;
    private final Trust trust;
    private final Convictions convictions;
    private final PeerId self;
    private final Books books;

    Evidence(LedgerView ledger, Trust trust, Convictions convictions) {
        this.ledger = ledger;
        this.trust = trust;
        this.convictions = convictions;
        this.self = ledger.self();
        this.books = ledger.books();
    }

    /** The next trusted peer, and who may hold its statements. */
    public Optional<Audit> nextAudit() {

        TreeSet<PeerId> trusted = new TreeSet<>(trust.mostTrusted());
        trusted.remove(self);
        if (trusted.isEmpty()) {
            return Optional.empty();
        }
        PeerId next = lastAudited == null ? null : trusted.higher(lastAudited);
        PeerId subject = next == null ? trusted.first() : next;
        lastAudited = subject;
        List<MoneyLock> chain = chain(subject, AUDITED_LOCKS);
        List<PeerId> witnesses = chain.isEmpty() || chain.get(0).witnesses().isEmpty()
                ? List.copyOf(trusted)
                : chain.get(0).witnesses();
        return Optional.of(new Audit(
                subject,
                asked(witnesses, subject),
                asked(chain.stream().map(MoneyLock::provider).toList(), subject)));
    }

    private List<PeerId> asked(List<PeerId> names, PeerId subject) {
        return names.stream()
                .filter(name -> !name.equals(subject) && !name.equals(self))
                .distinct()
                .limit(ASKED_MAX)
                .toList();
    }

    /** The locks of an account, each with those that conflict with it, newest first. */
    public List<Struct> locks(PeerId account, long most) {
        List<Struct> locks = new ArrayList<>();
        for (MoneyLock lock : chain(account, most)) {
            statement(lock).ifPresent(locks::add);
            books.rivals(lock).forEach(conflicting -> statement(conflicting).ifPresent(locks::add));
        }
        return locks.subList(0, (int) Math.min(most, locks.size()));
    }

    private List<MoneyLock> chain(PeerId account, long most) {
        List<MoneyLock> chain = new ArrayList<>();
        Optional<MoneyLock> next = books.lastLock(account);
        while (next.isPresent() && chain.size() < most) {
            chain.add(next.get());
            Hash before = next.get().before();
            next = before == null ? Optional.empty() : books.lock(before);
        }
        return chain;
    }

    private Optional<Struct> statement(MoneyLock lock) {
        Held held = ledger.held(lock.id());
        return held == null ? Optional.empty() : ledger.reader().parse(held.statement());
    }

    /** Closings of locks that an account had or served, the newest first. */
    public List<Struct> closings(PeerId party, long most) {
        List<Struct> closings = new ArrayList<>();
        for (Held closed : ledger.held().closedBy(party)) {
            for (Held.Shown shown : closed.claims()) {
                if (shown.isLast() && closings.size() < most) {
                    ledger.reader().parse(shown.statement()).ifPresent(closings::add);
                }
            }
        }
        return closings;
    }

    /** What this peer can prove of an account, of witnesses of its locks, and of whom it has closed locks with. */
    public List<Struct> contradictions(PeerId account, long most) {
        List<Struct> found = new ArrayList<>();
        for (MoneyLock lock : chain(account, most)) {
            Optional<Struct> one = statement(lock);
            for (MoneyLock conflicting : books.rivals(lock)) {
                Optional<Struct> other = statement(conflicting);
                if (one.isPresent() && other.isPresent()) {
                    List<PeerId> culprits = new ArrayList<>(StatementReader.signers(one.get()));
                    culprits.retainAll(StatementReader.signers(other.get()));
                    culprits.add(0, account);
                    found.add(contradiction(culprits, List.of(one.get(), other.get()), List.of(), List.of()));
                }
            }
        }
        for (Held closed : ledger.held().closedBy(account)) {
            List<Struct> closings = new ArrayList<>();
            closed.claims().stream()
                    .filter(Held.Shown::isLast)
                    .forEach(shown -> ledger.reader().parse(shown.statement()).ifPresent(closings::add));
            if (closings.size() > 1) {
                statement(closed.lock)
                        .ifPresent(lock -> found.add(
                                contradiction(List.of(closed.lock.provider()), List.of(lock), closings, List.of())));
            }
        }
        for (Struct total : totals(account, most)) {
            Held metered = ledger.held(StatementReader.lockOf(total));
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

    /** Totals that convict an account as a meter. */
    public List<Struct> totals(PeerId account, long most) {
        Struct total = convictions.falseTotal(account).orElse(null);
        return total == null || most < 1 ? List.of() : List.of(total);
    }
}
