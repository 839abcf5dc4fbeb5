package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Judge;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A club whose nodes are checked after each input. Subclasses decide what happens to it, and end with the checks that they need. */
abstract sealed class World permits HonestWorld, CheatingWorld, OfficeWorld, Ambush {
    static final int DAYS = 30;
    static final long WITNESS_PAUSE_MILLIS = ProtocolRule.TESTIMONY_PAUSE.standard();

    /** What every world checks. */
    static final List<Claim> CLAIMS = List.of(
            Claim.MONEY_CONSERVED,
            Claim.EQUAL_LEDGERS,
            Claim.FIRM_PAYMENTS_STAY,
            Claim.WAITS_END,
            Claim.BOUNDED_LOSSES,
            Claim.NO_CRASH);

    /** Of the owners' commands that bring a club together again. */
    private static final int ROUNDS_MAX = 8;

    final Club club;
    final Draws draws;
    final Log log;
    final Script script;
    final Conservation conservation;
    final Owners owners;
    final PlainSums sums;
    final Losses losses;
    final Trade trade;

    /** The honest members that have not left for good. */
    final List<Member> present = new ArrayList<>();

    private final Verdict verdict;
    private @Nullable Transcript transcript;
    private final Map<Member, Integer> sides = new LinkedHashMap<>();
    private double lossRate;

    World(Club club, Log log) {
        this.club = club;
        this.draws = club.draws;
        this.log = log;
        this.script = log.script;
        this.conservation = new Conservation(log);
        this.owners = new Owners(club, log, conservation);
        this.verdict = new Verdict(log);
        this.sums = new PlainSums(log);
        this.losses = new Losses(club, log);
        this.trade = new Trade(club, log, sums, losses);
        club.setEncodes(draws.oneIn(8));
    }

    /** @throws Violation if a claim is broken */
    abstract void run();

    /** What it checks beside {@link #CLAIMS}. */
    List<Claim> ownClaims() {
        return List.of();
    }

    /** Call it once the members have joined. */
    final Transcript begin() {
        Transcript begun = new Transcript(club);
        transcript = begun;
        present.addAll(club.members);
        club.afterEachStatement((member, statement) -> {
            begun.add(statement);
            verdict.took(member, statement);
        });
        club.afterEachInput(member -> {
            verdict.step(member, conservation.step(member));
            losses.step(member);
        });
        return begun;
    }

    /** Starts the honest members of a network that the attacker has founded. It has yet to hand over. */
    final Attacker foundedByAttacker(int honest, int lying) {
        Identity founder = club.identity();
        while (club.members.size() < honest) {
            club.join(club.identity(), founder.id);
        }
        log.count(Count.CHEATING_HISTORIES, 1);
        Attacker attacker = new Attacker(club, begin(), founder, lying);
        conservation.granted(attacker.listed);
        return attacker;
    }

    /** Thirty days with splits, absences, restarts, lost messages and wrong clocks. */
    final void month(IntConsumer mishap) {
        script.move("loss", () -> {
            lossRate = draws.any(List.of(0.0, 0.0, 0.05));
            log.note(lossRate > 0 ? "links lose one message in twenty" : "links lose nothing");
        });
        script.move(
                "clocks",
                () -> present.forEach(
                        member -> member.setClockError(draws.oneIn(3) ? draws.below(600_000) - 300_000 : 0)));
        IntStream.range(0, DAYS).forEach(day -> script.move("day-" + day, () -> day(() -> mishap.accept(day))));
        club.setLossRate(0);
    }

    private void day(Runnable mishap) {
        long end = club.now() + Club.DAY;
        club.setLossRate(lossRate);
        script.move("sides", () -> {
            // Splits and absences often outlast the grace period.
            if (draws.oneIn(7)) {
                int count = draws.any(List.of(1, 1, 2, 3));
                present.forEach(member -> sides.put(member, draws.below(count)));
                log.note("the sides of the network are " + sides);
            }
        });
        script.move("links", this::relink);
        script.move("trades", () -> {
            for (int trades = draws.below(3); trades > 0; trades--) {
                club.run(draws.below(2 * Club.HOUR));
                Member payer = draws.any(present);
                if (!payer.neighbours().isEmpty()) {
                    trade.draw(payer, draws.any(payer.neighbours()));
                }
            }
        });
        script.move("closings", () -> trade.closeSome(present));
        script.move("restart", () -> {
            if (draws.oneIn(10)) {
                Member member = draws.any(present);
                log.note(member + " restarts");
                member.restart();
            }
        });
        mishap.run();
        club.run(end - club.now());
    }

    final void restore(Member member, Member.Backup backup) {
        log.note(member + " is restored from a backup");
        log.count(Count.RESTORES, 1);
        log.count(Count.RESTORED_STEWARDS, member.office().isSteward() ? 1 : 0);
        sums.restored(member);
        losses.restored(member);
        member.restore(backup);
        trade.repeatOrders(member);
    }

    /** Links most members of one side, and no others. */
    final void relink() {
        for (Member one : present) {
            for (Member other : present.subList(0, present.indexOf(one))) {
                if (!sides.getOrDefault(one, 0).equals(sides.getOrDefault(other, 0)) || draws.oneIn(8)) {
                    club.unlink(one, other);
                } else {
                    club.link(one, other);
                }
            }
        }
    }

