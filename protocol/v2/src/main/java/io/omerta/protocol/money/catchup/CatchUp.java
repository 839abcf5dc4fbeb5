package io.omerta.protocol.money.catchup;

import io.omerta.protocol.money.Grace;
import io.omerta.protocol.money.MoneyClock;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.books.Inquiry;
import io.omerta.protocol.money.books.Jury;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.ledger.Absences;
import io.omerta.protocol.money.ledger.Ledger;
import io.omerta.protocol.money.ledger.RestoreGuard;
import io.omerta.protocol.money.risk.Presence;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a node asks its jury, and about what. {@link Inquiry} turns answers about locks into findings, and {@link BalanceReview}
 * those about accounts. Questions and requests are returned to the owner, which sends them.
 */
public final class CatchUp {
    /** ASKED_MAX of transaction 03, less one for the marker of abstentions or the own account. */
    private static final int ASKED_MAX = 63;

    /** After a question that brought nothing new. */
    private static final long AGAIN_SECONDS = 600;

    /** After a pause, until gossip has brought what it can. */
    private static final long GOSSIP_SECONDS = 180;

    private @Nullable Round round;
    private long dueSeconds;
    private long tickedSeconds;
    private long resumedSeconds;
    private long sweptSeconds;
    private long comparedAllSeconds;
    private int turn;

    private final Ledger ledger;
    private final Risk risk;
    private final Answers answers;
    private final MoneyClock clock;
    private final MoneyTerms terms;
    private final Absences absences;
    private final Inquiry inquiry;
    private final DoubtedAccounts doubts;
    private final Freshness freshness;
    private final StandIns standIns;
    private final Disputes disputes;
    private final Openings openings;
    private final LaggingJurors lagging;
    private final BalanceReview review;
    private final LateClaims lateClaims;
    private final AncestorIncome ancestorIncome;
    private final DifferingJurors differing = new DifferingJurors();

    public CatchUp(Ledger ledger, RestoreGuard restore, Risk risk, Answers answers, Journal journal, MoneyClock clock) {
        this.ledger = ledger;
        this.risk = risk;
        this.answers = answers;
        this.clock = clock;
        this.terms = ledger.books().terms();
        this.absences = ledger.absences();
        this.inquiry = new Inquiry(ledger.books());
        this.doubts = new DoubtedAccounts(ledger, clock);
        this.freshness = new Freshness(ledger, restore, risk, journal, clock);
        this.standIns = new StandIns(ledger.books(), risk, freshness, journal, clock);
        this.disputes = new Disputes(ledger, risk, journal, clock);
        this.openings = new Openings(ledger, restore, doubts, freshness, clock);
        this.lagging = new LaggingJurors(ledger, doubts, journal, clock);
        this.lateClaims = new LateClaims(ledger, journal, clock);
        this.ancestorIncome = new AncestorIncome(ledger, doubts, journal, clock);
        this.review = new BalanceReview(ledger, doubts, openings, freshness, disputes, lagging, ancestorIncome, clock);
        this.comparedAllSeconds = risk.trust().settings().foundedSeconds();
    }

    public Disputes disputes() {
        return disputes;
    }

    public Openings openings() {
        return openings;
    }

    public AncestorIncome ancestorIncome() {
        return ancestorIncome;
    }

    // ---- Reasons to ask

    public void cameOnline(long absentSeconds) {
        freshness.cameOnline(absentSeconds);
        if (absentSeconds > MoneyTerms.DAY) {
            doubts.reset(absentSeconds);
        }
        sweptSeconds = 0;
    }

    /** An account seems to lack a lock or money. A node that was never offline trusts its own ledger. */
    public void doubt(PeerId account) {
        if (absences.wasOffline() && terms.has(MoneyRule.VOUCH) && doubts.add(account)) {
            dueSeconds = 0;
        }
    }

    /** After a gap, a new lock may follow one that is the last only here, and spend what was spent long ago. */
    public void accepted(MoneyLock lock) {

        if (lock.keptUntilSeconds() < clock.seconds() && terms.has(MoneyRule.VOUCH)) {
            watchParties(lock); // its claims are no longer gossiped
        }
        if (absences.hasGap()
                && (!doubts.isCompared(lock.account()) || lock.provider().equals(ledger.self()))) {
            doubt(lock.account());
        }
    }

    /** A lock moves money in a way that only the jury can tell. */
    public void watchParties(MoneyLock lock) {
        doubts.watchParties(lock);
    }

