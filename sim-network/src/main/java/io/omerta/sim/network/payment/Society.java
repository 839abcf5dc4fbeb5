package io.omerta.sim.network.payment;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Grace;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Hearsay;
import io.omerta.protocol.money.books.Jury;
import io.omerta.protocol.money.books.Testimony;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.session.Engine;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** The honest peers of a run, whom each of them knows, and those among their acquaintances who lie. */
final class Society {
    /** What clocks show when a run begins. */
    static final long EPOCH_SECONDS = 1_700_000_000L;

    private static final int SKEW_SECONDS = 30;
    private static final int[] CLOCK_OFFSETS = {-SKEW_SECONDS, 0, SKEW_SECONDS};

    /** How often a liar has something to say of a lock. */
    private static final double TALKATIVE = 0.7;

    private final PaymentsSpec spec;
    private final MoneyTerms terms;
    private final Names names;
    private final AwakeTimes awake;
    private final List<PaymentPeer> peers = new ArrayList<>();
    private final List<List<Integer>> acquaintances = new ArrayList<>();

    /** Names of the attacker that honest peers believe. */
    private final List<PeerId> liars = new ArrayList<>();

    private final ShownLocks shown = new ShownLocks();

    /** Those of the shown locks that honest peers have signed. */
    private final Set<Hash> traded = new LinkedHashSet<>();

    private final List<PaymentPeer> sometimesOffline;
    private final Ledgers ledgers;
    private final RandomStreams streams;
    private final RandomStream lies;
    private long forgottenLocks;
    private boolean hasShortGrace;
    private boolean hasLongGrace;

    Society(PaymentsSpec spec, int count, Names names, AwakeTimes awake, RandomStreams streams) {
        this.spec = spec;
        this.names = names;
        this.awake = awake;
        this.streams = streams;
        this.lies = streams.stream("payments.lies");
        Map<PeerId, Long> grants = new TreeMap<>();
        for (int peer = 0; peer < count; peer++) {
            grants.put(names.ofPeer(peer), spec.peers().balanceMicros());
        }
        for (AttackSpec.Account account : spec.attack().accounts()) {
            grants.put(names.of(account.name()), account.moneyMicros());
        }
        Set<MoneyRule> rules = EnumSet.allOf(MoneyRule.class);
        rules.removeAll(spec.without());
        MoneyTerms usual = MoneyTerms.of(grants);
        this.terms = new MoneyTerms(grants, spec.stampMicros(), usual.feeMicros(), usual.sessionMaxSeconds(), rules)
                .withGrace(spec.graceSeconds(), 0);
        RandomStream clocks = streams.stream("payments.clocks");
        for (int peer = 0; peer < count; peer++) {
            peers.add(new PaymentPeer(
                    peer,
                    names.ofPeer(peer),
                    EPOCH_SECONDS + CLOCK_OFFSETS[clocks.nextInt(CLOCK_OFFSETS.length)],
                    terms,
                    spec.peers().allowanceMicros(),
                    spec.judgedOnArrival(),
                    awake.isAlwaysOnline(peer)));
        }
        for (int peer = 0; peer < count; peer++) {
            acquaint(peer, count, streams.stream("payments.acquaintances", peer));
        }
        this.sometimesOffline =
                peers.stream().filter(peer -> !peer.isAlwaysOnline()).toList();
        this.ledgers = new Ledgers(
                peers,
                names,
                terms,
                spec.engine() != Engine.REFERENCE && spec.purchases().perDay() > 0);
    }

    static long slowestClock(long seconds) {
        return EPOCH_SECONDS + seconds - SKEW_SECONDS;
    }

    static long fastestClock(long seconds) {
        return EPOCH_SECONDS + seconds + SKEW_SECONDS;
    }

    private void acquaint(int self, int count, RandomStream stream) {
        int[] others = new int[count - 1];
        for (int i = 0; i < others.length; i++) {
            others[i] = i < self ? i : i + 1;
        }
        stream.shuffle(others);
        PaymentPeer peer = peers.get(self);
        List<Integer> known = new ArrayList<>();
        for (int i = 0; i < Math.min(others.length, spec.peers().acquaintances()); i++) {
            known.add(others[i]);
            peer.belief().deal(names.ofPeer(others[i]), spec.peers().dealtMicros(), peer.clock(0));
        }
        acquaintances.add(known);
        for (AttackSpec.Account account : spec.attack().accounts()) {
            for (int day = account.dealtDays() - 1; day >= 0; day--) {
                peer.belief().deal(names.of(account.name()), account.dealtMicros(), peer.clock(-day * AwakeTimes.DAY));
            }
            if (self == 0 && account.dealtMicros() > 0) {
                liars.add(names.of(account.name()));
            }
        }
    }

    Engine engine() {
        return spec.engine();
    }

    MoneyTerms terms() {
        return terms;
    }

