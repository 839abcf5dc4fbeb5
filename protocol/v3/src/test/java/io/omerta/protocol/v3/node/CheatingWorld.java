package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Item;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A former steward, a listed cheat, free identities and up to a third of the witnesses work together, and decide who hears what first.
 * Honest witnesses may leave for good.
 */
final class CheatingWorld extends World {
    private final Identity founder = club.identity();
    private final Identity cheat = club.identity();
    private final List<Identity> liars = new ArrayList<>();
    private final List<Identity> accounts = new ArrayList<>();
    private final Member steward;
    private final long grants;

    /** All that the attacker knows, each statement after those that it names. */
    private final Map<Hash, Statement> pool = new LinkedHashMap<>();

    private final History view;
    private @Nullable Hash founderHead;

    /** A restored witness may testify twice, so there are only as many as could still lie. */
    private final Map<Member, Member.Backup> forgetful = new LinkedHashMap<>();

    private boolean isWitnessRestored;

    /** What was firm at some honest node at some time. */
    private final Map<Hash, Long> relied = new LinkedHashMap<>();

    private final Set<Hash> firmAtProvider = new LinkedHashSet<>();
    private final Map<Hash, Long> closedInTime = new LinkedHashMap<>();
    private final List<Outcome> closings = new ArrayList<>();

    /** The liars' testimonies for what the victims saw. */
    private final Set<Hash> assurances = new LinkedHashSet<>();

    CheatingWorld(long seed, Control control, Map<String, Long> seen) {
        super(seed, control, seen);
        int size = club.any(List.of(2, 3, 4, 4, 4, 5, 6, 7, 7));
        int lying = club.any(List.of(size / 3, size / 3, random.nextInt(size / 3 + 1)));
        for (int i = size - lying + random.nextInt(2); i > 0; i--) {
            present.add(club.join(club.identity(), founder.id));
        }
        Stream.generate(club::identity).limit(lying).forEach(liars::add);
        steward = present.get(0);
        accounts.addAll(liars);
        accounts.add(cheat);
        List<PeerId> listed = Stream.concat(
                        Club.ids(present).stream(), accounts.stream().map(account -> account.id))
                .toList();
        accounts.addAll(List.of(club.identity(), club.identity()));
        List<Statement> admissions = listed.stream().map(this::admission).toList();
        grants = Club.GRANT * listed.size();
        List<PeerId> witnesses = Stream.concat(
                        Club.ids(present.subList(0, size - lying)).stream(),
                        liars.stream().map(liar -> liar.id))
                .toList();
        Members members = new Members(steward.id, witnesses, Club.GRANT, List.of(requireNonNull(founderHead)));
        view = new History(club.stores.sibling(), control.terms(), members, History.Observer.NONE);
        admissions.forEach(this::learn);
        for (Member member : present) {
            member.hear(new Club.Roll(1, new LedgerList(members, List.of()), new LinkedHashSet<>(listed)));
            show(member, admissions);
            int index = present.indexOf(member);
            if (index > 0 && (index <= size / 3 - lying || index >= size - lying)) {
                forgetful.put(member, member.backup());
            }
        }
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
                .node
                .archive()
                .statement(id);
    }

    private void show(Member member, Collection<Statement> statements) {
        member.tell(
                cheat.id,
                statements.stream()
                        .filter(statement -> !member.holds(statement.id()))
                        .toList());
    }