    /** At each tick, after {@link #decide}: queues the hourly and daily comparisons. */
    public void schedule() {
        long now = clock.seconds();
        freshness.review();
        boolean isHourly = now - sweptSeconds >= MoneyTerms.HOUR;
        if (isHourly) {
            sweptSeconds = now;
            ledger.waiting().accounts().forEach(this::doubt);
            doubt(ledger.self());
            // An account that never signs again would keep what it had before the gap.
            if (absences.hasGap() && terms.has(MoneyRule.VOUCH)) {
                ledger.books().accounts().forEach(doubts::survey);
                risk.presence().neighbours().forEach(doubts::survey);
                unknownMembers().forEach(doubts::survey);
            }
        }
        // A node that was online may still have been cut off, together with a neighbour.
        boolean isDue = now - comparedAllSeconds >= MoneyTerms.DAY || (isHourly && hasJurorReturned());
        if (isDue && terms.has(MoneyRule.VOUCH) && terms.has(MoneyRule.KNOWN_NEIGHBOUR)) {
            comparedAllSeconds = now;
            doubts.addAll();
            unknownMembers().forEach(doubts::add);
        }
    }

    /** A member that was only paid, and only while this node was away, appears in no lock that gossip still carries. */
    private Stream<PeerId> unknownMembers() {
        return freshness.needsRepair()
                ? risk.known().jurorsAndMembers().stream()
                        .filter(risk.known()::isListed)
                        .filter(doubts::isUnknown)
                : Stream.empty();
    }

    /** A juror that was silent beyond the grace period may have been on the other side of a partition. */
    private boolean hasJurorReturned() {
        long grace = Grace.leastSeconds(terms, clock.seconds());
        return risk.trust().jurors().stream()
                .anyMatch(juror -> risk.presence().hasReturned(juror, grace, comparedAllSeconds));
    }

    // ---- Questions

    /** What to ask now, if anything. */
    public Optional<Question> question() {
        long now = clock.seconds();
        if (round != null || now < dueSeconds) {
            return Optional.empty();
        }
        boolean isJustBack = now - resumedSeconds <= GOSSIP_SECONDS;
        dueSeconds = isJustBack ? now : now + AGAIN_SECONDS;
        List<Hash> locks = locksToAsk();
        // After a short absence, the node's own hour confirms most of what seems to be missing.
        boolean compares = !isJustBack && (absences.hasGap() || now - resumedSeconds > Difference.LAG_SECONDS);
        List<PeerId> accounts = compares ? doubts.next(ASKED_MAX) : List.of();
        if (locks.isEmpty() && accounts.isEmpty()) {
            return Optional.empty();
        }
        Jury jury = risk.trust().jury();
        Stream<PeerId> jurors = jury.beliefMicros().keySet().stream()
                .filter(juror -> risk.presence().mayAnswer(juror, now));
        List<PeerId> asked =
                Stream.concat(jurors, standIns.toAsk(jury).stream()).distinct().toList();
        if (asked.isEmpty()) {
            standIns.answeredBy(Collections.emptySet(), jury);
            return Optional.empty();
        }
        round = new Round(asked, locks, accounts, now);
        return Optional.of(round.question(ledger.self(), terms.has(MoneyRule.ABSTAIN)));
    }

    /** Locks that the node serves come first. Missed ones take turns, so that none blocks the others. */
    private List<Hash> locksToAsk() {
        List<MoneyLock> missed = new ArrayList<>(inquiry.open());
        if (missed.size() > ASKED_MAX) {
            Collections.rotate(missed, -turn);
            turn = (turn + ASKED_MAX) % missed.size();
        }
        return Stream.of(
                        ids(risk.provider().awaitingJury()),
                        disputes.toAsk(),
                        ids(missed),
                        ids(risk.trades().awaitingJury()))
                .flatMap(List::stream)
                .distinct()
                .limit(ASKED_MAX)
                .toList();
    }

    private static List<Hash> ids(List<MoneyLock> locks) {
        return locks.stream().map(MoneyLock::id).toList();
    }

    // ---- Answers

    /** Takes a peer's answer. It counts towards a finding only if the open question went to that peer. */
    public void receive(PeerId juror, JurorAnswer answer, Map<PeerId, Balance> balances) {
        answers.addWords(juror, answer.words());
        if (round == null || !round.add(juror, answer)) {
            return;
        }
        for (Hash lock : round.locks()) {
            answer.on(lock).addTo(inquiry, juror, lock);
            if (answer.vote(lock).orElse(false)) {
                disputes.confirmedBy(juror, lock);
            }
        }
        if (!balances.isEmpty()) {
            freshness.reported();
        }
        balances.forEach((account, balance) -> {
            review.receive(juror, account, balance);
            if (!doubts.isUnknown(account)) {
                differing.note(juror, account, ownBalance(account), balance, clock.seconds());
            }
        });
    }

    /** At each tick: applies the findings of a question whose time is over, and returns the locks to request from neighbours. */
    public List<Hash> decide() {
        long now = clock.seconds();
        if (now - tickedSeconds > Presence.SILENCE_SECONDS) {
            inquiry.forget();
            round = null;
            resumedSeconds = now;
        }
        tickedSeconds = now;
        freshness.tick();
        if (risk.online().lastOnlineSeconds() == now) {
            ancestorIncome.tick();
        }
        Round ended = round;
        if (ended == null || !ended.isOver(now)) {
            return List.of();
        }
        round = null;
        return applyFindings(ended);
    }