    List<PaymentPeer> peers() {
        return peers;
    }

    List<Integer> acquaintances(int peer) {
        return acquaintances.get(peer);
    }

    AwakeTimes awake() {
        return awake;
    }

    Ledgers ledgers() {
        return ledgers;
    }

    /** The attacker shows a lock. */
    void shown(MoneyLock lock) {
        shown.add(lock);
        ledgers.attacked(lock);
        if (names.provider(lock) >= 0) {
            hasShortGrace |= !Grace.isEnough(lock, terms);
            // Without stated grace periods, a lock that is too long tests the limit on its length.
            hasLongGrace |= !spec.attack().gracesSeconds().isEmpty() && lock.graceSeconds() > spec.graceSeconds();
        }
    }

    List<Notice> notices() {
        long least = Grace.leastSeconds(terms, EPOCH_SECONDS);
        boolean offersOneThatFits = spec.attack().gracesSeconds().stream()
                .anyMatch(grace ->
                        (grace >= least || !terms.has(MoneyRule.MINIMUM_GRACE)) && grace <= spec.graceSeconds());
        if (!(hasShortGrace || hasLongGrace) || offersOneThatFits) {
            return List.of();
        }
        return List.of(Notice.neverActed(
                "workload.attack",
                "providers refused its locks, because their grace period is too " + (hasLongGrace ? "long" : "short")
                        + "; set workload.attack.graces: ["
                        + least / MoneyTerms.DAY + " d]"));
    }

    /** An honest peer signs a lock. */
    void traded(MoneyLock lock) {
        shown.add(lock);
        traded.add(lock.id());
    }

    /** Whether a lock is between honest peers, and not forgotten. */
    boolean isTrade(MoneyLock lock) {
        return traded.contains(lock.id());
    }

    void forget(MoneyLock lock) {
        shown.remove(lock);
        traded.remove(lock.id());
        ledgers.release(lock);
        sometimesOffline.forEach(peer -> peer.forget(lock.id()));
        forgottenLocks++;
    }

    long forgottenLocks() {
        return forgottenLocks;
    }

    /** Every lock that was shown to anybody and is not forgotten. */
    Set<MoneyLock> locks() {
        return shown.all();
    }

    /** What a peer thinks of a lock once it has asked the acquaintances that it meets within some time. */
    Opinion ask(PaymentPeer asking, MoneyLock lock, long seconds, long patience) {
        return ask(
                asking,
                lock,
                own -> shown.related(
                        lock,
                        asking.number(),
                        each -> ledgers.isFinal(asking, each) || ShownLocks.isSettled(each.id(), own)),
                seconds,
                patience);
    }

    /** What a peer takes a lock to have paid, once it has asked as far as it needs to. */
    long paidMicros(PaymentPeer asking, MoneyLock lock, long seconds, long patience) {
        Settled settled = ledgers.ofLock(asking, lock, seconds).own();
        if (!settled.counts(lock.id())) {
            settled = ask(asking, lock, seconds, patience).settled();
        } else if (!ShownLocks.isSettled(lock.id(), settled)) {
            settled = ask(asking, lock, own -> List.of(lock), seconds, patience).settled();
        }
        return settled.counts(lock.id()) ? settled.paidMicros(lock.id()) : 0;
    }

    /** @param about the locks to ask about, given what the peer has settled itself */
    private Opinion ask(
            PaymentPeer asking,
            MoneyLock lock,
            Function<Settled, Collection<MoneyLock>> about,
            long seconds,
            long patience) {
        Books books = ledgers.withSources(asking, lock, seconds);
        if (spec.without().contains(MoneyRule.VOUCH)) {
            return new Opinion(books.own(), new LinkedHashMap<>());
        }
        Collection<MoneyLock> related = about.apply(books.own());
        Map<PeerId, Map<Hash, Word>> words = new LinkedHashMap<>();
        Map<PeerId, Boolean> said = new LinkedHashMap<>();
        for (int number : acquaintances.get(asking.number())) {
            PaymentPeer other = peers.get(number);
            if (meet(asking.number(), number, seconds, patience) && !other.id().equals(lock.provider())) {
                Map<Hash, Word> heard = new TreeMap<>();
                related.forEach(
                        each -> ledgers.word(other, each, seconds).ifPresent(word -> heard.put(each.id(), word)));
                words.put(other.id(), heard);
                testimony(other, lock, seconds).vote().ifPresent(confirms -> said.put(other.id(), confirms));
            }
        }
        // The fast engine skips some questions about honest trade, which must not shift the draws of others.
        RandomStream draws = liars.isEmpty() || !isTrade(lock)
                ? lies
                : streams.stream("payments.trade-lies", lock.id().word(0) + seconds * peers.size() + asking.number());
        for (PeerId liar : liars) {
            Map<Hash, Word> invented = new TreeMap<>();
            for (MoneyLock each : related) {
                if (draws.nextBernoulli(TALKATIVE)) {
                    invented.put(each.id(), new Word(each.amountMicros(), 0));
                }
            }
            words.put(liar, invented);
            said.put(liar, true);
        }
        long now = asking.clock(seconds);
        Hearsay hearsay =
                new Hearsay(words, peer -> asking.belief().believedMicros(peer, now), Math.max(1, lock.amountMicros()));
        return new Opinion(books.with(hearsay.within(books.own())), said);
    }

