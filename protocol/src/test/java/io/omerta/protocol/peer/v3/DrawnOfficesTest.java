package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.HOUR;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Owners give drawn commands amid splits and restores, and some leave for good. Afterwards the others can always end every wait, with force
 * only where their node allows it.
 */
class DrawnOfficesTest {
    private static final int FIRST = Integer.getInteger("omerta.v3.offices.first", 0);
    private static final int WORLDS = Integer.getInteger("omerta.v3.offices", 12);
    private static final int SIZE = 7;

    @Test
    void everyWaitHasAWayOut() {
        for (int seed = FIRST; seed < FIRST + WORLDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Town town = Town.admitted(SIZE, 3 + random.nextInt(4));
            assertDoesNotThrow(() -> recover(town, disturb(town, random)), "world " + seed);
        }
    }

    /** Returns those that stay. */
    private static List<Resident> disturb(Town town, SplittableRandom random) {
        List<Resident.Backup> backups =
                new ArrayList<>(town.residents.stream().map(Resident::backup).toList());
        for (int step = 0; step < 25; step++) {
            Resident one = town.get(random.nextInt(SIZE));
            Resident other = town.get((one.index + 1 + random.nextInt(SIZE - 1)) % SIZE);
            Resident steward = stewardOf(town, one);
            List<PeerId> some = town.ids(0, SIZE).stream()
                    .filter(peer -> random.nextBoolean() && steward.members().isListed(peer))
                    .toList();
            switch (random.nextInt(15)) {
                case 0, 1, 2 -> one.pay(other, 1 + random.nextLong(5 * CREDIT));
                case 3 -> backups.set(one.index, one.backup());
                case 4 -> one.restore(backups.get(one.index));
                case 5, 6 ->
                    town.resplit(town.residents.stream()
                            .filter(each -> random.nextInt(3) == 0)
                            .toArray(Resident[]::new));
                case 7 -> steward.order(new MemberCommand.Admit(List.of(other.id)));
                case 8 ->
                    steward.order(
                            random.nextBoolean()
                                    ? new MemberCommand.Remove(List.of(other.id))
                                    : new MemberCommand.Expel(List.of(other.id)));
                case 9 -> steward.order(new MemberCommand.SetWitnesses(some, List.of(), random.nextInt(4) == 0));
                case 10 -> steward.order(new MemberCommand.HandOver(other.id));
                case 11 -> one.order(new MemberCommand.Appoint("key " + step, random.nextInt(4) == 0));
                case 12 -> one.follow(other);
                case 13 ->
                    one.order(new MemberCommand.Notice(
                            other.id, other.node().memberships().notice()));
                default -> one.restart();
            }
            town.run(List.of(0, 1, 11 * MINUTE, DAY).get(random.nextInt(4)));
        }
        List<Resident> gone = town.residents.stream()
                .filter(each -> each.index != 1 && random.nextInt(3) == 0)
                .toList();
        town.resplit(gone.toArray(Resident[]::new));
        town.run(2 * DAY);
        return town.residents.stream().filter(each -> !gone.contains(each)).toList();
    }

    private static Resident stewardOf(Town town, Resident member) {
        return town.get(town.ids(0, SIZE)
                .indexOf(member.node().history().offices().present().steward()));
    }

    private static void recover(Town town, List<Resident> staying) {
        Resident leader = staying.getFirst();
        List<PeerId> ids = staying.stream().map(each -> each.id).toList();
        for (int round = 0; round < 4 && !isWell(leader, staying); round++) {
            boolean isForced = leader.ledger().needsForce();
            if (leader.node().office().isSteward()) {
                leader.order(new MemberCommand.SetWitnesses(List.of(), List.of(), isForced));
            } else {
                leader.order(new MemberCommand.Appoint("round " + round, isForced));
            }
            staying.stream().skip(1).forEach(each -> each.follow(leader));
            town.run(HOUR);
            leader.order(new MemberCommand.Admit(ids));
            town.run(2 * DAY);
        }
        assertTrue(isWell(leader, staying), () -> "still waiting: " + leader.refusals);
        staying.forEach(each -> assertEquals(List.of(), each.ledger().checkInvariants()));

        leader.order(new LedgerCommand.Grant(leader.id, 3 * Town.BALANCE));
        town.run(MINUTE);
        town.assertPaymentsBecomeFirm(leader, staying.getLast());
    }

    private static boolean isWell(Resident leader, List<Resident> staying) {
        History history = leader.node().history();
        return leader.node().office().actRefusal().isEmpty()
                && !leader.ledger().needsForce()
                && staying.stream()
                        .allMatch(each -> leader.members().isListed(each.id)
                                && each.members()
                                        .listed()
                                        .equals(leader.members().listed())
                                && each.members().keys().isSettled()
                                && each.node()
                                        .history()
                                        .offices()
                                        .path()
                                        .equals(history.offices().path())
                                && staying.stream()
                                        .allMatch(
                                                account -> each.ledger().firm().freeMicros(account.id)
                                                        == leader.balanceOf(account))
                                && Obstacle.all(each.node().history()).isEmpty());
    }
}
