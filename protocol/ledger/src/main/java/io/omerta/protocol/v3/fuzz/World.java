package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A drawn month of a club with splits, absences, restarts, lost messages and wrong clocks. Subclasses add mishaps and judge the end. */
abstract sealed class World permits HonestWorld, CheatingWorld {
    static final int DAYS = 30;

    final Club club;
    final Draws draws;
    final Log log;
    final Conservation conservation;
    final Firmness firmness;
    final PlainSums sums;
    final Losses losses;
    final Trade trade;

    /** The honest members that have not left for good. */
    final List<Member> present = new ArrayList<>();

    private final Map<Member, Integer> sides = new LinkedHashMap<>();

    World(Club club, Log log) {
        this.club = club;
        this.draws = club.draws;
        this.log = log;
        this.conservation = new Conservation(log);
        this.firmness = new Firmness(club, log);
        this.sums = new PlainSums(log);
        this.losses = new Losses(club, log);
        this.trade = new Trade(club, log, sums, losses);
        club.setEncodes(draws.oneIn(8));
    }

    abstract void mishap(int day);

    /** @throws Violation if a claim is broken */
    abstract void judge();

    final void run() {
        double lossRate = draws.any(List.of(0.0, 0.0, 0.05));
        log.note(lossRate > 0 ? "links lose one message in twenty" : "links lose nothing");
        present.forEach(member -> member.setClockError(draws.oneIn(3) ? draws.below(600_000) - 300_000 : 0));
        club.afterEachInput(this::check);
        for (int day = 0; day < DAYS; day++) {
            long end = club.now() + Club.DAY;
            club.setLossRate(lossRate);
            // Splits and absences often outlast the grace period.
            if (draws.oneIn(7)) {
                int count = draws.any(List.of(1, 1, 2, 3));
                present.forEach(member -> sides.put(member, draws.below(count)));
                log.note("the sides of the network are " + sides);
            }
            relink();
            for (int trades = draws.below(3); trades > 0; trades--) {
                club.run(draws.below(2 * Club.HOUR));
                Member payer = draws.any(present);
                if (!payer.neighbours().isEmpty()) {
                    trade.draw(payer, draws.any(payer.neighbours()));
                }
            }
            trade.closeSome(present);
            if (draws.oneIn(10)) {
                Member member = draws.any(present);
                log.note(member + " restarts");
                member.restart();
            }
            mishap(day);
            club.run(end - club.now());
        }
        club.setLossRate(0);
        judge();
    }

    private void check(Member member) {
        if (conservation.step(member)) {
            firmness.changed(member);
        }
        losses.step(member);
        if (member.node().history().members().steward().equals(member.id)) {
            firmness.watchSplits(member);
        }
    }

    final void restore(Member member, Member.Backup backup) {
        log.note(member + " is restored from a backup");
        log.count(Count.RESTORES, 1);
        sums.restored(member);
        losses.restored(member);
        member.restore(backup);
    }

