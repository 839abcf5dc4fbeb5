package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.wire.Hash;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LostHeadTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allOwnersAreWarnedAndTheAdviceRepairsTheLedgers(boolean handsOver) {
        Club club = Clubs.of(3, 1);
        Member former = club.get(0);
        Member steward = club.get(handsOver ? 1 : 0);
        Member.Backup backup = former.backup();
        club.isolate(former);
        former.pay(club.get(2), 5);
        former.signList(List.of(steward.id, club.get(2).id), former.roll().listed());
        Club.Roll stuck = former.roll();
        former.restore(backup);
        club.members.forEach(member -> member.hear(stuck));
        club.linkAll(club.members);
        club.run(Club.HOUR);
        for (Member member : club.members) {
            assertTrue(member.node().office().listWarning().orElseThrow().contains("that no neighbour has sent"));
        }

        steward.run(node -> node.office().confirmRestore(club.now()));
        steward.run(node -> node.follow(node.office().withoutMissingHeads(), stuck.listed()::contains, club.now()));
        steward.signList(stuck.list().members().witnesses(), stuck.listed());
        Hash payment = club.get(2).pay(former, Club.GRANT / 2);
        club.run(Club.HOUR);

        for (Member member : club.members) {
            assertEquals(Optional.empty(), member.node().office().listWarning());
            assertEquals(
                    stuck.list().members().witnesses(),
                    member.node().history().members().witnesses());
            assertEquals(Club.GRANT / 2, member.firm().paidMicros(payment));
        }
    }
}