    /** Links everybody for longer than any deadline, and checks that they agree. Nothing is handed over but by their own exchange. */
    final void heal() {
        log.note("all members are connected");
        List<Hash> held = present.stream()
                .flatMap(member -> PlainSums.facts(member.history()).stream())
                .filter(fact -> !(fact instanceof Testimony))
                .map(Fact::id)
                .toList();
        present.forEach(Member::dropOutsiders);
        club.linkAll(present);
        club.run(Club.HOUR);
        for (int round = 0; round < ROUNDS_MAX && (agree() || owners.readmit(present)); round++) {
            club.run(Club.HOUR);
        }
        // The longest deadline is that of a provider for a lock that does not count.
        club.run(club.rules().get(ProtocolRule.RISK_PERIOD) + Club.GRACE);
        Member first = present.getFirst();
        Claim claim = Claim.EQUAL_LEDGERS;
        claim.require(held.stream().allMatch(first::holds), "a statement has not reached " + first);
        for (Member member : present) {
            String pair = first + " and " + member;
            long wakeMillis = member.node().wakeMillis();
            claim.require(
                    wakeMillis == Long.MAX_VALUE,
                    member + " has not come to rest: it wakes in " + (wakeMillis - member.now()) / Club.HOUR
                            + " hours");
            claim.require(
                    first.term().equals(member.term()), pair + " follow the same steward, and are in different terms");
            claim.require(
                    first.node()
                            .archive()
                            .digest()
                            .equals(member.node().archive().digest()),
                    pair + " hold different statements");
            claim.require(
                    first.history()
                            .roll()
                            .listed()
                            .equals(member.history().roll().listed()),
                    pair + " list different members");
            requireEqualLedgers(first.history(), member.history(), pair);
        }
        conservation.end(draws.any(present));
    }

    private boolean agree() {
        boolean hadToChoose = owners.agree(present);
        if (hadToChoose && !log.counts().containsKey(Count.OWNERS_HAD_TO_AGREE)) {
            log.count(Count.OWNERS_HAD_TO_AGREE, 1);
        }
        return hadToChoose;
    }

    private static void requireEqualLedgers(History one, History other, String pair) {
        Claim.EQUAL_LEDGERS.require(
                PlainSums.balances(one.ledger()).equals(PlainSums.balances(other.ledger())),
                pair + " have different ledgers");
        Claim.EQUAL_LEDGERS.require(
                PlainSums.balances(one.firm()).equals(PlainSums.balances(other.firm())),
                pair + " have different firm ledgers");
    }

    /** Whatever was withheld or lost with a restore appears. Then the judge says what that has overturned. */
    final void judge(boolean isWithinAssumptions) {
        Transcript all = requireNonNull(transcript);
        Member first = present.getFirst();
        List<Statement> hidden = all.all().stream()
                .filter(statement -> present.stream().noneMatch(member -> member.holds(statement.id())))
                .toList();
        log.note(hidden.size() + " statements appear that no member has held");
        all.withNames(hidden).stream()
                .filter(statement -> !first.holds(statement.id()))
                .forEach(first::submit);
        heal();
        requireEqualLedgers(all.history, first.history(), "the judge and " + first);
        verdict.end(all.history, isWithinAssumptions);
        losses.end(first.ledger());
        log.count(Count.HISTORIES_WITHIN_THE_ASSUMPTIONS, isWithinAssumptions ? 1 : 0);
        log.count(Count.TERMS, all.history.offices().path().size() - 1);
        log.count(Count.CHANGES_OF_STEWARD, all.history.offices().handovers().size());
        log.count(Count.WITNESSES_CAUGHT, first.slots().doubleTestimonies().size());
        log.count(
                Count.CONTESTED_SLOTS,
                PlainSums.facts(first.history()).stream()
                        .flatMap(fact ->
                                fact instanceof Candidate candidate ? Stream.of(candidate.slot()) : Stream.empty())
                        .distinct()
                        .filter(slot -> first.slots().candidates(slot).size() > 1)
                        .count());
    }

    /** Checks {@link Claim#WAITS_END} after {@link #heal}. The steward's owner forces a term if its node says that anything waits. */
    final void endWaits() {
        Member steward = Owners.stewardAmong(present)
                .orElseThrow(() -> new Violation(Claim.WAITS_END, "no honest member is the steward"));
        for (Member member : present) {
            Claim.WAITS_END.require(
                    !member.office().isRestoring()
                            || !Club.ids(present).containsAll(member.office().unheardPeers()),
                    member + " still waits after a restore, although all have answered");
        }
        Optional<String> owed = Judge.owed(
                steward.history(),
                Club.ids(present.stream()
                        .filter(member -> !member.office().dutiesWait())
                        .toList()));
        Claim.WAITS_END.require(owed.isEmpty(), owed.orElse(""));
        Optional<Obstacle.Kind> worst = Obstacle.all(steward.history()).values().stream()
                .map(Obstacle::kind)
                .max(Comparator.naturalOrder());
        if (worst.isPresent()) {
            Count wait = steward.office().dutiesWait()
                    ? Count.WAITS_AFTER_A_RESTORE
                    : switch (worst.get()) {
                        case TESTIMONY -> Count.WAITS_FOR_ABSENT_WITNESSES;
                        case SIGN_OFFS -> Count.WAITS_FOR_SIGN_OFFS;
                        case SPLIT -> Count.WAITS_IN_A_SPLIT;
                        case DIVIDED -> Count.WAITS_WITH_DIVIDED_SIGN_OFFS;
                    };
            log.count(wait, 1);
            log.note(steward + " forces a term, which ends " + wait);
            steward.propose(
                    Stream.concat(Stream.of(steward.id), Club.ids(present).stream())
                            .distinct()
                            .toList(),
                    true);
            heal();
            Claim.WAITS_END.require(
                    Obstacle.all(steward.history()).isEmpty(), "a forced term has left something undecided");
        }
        Claim.WAITS_END.require(!steward.office().lags(), steward + " waits for something that a term names");
    }
}
