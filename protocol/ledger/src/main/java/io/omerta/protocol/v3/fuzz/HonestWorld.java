package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Everybody is honest, and anybody may be restored from any earlier backup. Owners change members and offices, and may force that. */
final class HonestWorld extends World {
    private final Map<Member, List<Member.Backup>> backups = new LinkedHashMap<>();

    HonestWorld(Club club, Log log) {
        super(club, log);
        log.count(Count.HONEST_HISTORIES, 1);
        int size = 2 + draws.below(5);
        Member steward = club.found(size, 1 + draws.below(size));
        conservation.granted(Club.ids(club.members));
        begin();
        log.note("the members are " + present + ", and the first "
                + steward.term().witnesses().size() + " are the witnesses");
        club.linkAll(present);
        club.run(Club.MINUTE);
        present.forEach(member -> backups.put(member, new ArrayList<>(List.of(member.backup()))));
    }

    @Override
    List<Claim> ownClaims() {
        return List.of(Claim.PLAIN_SUMS);
    }

    @Override
    void run() {
        month(day -> mishap());
        // First without what restores have lost for good.
        heal();
        endWaits();
        sums.end(present);
        judge(false);
    }

    private void mishap() {
        Member member = draws.any(present);
        List<Member.Backup> own = requireNonNull(backups.get(member));
        own.add(member.backup());
        script.move("restore", () -> {
            if (draws.oneIn(5)) {
                restore(member, draws.any(own));
                Member payee = draws.any(
                        present.stream().filter(other -> !other.equals(member)).toList());
                // Meeting first only makes forks rare; no claim depends on it.
                if (draws.oneIn(2)) {
                    club.meet(member, payee);
                }
                trade.draw(member, payee);
            }
        });
        script.move("command", () -> command(member));
    }

    private void command(Member member) {
        List<Member> group =
                Stream.concat(Stream.of(member), member.neighbours().stream()).toList();
        if (draws.oneIn(8)) {
            owners.changeOffices(group, this::drawWitnesses, true);
        } else if (draws.oneIn(12)) {
            owners.changeMembers(group);
        }
    }

    private List<PeerId> drawWitnesses(Member steward) {
        return Club.ids(Stream.concat(Stream.of(steward), present.stream().filter(member -> draws.oneIn(2)))
                .distinct()
                .toList());
    }
}
