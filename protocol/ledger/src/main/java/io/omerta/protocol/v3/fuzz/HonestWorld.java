package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Members;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Everybody is honest, and anybody may be restored from any earlier backup. The steward changes the witnesses and hands over. */
final class HonestWorld extends World {
    private final Map<Member, List<Member.Backup>> backups = new LinkedHashMap<>();
    private Member steward;

    HonestWorld(Club club, Log log) {
        super(club, log);
        log.count(Count.HONEST_HISTORIES, 1);
        steward = club.found(2 + draws.below(5));
        present.addAll(club.members);
        conservation.granted(present.size() * Club.GRANT);
        log.note("the members are " + present);
        signList(steward);
        club.linkAll(present);
        club.run(Club.MINUTE);
        present.forEach(member -> backups.put(member, new ArrayList<>(List.of(member.backup()))));
    }

    private void signList(Member next) {
        List<Member> witnesses = Stream.concat(Stream.of(next), present.stream().filter(member -> draws.oneIn(2)))
                .distinct()
                .toList();
        log.note(steward + " names the witnesses " + witnesses + ", the first as steward");
        steward.roll().list().members().witnesses().stream()
                .filter(witness -> !Club.ids(witnesses).contains(witness))
                .forEach(witness -> firmness.replaces(witness, present));
        steward.signList(Club.ids(witnesses), Club.ids(present));
    }

    @Override
    void mishap(int day) {
        Member member = draws.any(present);
        List<Member.Backup> own = requireNonNull(backups.get(member));
        own.add(member.backup());
        if (draws.oneIn(5)) {
            log.count(Count.RESTORED_STEWARDS, member.equals(steward) ? 1 : 0);
            restoreAsUnreliable(member, draws.any(own));
            Member payee = draws.any(
                    present.stream().filter(other -> !other.equals(member)).toList());
            // Meeting first only makes forks rare; no claim depends on it.
            if (draws.oneIn(2)) {
                club.meet(member, payee);
            }
            trade.draw(member, payee);
        }
        int newest =
                present.stream().mapToInt(each -> each.roll().number()).max().orElseThrow();
        Members members = steward.node().history().members();
        if (draws.oneIn(12)
                && steward.roll().number() == newest
                && members.equals(steward.roll().list().members())
                && members.steward().equals(steward.id)
                && steward.node().office().unheardPeers().isEmpty()) {
            Member next = draws.oneIn(2) ? steward : draws.any(present);
            Optional<String> refusal = steward.node().office().listRefusal(next.id);
            // Any other refusal is a fault, which the attempt to sign reports.
            if (refusal.isPresent() && !steward.roll().list().names().stream().allMatch(steward::holds)) {
                log.note(steward + " cannot hand over: " + refusal.get());
                return;
            }
            signList(next);
            // A copy of the list and of what it names must survive.
            club.setLossRate(0);
            present.forEach(other -> club.meet(steward, other));
            steward = next;
            log.count(Count.MEMBER_LISTS, 1);
        }
    }

    @Override
    void judge() {
        heal();
        sums.end(present);
        firmness.end(present.get(0).node().history());
    }
}
