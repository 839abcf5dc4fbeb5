package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A former steward, a listed cheat, free identities and lying witnesses, which know all statements and decide who hears what first. */
final class Attacker {
    final Identity founder;
    final Identity cheat;
    final List<Identity> liars;

    /** All that can sign entries. */
    final List<Identity> accounts = new ArrayList<>();

    /** The members of its first list. */
    final List<PeerId> listed;

    /** The ledgers over all statements. */
    final History view;

    private final Club club;
    private final Draws draws;
    private final Transcript transcript;
    private final List<Statement> founding = new ArrayList<>();
    private Hash founderHead;

    /** As the founder and only witness, it lists the members and its own accounts. */
    Attacker(Club club, Transcript transcript, Identity founder, int lying) {
        this.club = club;
        this.draws = club.draws;
        this.transcript = transcript;
        this.view = transcript.history;
        this.founder = founder;
        this.cheat = club.identity();
        this.liars = Stream.generate(club::identity).limit(lying).toList();
        accounts.addAll(liars);
        accounts.add(cheat);
        this.listed = Stream.of(
                        Club.ids(club.members),
                        accounts.stream().map(account -> account.id).toList(),
                        List.of(founder.id))
                .flatMap(List::stream)
                .toList();
        accounts.addAll(List.of(club.identity(), club.identity()));
        founding.add(founder.firstList(listed, List.of(founder.id)));
        founding.addAll(founder.firstAdmissions(listed));
        this.founderHead = founding.getLast().id();
    }

    List<PeerId> liarIds() {
        return liars.stream().map(liar -> liar.id).toList();
    }

    /** Hands over to the first member, and lets all members learn of its opening. */
    void handOver(List<PeerId> witnesses) {
        Fact.Needs grants = new Fact.Needs(List.of(), List.of(founderHead));
        Statement term = founder.author.term(founding.getFirst().id(), witnesses, false, null, List.of(), grants);
        founding.addAll(List.of(term, founder.author.signOff(term.id(), List.of(), true, grants)));
        show(club.get(0), founding);
        club.members.forEach(member -> show(member, known()));
    }

    List<Statement> known() {
        return transcript.all();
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

    /** Passes on some of what one member holds to another. */
    void relay(Member from, Member to, Predicate<Statement> passes) {
        show(to, PlainSums.statements(from).stream().filter(passes).toList());
    }

    void show(Member member, Collection<Statement> statements) {
        member.tell(
                cheat.id,
                statements.stream()
                        .filter(statement -> !member.holds(statement.id()))
                        .toList());
    }

    /** These statements, after all that they name and with the testimony of every liar in each of its terms. */
    List<Statement> backed(List<Statement> made) {
        List<Hash> ids = made.stream().map(Statement::id).distinct().toList();
        List<Statement> batch = new ArrayList<>(made);
        for (Term term : transcript.terms()) {
            liars.stream()
                    .filter(liar -> term.witnesses().contains(liar.id))
                    .forEach(liar -> batch.add(liar.author.testimony(term.id(), ids)));
        }
        return signed(batch);
    }

    /** These statements, after all that they name. Those that it shows to nobody appear in the end. */
    List<Statement> signed(List<Statement> made) {
        made.forEach(transcript::add);
        return transcript.withNames(made);
    }

    /** Liars sign off for any term, and leave out all that they have testified for. */
    List<Statement> signOffs(Hash term) {
        return signed(liars.stream()
                .filter(liar -> !draws.oneIn(5))
                .map(liar -> liar.author.signOff(term, List.of(), true, Fact.Needs.NONE))
                .toList());
    }

    /** The founder admits an accomplice, and hands its old term over again, this time to the cheat. */
    List<Statement> rebellion() {
        Statement admission = founder.author.admission(null, accounts.getLast().id, 100 * Club.GRANT, List.of());
        Statement term = founder.author.term(
                founding.getFirst().id(), List.of(cheat.id), draws.oneIn(2), null, List.of(), Fact.Needs.NONE);
        return signed(List.of(
                admission,
                term,
                founder.author.signOff(term.id(), List.of(), true, Fact.Needs.NONE),
                cheat.author.opening(term.id(), List.of(founderHead, admission.id()), Fact.Needs.NONE)));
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
        if (draws.below(3) == 0 && transcript.has(made.get(0).id())) {
            Statement seal =
                    founder.author.seal(founderHead, List.of(made.get(0).id()));
            Statement admission = founder.author.firstAdmission(seal.id(), accounts.getLast().id, Club.GRANT);
            founderHead = admission.id();
            batch.addAll(signed(List.of(seal, admission)));
        }
        present.stream().filter(member -> draws.oneIn(2)).forEach(member -> show(member, batch));
    }
}
