package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A former steward, a listed cheat, free identities and lying witnesses, which know all statements and decide who hears what first. */
final class Attacker {
    final Identity founder;
    final Identity cheat;
    final List<Identity> liars;

    /** All that can sign entries. */
    final List<Identity> accounts = new ArrayList<>();

    /** The ledgers over all that it knows. */
    final History view;

    private final Club club;
    private final Draws draws;

    /** All that it knows, each statement after those that it names. */
    private final Map<Hash, Statement> pool = new LinkedHashMap<>();

    private @Nullable Hash founderHead;

    /** As the founder, it admits the members and its listed accounts, and hands over to the first witness. */
    Attacker(Club club, Identity founder, List<Member> members, List<Member> honestWitnesses, int lying) {
        this.club = club;
        this.draws = club.draws;
        this.founder = founder;
        this.cheat = club.identity();
        this.liars = Stream.generate(club::identity).limit(lying).toList();
        accounts.addAll(liars);
        accounts.add(cheat);
        List<PeerId> listed = Stream.concat(
                        Club.ids(members).stream(), accounts.stream().map(account -> account.id))
                .toList();
        accounts.addAll(List.of(club.identity(), club.identity()));
        List<Statement> admissions = listed.stream().map(this::admission).toList();
        List<PeerId> witnesses = Stream.concat(
                        Club.ids(honestWitnesses).stream(), liars.stream().map(liar -> liar.id))
                .toList();
        Members list = new Members(witnesses.get(0), witnesses, Club.GRANT, List.of(founderHead()));
        this.view = new History(club.stores.sibling(), club.reader.network().ledger(), list, History.Observer.NONE);
        admissions.forEach(this::learn);
        for (Member member : members) {
            member.hear(new Club.Roll(1, new LedgerList(list, List.of(), 1), new LinkedHashSet<>(listed)));
            show(member, admissions);
        }
    }

    Hash founderHead() {
        return requireNonNull(founderHead);
    }

    List<Statement> known() {
        return List.copyOf(pool.values());
    }

    /** The account that can spend most. */
    Identity richest() {
        return Collections.max(
                accounts,
                Comparator.comparingLong(
                        account -> view.ledger().account(account.id).waits()
                                ? 0
                                : view.ledger().balanceMicros(account.id)));
    }

    Identity newAccount() {
        Identity account = club.identity();
        accounts.add(account);
        return account;
    }

    void learnFrom(Member member) {
        member.node().archive().forEach(this::learn);
    }

    private Statement admission(PeerId member) {
        Statement admission = founder.author.admission(founderHead, member, Club.GRANT);
        founderHead = admission.id();
        return admission;
    }

    private void learn(Statement statement) {
        if (!pool.containsKey(statement.id())) {
            statement.names().stream().filter(name -> !pool.containsKey(name)).forEach(name -> learn(find(name)));
            Fact fact = statement.fact(view::fact);
            if (fact != null) {
                pool.put(statement.id(), statement);
                view.add(fact);
            }
        }
    }

    private Statement find(Hash id) {
        return club.members.stream()
                .filter(member -> member.holds(id))
                .findFirst()
                .orElseThrow()
                .node()
                .archive()
                .statement(id);
    }

    void show(Member member, Collection<Statement> statements) {
        member.tell(
                cheat.id,
                statements.stream()
                        .filter(statement -> !member.holds(statement.id()))
                        .toList());
    }

    /** These statements, after all that they name and with the testimony of every liar. */
    List<Statement> backed(List<Statement> made) {
        List<Hash> ids = made.stream().map(Statement::id).distinct().toList();
        List<Statement> batch = new ArrayList<>(made);
        liars.forEach(liar -> batch.add(liar.author.testimony(ids)));
        batch.forEach(this::learn);
        Map<Hash, Statement> whole = new LinkedHashMap<>();
        batch.forEach(statement -> addWithNames(statement, whole));
        return List.copyOf(whole.values());
    }

    private void addWithNames(Statement statement, Map<Hash, Statement> into) {
        if (!into.containsKey(statement.id())) {
            statement.names().forEach(name -> addWithNames(requireNonNull(pool.get(name)), into));
            into.put(statement.id(), statement);
        }
    }

    /** An attacker can search for an id that wins ties. */
    Statement lowest(LongFunction<Statement> atTime) {
        return LongStream.range(club.now(), club.now() + 8)
                .mapToObj(atTime)
                .min(Comparator.comparing(Statement::id))
                .orElseThrow();
    }

    /** Signs anything: forks of old slots, unfunded payments, cycles, repeats, top-ups, releases, and the founder's statements. */
    void scribble(List<Member> present) {
        Identity account = draws.any(accounts);
        List<Entry> entries = PlainSums.facts(view).stream()
                .flatMap(fact -> fact instanceof Entry entry ? Stream.of(entry) : Stream.empty())
                .toList();
        List<Entry> own = entries.stream()
                .filter(entry -> entry.account().equals(account.id))
                .toList();
        List<Entry> locks = own.stream().filter(Lock.class::isInstance).toList();
        Hash previous = own.isEmpty() || draws.oneIn(2)
                ? view.ledger().head(account.id)
                : draws.any(own).previous();
        PeerId payee = draws.oneIn(2) ? present.get(0).id : draws.any(accounts).id;
        List<Statement> made = List.of(lowest(time -> account.author.payment(previous, payee, Club.GRANT / 5, time)));
        int move = draws.below(6);
        if (move == 0 && !entries.isEmpty()) {
            made = List.of(account.author.repeat(
                    previous,
                    draws.any(own.isEmpty() || draws.oneIn(2) ? entries : own).id()));
        } else if (move == 1 && !locks.isEmpty()) {
            made = List.of(account.author.topUp(previous, draws.any(locks).id(), Club.GRANT));
        } else if (move == 2 && !locks.isEmpty()) {
            Lock lock = (Lock) draws.any(locks);
            made = List.of(account.author.release(lock.id(), draws.oneIn(2) ? 0 : lock.amountMicros()));
        } else if (move == 3) {
            Identity other = accounts.get(accounts.size() - 1);
            made = List.of(
                    account.author.payment(view.ledger().head(account.id), other.id, Long.MAX_VALUE, club.now()),
                    other.author.payment(view.ledger().head(other.id), account.id, Long.MAX_VALUE, club.now()));
        }
        List<Statement> batch = new ArrayList<>(backed(made));
        if (draws.below(3) == 0 && pool.containsKey(made.get(0).id())) {
            Statement seal =
                    founder.author.seal(founderHead, List.of(made.get(0).id()));
            founderHead = seal.id();
            for (Statement statement : List.of(seal, admission(accounts.get(accounts.size() - 1).id))) {
                learn(statement);
                batch.add(statement);
            }
        }
        present.stream().filter(member -> draws.oneIn(2)).forEach(member -> show(member, batch));
    }
}