    /** What an honest peer answers about a lock. It is asked only while it is online. */
    Testimony testimony(PaymentPeer juror, MoneyLock lock, long seconds) {
        Books books = ledgers.ofLock(juror, lock, seconds);
        return Testimony.of(books, lock.id(), juror.inquiry().isSure(lock.id()), true);
    }

    /**
     * A peer asks its jury about the locks that it has slept through. Liars never sleep: they deny what honest providers were paid, and
     * swear to all that the attacker's names were.
     */
    void inquire(PaymentPeer asking, long seconds) {
        asking.books(seconds);
        List<MoneyLock> open = asking.inquiry().open();
        if (open.isEmpty()) {
            return;
        }
        Jury jury = jury(asking, seconds);
        for (PeerId member : jury.beliefMicros().keySet()) {
            int number = names.peer(member);
            if (number < 0) {
                for (MoneyLock lock : open) {
                    Word lie = names.provider(lock) < 0
                            ? new Word(lock.amountMicros(), lock.amountMicros())
                            : asking.books(seconds).hasRival(lock.id()) ? null : new Word(0, 0);
                    (lie == null ? Testimony.OMITTED : new Testimony(lie, true, false))
                            .addTo(asking.inquiry(), member, lock.id());
                }
            } else if (awake.isAwake(number, seconds)
                    && !spec.news().separates(asking.number(), number, peers.size(), seconds)) {
                for (MoneyLock lock : open) {
                    testimony(peers.get(number), lock, seconds).addTo(asking.inquiry(), member, lock.id());
                }
            }
        }
        asking.inquiry().decide(jury).keySet().forEach(lock -> asking.took(lock, liarsPercent(jury)));
    }

    /**
     * Peers that still miss an honest payment when its gossip has ended take it from the jurors that they meet within a day. This stands
     * for the correction of balances in nodes. Liars deny the payment, and jurors that miss it too abstain.
     */
    void correct(MoneyLock lock, long seconds) {
        if (spec.without().contains(MoneyRule.VOUCH)) {
            return;
        }
        Predicate<Word> isComplete = word -> word.paidMicros() == word.capMicros();
        for (PaymentPeer asking : sometimesOffline) {
            Books books = asking.books(seconds);
            if (books.word(lock.id()).filter(isComplete).isPresent()) {
                continue;
            }
            Jury jury = jury(asking, seconds);
            Map<PeerId, Word> answers = new LinkedHashMap<>();
            for (PeerId member : jury.beliefMicros().keySet()) {
                int number = names.peer(member);
                if (number < 0) {
                    answers.put(member, new Word(0, 0));
                } else if (meet(asking.number(), number, seconds, AwakeTimes.DAY)) {
                    ledgers.word(peers.get(number), lock, seconds).ifPresent(word -> answers.put(member, word));
                }
            }
            Optional<Word> found = answers.values().stream()
                    .filter(isComplete)
                    .distinct()
                    .filter(word -> jury.finds(answers, word::equals, isComplete))
                    .findFirst();
            if (found.isPresent() && books.adopt(lock.id(), found.get())) {
                asking.took(lock.id(), liarsPercent(jury));
            }
        }
    }

    /** As in a small network of nodes, who believes fewer than its companions needs no more answers than it can get. */
    static Jury jury(PaymentPeer asking, long seconds) {
        long now = asking.clock(seconds);
        Belief belief = asking.belief();
        return Jury.of(asking.id(), belief, belief.othersBelieved(asking.id(), MoneySetup.COMPANIONS, now), now);
    }

    /** How much of the belief in a jury is in names of the attacker, rounded down. */
    private int liarsPercent(Jury jury) {
        double all = 0;
        double lying = 0;
        for (Map.Entry<PeerId, Long> member : jury.beliefMicros().entrySet()) {
            all += member.getValue();
            lying += names.peer(member.getKey()) < 0 ? member.getValue() : 0;
        }
        return (int) (100 * lying / Math.max(1, all));
    }

    /** Whether two can talk within some time: both are awake, and no division of the network is between them. */
    boolean meet(int one, int other, long seconds, long patience) {
        PaymentsSpec.News news = spec.news();
        long from = news.separates(one, other, peers.size(), seconds)
                ? news.splitAtSeconds() + news.splitSeconds()
                : seconds;
        return from <= seconds + patience && awake.meet(one, other, from, seconds + patience - from);
    }
}
