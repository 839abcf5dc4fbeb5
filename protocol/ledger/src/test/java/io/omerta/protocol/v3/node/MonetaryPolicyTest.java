package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.money.PolicyNote.Cause;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.node.MonetaryPolicy.Decision;
import io.omerta.protocol.v3.node.MonetaryPolicy.Reading;
import io.omerta.protocol.v3.node.MonetaryPolicy.Stance;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MonetaryPolicyTest {
    private static final long CREDIT = 1_000_000;
    private static final long GRANT = 320 * CREDIT;
    private static final MonetaryPolicy POLICY = MonetaryPolicy.DEFAULT;

    /** A steward that carries out whatever the policy decides. */
    private static final class Club {
        final List<PeerId> members = new ArrayList<>();
        final List<Decision> made = new ArrayList<>();
        final History history;
        long grantMicros = GRANT;

        private final PeerId steward;
        private long ids;
        private @Nullable Hash head;

        Club(int founders) {
            steward = peer();
            history = new History(
                    new HeapStore(),
                    LedgerTerms.STANDARD,
                    new Members(steward, List.of(steward), GRANT, List.of()),
                    History.Observer.NONE);
            Stream.generate(this::peer).limit(founders).forEach(members::add);
            members.forEach(member -> sign(member, null));
        }

        PeerId peer() {
            return PeerId.of(Hash.ofWords(++ids, 0, 0, 0).toByteArray());
        }

        void sign(PeerId member, @Nullable PolicyNote note) {
            Hash id = Hash.ofWords(++ids, 1, 0, 0);
            history.add(new Fact.Admission(id, steward, head, member, grantMicros, true, false, List.of(), note));
            head = id;
        }

        void pay(PeerId payer, PeerId payee, long micros) {
            history.add(new Fact.Payment(
                    Hash.ofWords(++ids, 2, 0, 0), payer, history.ledger().head(payer), payee, micros));
        }

        void day(MonetaryPolicy policy, long day, int approved, Function<Reading, Stance> stance) {
            int waiting = approved;
            while (true) {
                Reading now = policy.read(history, members, grantMicros, waiting, day);
                Decision next = policy.next(now, stance.apply(now)).orElse(null);
                if (next == null) {
                    return;
                }
                made.add(next);
                grantMicros = next.grantMicros();
                List<PeerId> signed = next.note().isRaise()
                        ? members
                        : Stream.generate(this::peer).limit(next.admissions()).toList();
                signed.forEach(member -> sign(member, next.note()));
                if (!next.note().isRaise()) {
                    members.addAll(signed);
                    waiting -= signed.size();
                }
            }
        }
    }

    private static Optional<Decision> byRule(long medianMicros, int waiting) {
        Reading now = new Reading(7, 100, GRANT, medianMicros, waiting, 0, false);
        return POLICY.next(now, POLICY.stance(now));
    }

    @Test
    void raisesTheGrantOnlyWhileTheMedianMemberHoldsLessThanHalfOfIt() {
        assertEquals(Optional.empty(), byRule(160 * CREDIT, 0));
        assertEquals(
                Optional.of(new Decision(new PolicyNote(7, true, Cause.MONEY_SHORT, 159 * CREDIT), 352 * CREDIT, 100)),
                byRule(159 * CREDIT, 0));
    }

    @Test
    void releasesOnlyTheLeastWhileMoneyIsPlentiful() {
        assertEquals(
                Optional.of(new Decision(new PolicyNote(7, false, Cause.MONEY_STEADY, 400 * CREDIT), GRANT, 15)),
                byRule(400 * CREDIT, 50));
        assertEquals(
                Optional.of(new Decision(new PolicyNote(7, false, Cause.MONEY_PLENTIFUL, 401 * CREDIT), GRANT, 3)),
                byRule(401 * CREDIT, 50));
    }

    @Test
    void unlistedIdentitiesAndAPoorMinorityChangeNothing() {
        Club club = new Club(6);
        for (PeerId poor : club.members.subList(0, 3)) {
            for (int i = 0; i < 100; i++) {
                club.pay(poor, club.peer(), 3 * CREDIT);
            }
        }
        club.day(POLICY, 0, 0, POLICY::stance);
        assertEquals(List.of(), club.made);

        club.pay(club.members.get(3), club.peer(), 300 * CREDIT);
        club.day(POLICY, 1, 0, POLICY::stance);
        assertEquals(352 * CREDIT, club.grantMicros);
    }

    @Test
    void aClockThatIsSetBackFreesNothing() {
        Club club = new Club(4);
        Stance most = new Stance(10, 15, Cause.AGENT);
        club.day(POLICY, 100, 50, now -> most);
        List<Decision> before = List.copyOf(club.made);

        club.day(POLICY, 10, 50, now -> most);
        club.day(POLICY, 129, 50, now -> most);
        assertEquals(before, club.made);
        club.day(POLICY, 130, 50, now -> most);
        assertEquals(2 * before.size(), club.made.size());
    }

    @Test
    void noStanceBreaksABoundAndTheHistoryHasEachDecision() {
        int raises = 0;
        for (int seed = 0; seed < 40; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            MonetaryPolicy policy = new MonetaryPolicy(
                    random.nextLong(GRANT, 3 * GRANT),
                    random.nextInt(40),
                    random.nextInt(5, 20),
                    random.nextInt(1, 4),
                    random.nextInt(30));
            Club club = new Club(random.nextInt(1, 30));
            List<Integer> sizes = new ArrayList<>();
            List<Long> grants = new ArrayList<>();
            for (int day = 0; day < 60; day++) {
                Stance wild = new Stance(random.nextInt(-50, 500), random.nextInt(-50, 500), Cause.AGENT);
                sizes.add(club.members.size());
                grants.add(club.grantMicros);
                club.day(policy, day, random.nextInt(20), now -> wild);

                int first = Math.max(0, day + 1 - policy.periodDays());
                int most = Math.max(policy.admissionsMin(), sizes.get(first) * policy.growthPercent() / 100);
                assertTrue(club.members.size() - sizes.get(first) <= most, "seed " + seed);
                assertTrue(100 * club.grantMicros <= (100 + policy.raisePercent()) * grants.get(first), "seed " + seed);
                assertTrue(club.grantMicros <= policy.grantMaxMicros(), "seed " + seed);
            }
            assertEquals(club.made, MonetaryPolicy.decisions(club.history), "seed " + seed);
            raises += club.grantMicros > GRANT ? 1 : 0;
        }
        assertTrue(raises > 30, raises + " worlds have a raise");
    }

    @Test
    void refusesBoundsThatWouldAdmitNobody() {
        assertEquals(
                "the least number of admissions must be 1 to 1000, but is 0",
                assertThrows(IllegalArgumentException.class, () -> new MonetaryPolicy(GRANT, 10, 30, 0, 15))
                        .getMessage());
    }
}