    private List<Hash> applyFindings(Round ended) {
        ended.countVotes(answers);
        Jury trusted = risk.trust().jury();
        disputes.decide(trusted);
        Jury jury = standIns.answeredBy(ended.answered(), trusted);
        Set<Hash> adopted = inquiry.decide(jury).keySet();
        adopted.forEach(ledger::recordFinding);
        if (!adopted.isEmpty()) {
            // Balances are compared only once locks explain nothing more.
            dueSeconds = 0;
            return List.of();
        }
        BalanceReview.Result result = review.decide(ended.accounts(), jury);
        if (result.asksAgain()) {
            dueSeconds = 0;
        }
        return result.lacked();
    }

    /** Once an hour, after the ledger was pruned. */
    public void prune() {
        answers.prune();
    }

    // ---- As a juror

    /** This node's answer about locks, as transaction 03 sends it. */
    public ValueList answer(List<Hash> locks) {
        return JurorAnswer.write(ledger.books(), inquiry, risk.online().isOnline(), locks);
    }

    /** This node's answer about an account. If it cannot know, it gives none and asks its own jury. */
    public Optional<Balance> report(PeerId account) {
        if (isUnverified(account)) {
            doubt(account);
            return Optional.empty();
        }
        // After an opening, a balance is too low until the income that the node confirms by itself has had its hour.
        boolean isInRepair = doubts.differs(account) || (openings.areRecent() && doubts.isUnsettled(account));
        // A lower balance may come from a juror that lacks a payment. It can learn of that only if this node keeps
        // reporting.
        isInRepair &= openings.areRecent() || !freshness.isCurrent(account) || !doubts.isReportedLower(account);
        // Others confirm such a claim within an hour. This node learns of that only at its next comparison.
        isInRepair |= ledger.hasClaimOnAncestor(account, clock.seconds() - Openings.RECENT_SECONDS);
        isInRepair |= doubts.expectsIncome(account);
        // Lying jurors must not silence a node that was always online.
        if (absences.wasOffline() && isInRepair) {
            return Optional.empty();
        }
        return Optional.of(ownBalance(account));
    }

    private Balance ownBalance(PeerId account) {
        return new Balance(
                ledger.lastConfirmed(account), Math.max(0, ledger.books().own().freeMicros(account)));
    }

    /** Whether an account has yet to be compared with the jury after a long absence. */
    public boolean isUnverified(PeerId account) {
        return freshness.isStale(account) || (absences.hasGap() && !doubts.isCompared(account));
    }

    /** Whether a juror has reported any balance since the node came online. */
    public boolean hasReports() {
        return freshness.hasReports();
    }

    /** Until when a returned node reports no unverified balances; in the past if it is not stale. */
    public long staleUntilSeconds() {
        return freshness.staleUntilSeconds();
    }

    /** See {@link DifferingJurors}. */
    public List<DifferingJurors.Disagreement> disagreements() {
        return differing.lasting(clock.seconds());
    }

    /** How far the balances exceed the money supply, not counting deposits. 0 shortly after an opening, when that is normal. */
    public long excessMicros() {
        return openings.areRecent() ? 0 : Math.max(0, -ledger.books().unassignedMicros());
    }

    public LateClaims lateClaims() {
        return lateClaims;
    }

    /** See {@link OwnDeductions}. */
    public long deductedMicros() {
        return review.deductions.micros(clock.seconds());
    }

    // ---- Journal

    public void replay(CatchUpEntry entry) {
        if (entry instanceof CatchUpEntry.Corrected corrected) {
            review.correct(corrected);
        } else if (entry instanceof CatchUpEntry.JuryAbsence absence) {
            standIns.replay(absence);
        } else if (entry instanceof CatchUpEntry.Stale stale) {
            freshness.replay(stale);
        } else if (entry instanceof CatchUpEntry.Agreed agreed) {
            freshness.replay(agreed);
        } else if (entry instanceof CatchUpEntry.Deducted deducted) {
            review.deductions.replay(deducted);
        } else if (entry instanceof CatchUpEntry.LateClaim late) {
            lateClaims.replay(late);
        } else if (entry instanceof CatchUpEntry.Raised raised) {
            doubts.noteRaised(raised.account(), raised.seconds());
        } else if (entry instanceof CatchUpEntry.Expected expected) {
            ancestorIncome.apply(expected);
        } else if (entry instanceof CatchUpEntry.Lagging lag) {
            lagging.apply(lag);
        } else {
            disputes.apply((CatchUpEntry.Dispute) entry);
        }
    }

    public void checkpoint(Checkpoint out) {
        disputes.checkpoint(out);
        doubts.checkpoint(out);
        standIns.checkpoint(out);
        freshness.checkpoint(out);
        lagging.checkpoint(out);
        review.deductions.checkpoint(out);
        lateClaims.largest().ifPresent(out::add);
    }
}