    /** If the member is a witness, it counts as lying in unsealed slots. */
    final void restoreAsUnreliable(Member member, Member.Backup backup) {
        firmness.replaces(member.id, club.members);
        // So does a restored steward that still waits for it: it may forget what it alone would have told that steward.
        club.members.stream()
                .filter(other -> other.node().office().isSteward()
                        && other.node().office().unheardPeers().contains(member.id))
                .forEach(steward -> firmness.replaces(steward.id, club.members));
        restore(member, backup);
        firmness.restored(member, club.members);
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

    /** The steward's owner does what its node asks for, and nothing else. Everybody who will ever come back is connected. */
    private void actAsOwner(Member member) {
        Members newest = member.roll().list().members();
        if (!newest.steward().equals(member.id)) {
            return;
        }
        if (member.node().office().listWarning().isPresent()) {
            log.note(member + " is warned that its member list names a lost head, and signs another");
            log.count(Count.LISTS_WITH_A_LOST_HEAD, 1);
            member.run(node -> node.office().confirmRestore(member.now()));
            member.run(node -> node.follow(
                    node.office().withoutMissingHeads(), member.roll().listed()::contains, member.now()));
            member.signList(newest.witnesses(), member.roll().listed());
        } else if (!Club.ids(present).containsAll(member.node().office().unheardPeers())) {
            log.note(member + " waits for a member that has left, so its owner confirms the restore");
            member.run(node -> node.office().confirmRestore(member.now()));
        }
    }

    /**
     * Hosts report two lists with one number, and keep their own. The members then appoint the steward of one, and all
     * follow that. Witnesses that it leaves out are replaced ones.
     */
    private void appointAfterAConflict() {
        Club.Roll kept = present.get(0).roll();
        if (present.stream().allMatch(member -> member.roll().equals(kept))) {
            return;
        }
        List<PeerId> witnesses = kept.list().members().witnesses();
        Claim.EQUAL_LEDGERS.require(
                present.stream().allMatch(member -> member.roll().number() == kept.number()),
                "the newest member list has not spread");
        log.note("two member lists have the number " + kept.number() + ", so the members appoint "
                + club.name(witnesses.get(0)));
        log.count(Count.CONFLICTING_LISTS, 1);
        present.stream()
                .flatMap(member -> member.roll().list().members().witnesses().stream())
                .filter(witness -> !witnesses.contains(witness))
                .forEach(witness -> firmness.replaces(witness, present));
        present.forEach(member -> member.follow(kept));
        club.run(Club.HOUR);
    }

    /** Links everybody for longer than any deadline, and checks that they agree. Nothing is handed over but by their own exchange. */
    final void heal() {
        log.note("all members are connected");
        List<Hash> held = present.stream()
                .flatMap(member -> PlainSums.facts(member.node().history()).stream())
                .filter(fact -> !(fact instanceof Testimony))
                .map(Fact::id)
                .toList();
        present.forEach(Member::dropOutsiders);
        club.linkAll(present);
        club.run(Club.HOUR);
        appointAfterAConflict();
        present.forEach(this::actAsOwner);
        // The longest deadline is that of a provider for a lock that does not count.
        club.run(Belief.RISK_SECONDS * Club.SECOND + Club.GRACE);
        Member first = present.get(0);
        Claim claim = Claim.EQUAL_LEDGERS;
        claim.require(held.stream().allMatch(first::holds), "a statement has not reached " + first);
        for (Member member : present) {
            String pair = first + " and " + member;
            claim.require(
                    member.node().office().listWarning().isEmpty(), member + " does not follow the newest member list");
            claim.require(
                    !member.node().office().isSteward()
                            || member.node().office().unheardPeers().isEmpty(),
                    member + " still waits for its peers after a restore");
            long wakeMillis = member.node().wakeMillis();
            claim.require(
                    wakeMillis == Long.MAX_VALUE,
                    member + " has not come to rest: it wakes in " + (wakeMillis - member.now()) / Club.HOUR
                            + " hours");
            claim.require(
                    first.node()
                            .archive()
                            .digest()
                            .equals(member.node().archive().digest()),
                    pair + " hold different statements");
            claim.require(
                    PlainSums.balances(first.ledger()).equals(PlainSums.balances(member.ledger())),
                    pair + " have different ledgers");
            claim.require(
                    PlainSums.balances(first.firm()).equals(PlainSums.balances(member.firm())),
                    pair + " have different firm ledgers");
        }
        conservation.end(draws.any(present));
        losses.end(first.ledger());
        log.count(Count.WITNESSES_CAUGHT, first.slots().doubleTestimonies().size());
        log.count(
                Count.CONTESTED_SLOTS,
                PlainSums.facts(first.node().history()).stream()
                        .flatMap(fact ->
                                fact instanceof Candidate candidate ? Stream.of(candidate.slot()) : Stream.empty())
                        .distinct()
                        .filter(slot -> first.slots().candidates(slot).size() > 1)
                        .count());
    }
}
