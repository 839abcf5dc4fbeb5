package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Grace;
import io.omerta.protocol.money.Inquiry;
import io.omerta.protocol.money.Jury;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Opening;
import io.omerta.protocol.money.Word;
import io.omerta.protocol.money.catchup.Question;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a peer learns what happened while it slept: whom it asks about what and when, and what its books take from the answers. Locks
 * of the last day come by gossip, and an {@link Inquiry} finds what became of them; for older ones there are {@link ToldBalances}.
 * Every node also compares all balances once a day.
 */
final class CatchingUp {

    /** Locks, and accounts, of one question: ASKED_MAX of transaction 03, less one for the mark of abstentions or the own account. */
    private static final int ASKED_MAX = 63;

    /** QUERY_TIMEOUT of transaction 03: liars must not decide by answering first. */
    private static final long ANSWER_SECONDS = 30;

    /** After a question that brought nothing new. */
    private static final long AGAIN_SECONDS = 600;

    /** After a nap, until gossip has brought what there is. */
    private static final long GOSSIP_SECONDS = 180;

    private final MoneyNode node;
    private final Hearing hearing;
    private final Inquiry inquiry;
    private final ToldBalances balances;
    private final StandIns standIns;
    private final Freshness freshness;

    /** Whether the locks of the open question count with those who have answered; empty where one abstains. */
    private final Map<PeerId, Map<Hash, Optional<Boolean>>> votes = new LinkedHashMap<>();

    private @Nullable Question asked;
    private List<PeerId> doubted = List.of();
    private long askedSeconds;
    private long dueSeconds;
    private long tickedSeconds;
    private long backSeconds;
    private long sweptSeconds;
    private long comparedSeconds;
    private long longestNapSeconds;
    private int turn;

    CatchingUp(MoneyNode node, Hearing hearing) {
        this.node = node;
        this.hearing = hearing;
        this.inquiry = new Inquiry(node.books());
        this.freshness = new Freshness(node);
        this.standIns = new StandIns(node, freshness);
        this.balances = new ToldBalances(node, hearing, freshness);
        this.comparedSeconds = node.setup().fromMillis() / 1000;
    }

    /** The peer is awake, and last was so long ago; the first time, the money of the network is so old. */
    void woke(long napSeconds) {
        freshness.woke(napSeconds);
        longestNapSeconds = Math.max(longestNapSeconds, napSeconds);
        if (napSeconds > MoneyTerms.DAY) {
            balances.slept(napSeconds);
        }
        sweptSeconds = 0;
    }

    /** Whether there may be locks that it has never heard of, and never will. */
    boolean hasGap() {
        return longestNapSeconds > MoneyTerms.DAY;
    }

    /** Whether it has ever been away for more than an hour, or has joined later than that. */
    boolean hasSlept() {
        return longestNapSeconds > MoneyTerms.HOUR;
    }

    /** An account seems to lack a lock, or money. */
    void doubt(PeerId account) {
        if (hasSlept() && node.terms().rules().contains(MoneyRule.VOUCH) && balances.doubt(account)) {
            dueSeconds = 0;
        }
    }

    /** A new lock may follow one that is the last only here, and spend what was spent long ago. */
    void heard(MoneyLock lock) {
        survey(Stream.of(lock.provider()));
        if (lock.keptUntilSeconds() < node.nowSeconds() && node.terms().has(MoneyRule.VOUCH)) {
            watchParties(lock); // its claims are no longer gossiped
        }
        if (hasGap()
                && (!balances.isCompared(lock.account())
                        || lock.provider().equals(node.identity().peerId()))) {
            doubt(lock.account());
        }
    }

    /** A lock outside the ledger can still move money, which only the jury can tell. */
    void watchParties(MoneyLock lock) {
        Stream.of(List.of(lock.account(), lock.provider()), lock.witnesses(), lock.meters())
                .flatMap(List::stream)
                .forEach(party -> balances.watch(party, node.nowSeconds()));
    }

    /** An account that never signs a lock again would keep what it had before the gap, such as a founder its whole grant. */
    private void survey(Stream<PeerId> accounts) {
        if (hasGap() && node.terms().rules().contains(MoneyRule.VOUCH)) {
            accounts.forEach(balances::survey);
        }
    }

    /** Whether to tell others what an account has; if this peer cannot know, it asks first. */
    boolean vouchesFor(PeerId account) {
        if (freshness.isStale(account) || (hasGap() && !balances.isCompared(account))) {
            doubt(account);
            return false;
        }
        // Lying jurors must not silence a node that was always online.
        return !hasSlept() || !balances.differs(account);
    }

    boolean isSure(Hash lock) {
        return inquiry.isSure(lock);
    }