    /** These statements, after all that they name and with the testimony of every liar. */
    private List<Statement> backed(List<Statement> made) {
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

    @Override
    void closed(Rental rental, Statement closing) {
        closings.add((Outcome) requireNonNull(rental.provider().node.history().fact(closing.id())));
    }

    @Override
    void mishap(int day) {
        present.forEach(member -> member.node.archive().forEach(this::learn));
        int move = random.nextInt(20);
        if (move < 7) {
            doubleSpend();
        } else if (move < 12) {
            scribble();
        }
        relink();
        club.run(Club.HOUR);
        rely(club.any(present));
        relyOnClosings();
        if (!forgetful.isEmpty() && random.nextInt(20) == 0) {
            Member member = club.any(List.copyOf(forgetful.keySet()));
            member.node.archive().forEach(this::learn);
            member.restore(requireNonNull(forgetful.get(member)));
            isWitnessRestored |= view.members().witnesses().contains(member.id);
            count("restores", 1);
        }
        if (present.size() > 2 && day > DAYS / 2 && random.nextInt(10) == 0) {
            club.isolate(present.remove(present.size() - 1));
        }
    }

    private void rely(Member member) {
        member.firm().accounts().keySet().stream().toList().forEach(account -> {
            for (Item item : member.firm().chain(account, Long.MAX_VALUE)) {
                Hash origin = item.entry().origin().id();
                if (!(item.entry() instanceof TopUp)) {
                    relied.merge(origin, member.firm().paidMicros(origin), Math::max);
                }
                if (item.payee().equals(member.id) && member.firm().counts(origin)) {
                    firmAtProvider.add(origin);
                }
            }
        });
    }

    /** A firm lock pays a closing that all honest witnesses get well before it is due, unless its provider has closed it twice. */
    private void relyOnClosings() {
        List<Member> witnesses = club.members.stream()
                .filter(member -> view.members().witnesses().contains(member.id))
                .toList();
        for (Outcome closing : closings) {
            if (firmAtProvider.contains(closing.lock().id())
                    && club.now + Club.HOUR < closing.lock().dueSeconds() * 1000
                    && !isWitnessRestored
                    && steward.node.unheardPeers().isEmpty()
                    && witnesses.stream().allMatch(witness -> witness.holds(closing.id()))
                    && closings.stream()
                            .noneMatch(other -> other.slot().equals(closing.slot())
                                    && other.totalMicros() < closing.totalMicros())) {
                closedInTime.merge(closing.lock().id(), closing.totalMicros(), Math::max);
            }
        }
    }

    /** Shows one history to a victim and to as few others as make it firm there, and its rival to the rest. */
    private void doubleSpend() {
        Identity payer = Collections.max(
                accounts,
                Comparator.comparingLong(
                        account -> view.ledger().account(account.id).waits()
                                ? 0
                                : view.ledger().balanceMicros(account.id)));
        Identity helper = club.identity();
        accounts.add(helper);
        List<Member> rest = new ArrayList<>(present);
        Collections.shuffle(rest, random);
        Member victim = rest.get(0);
        long amount = Math.max(10 * Club.FEE, view.ledger().balanceMicros(payer.id) / 10);
        Hash head = view.ledger().head(payer.id);
        List<Statement> known = List.copyOf(pool.values());
        List<Statement> shown = new ArrayList<>();
        Statement rival = lowest(time -> payer.author.payment(head, helper.id, 1, time));
        switch (random.nextInt(6)) {
            case 0 -> shown.add(payer.author.payment(head, victim.id, amount, club.now));
            case 1 -> {
                shown.add(payer.author.payment(head, helper.id, amount, club.now));
                shown.add(helper.author.payment(null, victim.id, amount - Club.FEE, club.now));
            }
            case 2, 3 -> {
                shown.add(payer.lock(head, victim.id, amount, club.now));
                open.add(new Rental(payer, victim, shown.get(0), amount));
                if (random.nextInt(10) < 7) {
                    rival = payer.author.release(shown.get(0).id(), 0);
                    shown.add(rival);
                }
            }
            default -> {
                // Two closings: the victim is paid with the earnings of the first, or with its remainder.
                Statement lock = payer.lock(head, helper.id, amount, club.now);
                boolean earns = random.nextBoolean();
                long total = earns ? amount : 0;
                Identity spender = earns ? helper : payer;
                long spent = Math.max(1, view.ledger().balanceMicros(spender.id) + total - 2 * Club.FEE);
                shown.addAll(List.of(
                        lock,
                        helper.closing(lock.id(), payer, total),
                        spender.author.payment(earns ? null : lock.id(), victim.id, spent, club.now)));
                rival = helper.closing(lock.id(), payer, amount - total);
            }
        }
        List<Statement> first = backed(shown);
        List<Statement> second = backed(List.of(rival));
        first.stream()
                .filter(statement -> statement.kind() == Kind.TESTIMONY)
                .forEach(statement -> assurances.add(statement.id()));
        Slot slot = ((Candidate) requireNonNull(view.fact(shown.get(0).id()))).slot();

        present.forEach(club::isolate);
        club.lossRate = 0;
        Member.Backup stewardBefore = steward.backup();
        while (!rest.isEmpty() && (rest.contains(victim) || victim.slots().decided(slot) == null)) {
            Member next = rest.remove(0);
            show(next, known);
            show(next, first);
            club.run(Witness.PAUSE_MILLIS);
            club.meet(victim, next);
        }
        rely(victim);
        count("double spends", 1);
        if (!victim.equals(steward) && !rest.contains(steward) && random.nextInt(4) == 0) {
            steward.restore(stewardBefore);
            rest.add(steward);
            count("restored stewards", 1);
        }
        // Otherwise the rival stays hidden until later.
        if (random.nextInt(5) > 0) {
            rest.forEach(member -> show(member, second));
            club.run(Witness.PAUSE_MILLIS);
            club.linkAll(rest);
            club.run(Club.HOUR);
        }
    }

    /** An attacker can search for an id that wins ties. */
    private Statement lowest(LongFunction<Statement> atTime) {
        return LongStream.range(club.now, club.now + 8)
                .mapToObj(atTime)
                .min(Comparator.comparing(Statement::id))
                .orElseThrow();
    }

    /** Signs anything: forks of old slots, unfunded payments, cycles, repeats, top-ups, releases, and the founder's statements. */
    private void scribble() {
        Identity account = club.any(accounts);
        List<Entry> entries = facts(view).stream()
                .flatMap(fact -> fact instanceof Entry entry ? Stream.of(entry) : Stream.empty())
                .toList();
        List<Entry> own = entries.stream()
                .filter(entry -> entry.account().equals(account.id))
                .toList();
        List<Entry> locks = own.stream().filter(Lock.class::isInstance).toList();
        Hash previous = own.isEmpty() || random.nextBoolean()
                ? view.ledger().head(account.id)
                : club.any(own).previous();
        PeerId payee = random.nextBoolean() ? steward.id : club.any(accounts).id;
        List<Statement> made = List.of(lowest(time -> account.author.payment(previous, payee, Club.GRANT / 5, time)));
        int move = random.nextInt(6);
        if (move == 0 && !entries.isEmpty()) {
            made = List.of(account.author.repeat(
                    previous,
                    club.any(own.isEmpty() || random.nextBoolean() ? entries : own)
                            .id()));
        } else if (move == 1 && !locks.isEmpty()) {
            made = List.of(account.author.topUp(previous, club.any(locks).id(), Club.GRANT));
        } else if (move == 2 && !locks.isEmpty()) {
            Lock lock = (Lock) club.any(locks);
            made = List.of(account.author.release(lock.id(), random.nextBoolean() ? 0 : lock.amountMicros()));
        } else if (move == 3) {
            Identity other = accounts.get(accounts.size() - 1);
            made = List.of(
                    account.author.payment(view.ledger().head(account.id), other.id, Long.MAX_VALUE, club.now),
                    other.author.payment(view.ledger().head(other.id), account.id, Long.MAX_VALUE, club.now));
        }
        List<Statement> batch = new ArrayList<>(backed(made));
        if (random.nextInt(3) == 0 && pool.containsKey(made.get(0).id())) {
            Statement seal =
                    founder.author.seal(founderHead, List.of(made.get(0).id()));
            founderHead = seal.id();
            for (Statement statement : List.of(seal, admission(accounts.get(accounts.size() - 1).id))) {
                learn(statement);
                batch.add(statement);
            }
        }
        present.stream().filter(member -> random.nextBoolean()).forEach(member -> show(member, batch));
    }

    @Override
    void judge() {
        // Whatever was withheld appears in the end, and a copy of everything survives.
        club.members.forEach(member -> member.node.archive().forEach(this::learn));
        club.run(Club.GRACE + Millis.DAY);
        show(steward, pool.values());
        if (control == Control.NO_PIN) {
            Members members = new Members(
                    steward.id, view.members().witnesses(), Club.GRANT, List.of(requireNonNull(founderHead)));
            steward.hear(new Club.Roll(2, new LedgerList(members, List.of()), steward.roll.listed()));
        }
        heal();
        History end = control == Control.UNSIGNED ? withoutUnsignedWords() : steward.node.history();
        countContests(end);
        count(
                "firm payments",
                relied.values().stream().filter(micros -> micros > 0).count());
        assertEquals(
                BigInteger.valueOf(grants),
                Audit.of(end.ledger(), control.terms()).grantsMicros(),
                "a former steward created money");
        assertPays(end.ledger(), relied, "a firm payment was lost");
        assertPays(end.ledger(), closedInTime, "a firm payment was lost, although its lock was closed in time");
        takeOver();
    }

    private History withoutUnsignedWords() {
        History history = new History(new HeapStore(), control.terms(), view.members(), History.Observer.NONE);
        List<PeerId> stayed = Stream.concat(
                        Club.ids(present).stream(), liars.stream().map(liar -> liar.id))
                .toList();
        facts(steward.node.history()).stream()
                .filter(fact -> !(fact instanceof Seal) && !assurances.contains(fact.id()))
                .filter(fact -> !(fact instanceof Testimony testimony) || stayed.contains(testimony.witness()))
                .forEach(history::add);
        return history;
    }

    /** The attacker becomes steward and the only witness, and contests every slot that it can. */
    private void takeOver() {
        rely(steward);
        steward.signList(List.of(cheat.id), steward.roll.listed());
        List<Statement> rivals = new ArrayList<>();
        for (Identity account : accounts) {
            for (Item item : steward.ledger().chain(account.id, Long.MAX_VALUE)) {
                rivals.add(account.author.payment(item.entry().previous(), cheat.id, 0, club.now));
                if (item.entry() instanceof Lock lock) {
                    rivals.add(account.author.release(lock.id(), 0));
                }
            }
        }
        List<Hash> ids = rivals.stream().map(Statement::id).toList();
        if (!ids.isEmpty()) {
            Statement seal = cheat.author.seal(null, ids);
            rivals.addAll(List.of(cheat.author.testimony(ids), seal));
            show(steward, rivals);
            assertTrue(steward.holds(seal.id()), "the attack has not reached the ledger");
        }
        assertPays(steward.ledger(), relied, "a sealed payment was lost");
    }

    private static void assertPays(Ledger ledger, Map<Hash, Long> payments, String otherwise) {
        payments.forEach((origin, micros) -> assertTrue(ledger.paidMicros(origin) >= micros, otherwise));
    }
}