    void tick() {
        long now = node.nowSeconds();
        if (now - tickedSeconds > Presence.SILENCE_SECONDS) {
            inquiry.forget();
            asked = null;
            backSeconds = now;
        }
        tickedSeconds = now;
        freshness.tick();
        if (asked != null && now - askedSeconds >= ANSWER_SECONDS) {
            asked = null;
            countVotes();
            Jury trusted = node.jury();
            node.disputes().decide(trusted);
            Jury jury = standIns.answeredBy(votes.keySet(), trusted);
            Map<Hash, Word> adopted = inquiry.decide(jury);
            adopted.keySet().forEach(this::record);
            // Balances are compared only once locks explain nothing more.
            if (!adopted.isEmpty() || balances.decide(doubted, jury)) {
                dueSeconds = 0;
            }
        }
        boolean sweeps = now - sweptSeconds >= MoneyTerms.HOUR;
        if (sweeps) {
            sweptSeconds = now;
            hearing.lines().waitingAccounts().forEach(this::doubt);
            doubt(node.identity().peerId());
            survey(Stream.concat(node.books().accounts(), node.presence().neighbours().stream()));
        }
        if ((now - comparedSeconds >= MoneyTerms.DAY || (sweeps && hasJurorReturned()))
                && node.terms().has(MoneyRule.VOUCH)
                && node.terms().has(MoneyRule.KNOWN_NEIGHBOUR)) {
            comparedSeconds = now;
            balances.compareAll();
        }
    }

    /** A juror that was silent beyond the grace period may have been on the other side of a partition. */
    private boolean hasJurorReturned() {
        long grace = Grace.leastSeconds(node.terms(), node.nowSeconds());
        return node.jurors().stream().anyMatch(juror -> node.presence().hasReturned(juror, grace, comparedSeconds));
    }

    /** What to ask now, if anything. */
    Optional<Question> question() {
        long now = node.nowSeconds();
        if (asked != null || now < dueSeconds) {
            return Optional.empty();
        }
        boolean isJustBack = now - backSeconds <= GOSSIP_SECONDS;
        dueSeconds = isJustBack ? now : now + AGAIN_SECONDS;
        List<Hash> locks = locks();
        // After a short nap its own hour settles most of what seems to lack.
        boolean compares = !isJustBack && (hasGap() || now - backSeconds > MoneyTerms.HOUR + AGAIN_SECONDS);
        doubted = compares ? balances.next(ASKED_MAX) : List.of();
        if (locks.isEmpty() && doubted.isEmpty()) {
            return Optional.empty();
        }
        Jury jury = node.jury();
        List<PeerId> members = Stream.concat(
                        jury.beliefMicros().keySet().stream().filter(node::mayAnswer), standIns.toAsk(jury).stream())
                .distinct()
                .toList();
        if (members.isEmpty()) {
            standIns.answeredBy(Collections.emptySet(), jury);
            return Optional.empty();
        }

        // With an account in the question there is a word also from those with whom none of the locks stands.
        List<PeerId> accounts = Stream.concat(
                        doubted.stream(), Stream.of(node.identity().peerId()))
                .distinct()
                .toList();
        asked = new Question(members, locks, accounts);
        askedSeconds = now;
        votes.clear();
        if (locks.isEmpty() || !node.terms().has(MoneyRule.ABSTAIN)) {
            return Optional.of(asked);
        }
        List<Hash> marked = Stream.concat(locks.stream(), Stream.of(JurorAnswer.ABSTENTIONS))
                .toList();
        return Optional.of(new Question(members, marked, accounts));
    }

    /** First those that it would serve for; the others in turns, so that none stands in the way for ever. */
    private List<Hash> locks() {
        List<MoneyLock> missed = new ArrayList<>(inquiry.open());
        if (missed.size() > ASKED_MAX) {
            Collections.rotate(missed, -turn);
            turn = (turn + ASKED_MAX) % missed.size();
        }
        return Stream.of(
                        ids(node.dealings().unrelied()),
                        node.disputes().toAsk(),
                        ids(missed),
                        ids(node.dealings().unconfirmed()))
                .flatMap(List::stream)
                .distinct()
                .limit(ASKED_MAX)
                .toList();
    }

    private static List<Hash> ids(List<MoneyLock> locks) {
        return locks.stream().map(MoneyLock::id).toList();
    }

    /**
     * Takes an answer. Of a lock that was asked about and has no word in it, it says that it neither stands nor counts: a lock without
     * money behind it is not even in the books.
     */
    void hear(PeerId witness, JurorAnswer answer, Map<PeerId, ToldBalances.Balance> told) {
        if (asked == null || !asked.witnesses().contains(witness)) {
            return;
        }
        Map<Hash, Optional<Boolean>> vote = new LinkedHashMap<>();
        for (Hash lock : asked.locks()) {
            if (answer.missed().contains(lock)) {
                inquiry.abstain(witness, lock);
            } else {
                inquiry.hear(
                        witness,
                        lock,
                        answer.words().get(lock),
                        answer.confirmed().containsKey(lock));
            }
            vote.put(lock, answer.vote(lock));
            if (answer.vote(lock).orElse(false)) {
                node.disputes().confirmedBy(witness, lock);
            }
        }
        votes.put(witness, vote);
        if (!told.isEmpty()) {
            freshness.told();
        }
        told.forEach((account, balance) -> balances.hear(witness, account, balance));
    }

    private void countVotes() {
        HeardWords heard = node.words();
        votes.forEach((witness, vote) -> vote.forEach((lock, isCounted) ->
                isCounted.ifPresentOrElse(yes -> heard.hear(witness, lock, yes), () -> heard.abstain(witness, lock))));
    }

    /** If this is the lock that the jury has named as an account's last, the account begins anew with it, and with nothing beside. */
    void offer(Statement statement) {
        RestoredAccount.of(node).received(statement);
        if (!statement.isLock()) {
            return;
        }
        MoneyLock lock = statement.lock();
        if (balances.lacks(lock)
                && RestoredAccount.of(node).mayOpenWith(lock)
                && statement.isGenuine(lock)
                && lock.isWellFormed(node.terms())
                && !balances.dismisses(lock)
                && hearing.lines().line(lock).noneMatch(this::isServed)) {
            beginWith(statement);
        }
    }

    /** To forget such a lock would end its session unpaid, although it counts with the jury: the account begins anew after it. */
    private boolean isServed(MoneyLock lock) {
        Held held = node.held(lock.id());
        return lock.provider().equals(node.identity().peerId())
                && node.nowSeconds() <= lock.deadlineSeconds()
                && held != null
                && !held.isClosed();
    }

    private void beginWith(Statement signed) {
        MoneyLock lock = signed.lock();
        long now = node.nowSeconds();
        // What became of a lock whose claims nobody passes on is in the balances.
        long cap = now > lock.keptUntilSeconds() ? 0 : lock.amountMicros();
        long micros = cap + node.books().chargeMicros(lock);
        Opening opening =
                new Opening(lock.account(), lock.before(), micros, micros, false, false, List.of(), List.of());
        node.write(MoneyEntry.of(MoneyEntry.Kind.OPENED, now, ByteString.of(OpeningForm.CODEC.encode(opening))));
        hearing.open(opening);
        for (Held earlier : node.held().all()) {
            if (earlier.lock.account().equals(lock.account())) {
                watchParties(earlier.lock);
            }
        }
        hearing.begin(signed, now);
        node.books().adopt(lock.id(), new Word(0, cap));
        record(lock.id());
        balances.opened(lock.account());
    }

    private void record(Hash lock) {
        Held held = node.held(lock);
        Word word = node.books().word(lock).orElse(null);
        if (held != null && word != null) {
            byte[] bytes = ByteBuffer.allocate(Hash.BYTES + Long.BYTES)
                    .put(lock.toByteArray())
                    .putLong(word.capMicros())
                    .array();
            MoneyEntry entry = new MoneyEntry(
                    MoneyEntry.Kind.ADOPTED,
                    node.books().nowSeconds(),
                    ByteString.of(bytes),
                    word.paidMicros(),
                    List.of());
            held.adopt(entry);
            node.write(entry);
        }
    }

    void restore(MoneyEntry entry) {
        switch (entry.kind()) {
            case UNANSWERED -> standIns.restore(entry);
            case STALE -> freshness.restore(entry);
            default -> restoreFinding(entry);
        }
    }

    private void restoreFinding(MoneyEntry entry) {
        node.books().advance(entry.seconds() - 1);
        byte[] bytes = entry.statement().toByteArray();
        if (entry.kind() == MoneyEntry.Kind.CORRECTED) {
            balances.correct(entry);
        } else if (bytes.length == Hash.BYTES + Long.BYTES) {
            Held held = node.held(Hash.of(Arrays.copyOf(bytes, Hash.BYTES)));
            if (held != null) {
                held.adopt(entry);
                node.books()
                        .adopt(
                                held.lock.id(),
                                new Word(entry.micros(), ByteBuffer.wrap(bytes).getLong(Hash.BYTES)));
            }
        }
    }

    List<MoneyEntry> checkpoint() {
        return Stream.of(balances.checkpoint(), standIns.checkpoint(), freshness.checkpoint())
                .flatMap(List::stream)
                .toList();
    }
}
