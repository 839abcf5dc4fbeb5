package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import io.omerta.protocol.money.risk.ProviderRisk;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The guarantees of a provider, against statements that travel as they do between nodes: with places, ages, and what waits outside the
 * books. {@code -Domerta.money.attacks=N} for more attacks.
 */
class DrawnLiarsTest {

    /** The least allowance, one hour, and as much again. A provider here looks every minute, and the books settle for another. */
    private static final long UNPAID_MINUTES_MAX = 123;

    /** With grace, each lock has none, a day or all of it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 14})
    void whatIsFirmCountsWithAllAndWhatIsNotIsServedForTwoHoursAtMost(int graceDays) {
        List<String> harm = new ArrayList<>();
        int relied = 0;
        int voided = 0;
        for (int seed = 0; seed < Integer.getInteger("omerta.money.attacks", graceDays == 0 ? 30 : 15); seed++) {
            Attack attack = new Attack(seed, graceDays);
            attack.run();
            if (attack.reliedInVain() > 0 || attack.unpaidMinutes() > UNPAID_MINUTES_MAX) {
                harm.add("seed " + seed + ": " + attack.reliedInVain() + " locks relied on in vain, "
                        + attack.unpaidMinutes() + " minutes unpaid");
            }
            relied += attack.relied.size();
            voided += attack.unpaidMinutes() > 0 ? 1 : 0;
        }

        assertEquals(List.of(), harm);
        assertTrue(relied > 0 && voided > 0, relied + " locks were relied on, and " + voided + " attacks voided any");
    }

    /** The control: this is why the terms, never the program version, decide which locks are valid. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void moneyIsSpentTwiceOnlyAtANodeThatRefusesGrace(boolean refuses) {
        MoneyMesh mesh = new MoneyMesh(1, 8).withGrace(14);
        Node victim = mesh.nodes.get(4);
        Node thief = mesh.nodes.get(0);
        if (refuses) {
            mesh.terms = mesh.terms.withGrace(0, 0);
            victim.start();
        }
        mesh.runMinutes(5);
        Struct first = thief.lock(null, 1, 90_000_000, 25);
        thief.hear(first);
        mesh.runMinutes(130);
        Struct second = thief.lock(null, victim.place, 90_000_000, 8);
        victim.hear(second);
        mesh.runMinutes(130);
        assertTrue(mesh.nodes.get(1).money.books().reliesAlone(mesh.id(first)));
        assertEquals(refuses, victim.money.books().reliesAlone(mesh.id(second)));
        assertEquals(refuses, MoneyWarnings.of(victim.money).refusedGrace().isPresent());
    }

    private static final class Attack {
        private static final int MOVES = 4;

        private final MoneyMesh mesh;
        private final Node victim;
        private final long seed;
        private final Set<Hash> relied = new LinkedHashSet<>();
        private final Map<Hash, Long> servedMinutes = new LinkedHashMap<>();
        private final Set<Hash> ended = new LinkedHashSet<>();

        Attack(long seed, int graceDays) {
            this.seed = seed;
            this.mesh = new MoneyMesh(seed, 8).withGrace(graceDays);
            this.victim = mesh.nodes.get(5);
        }

        void run() {
            mesh.runMinutes(5);
            DrawnLiars liars = new DrawnLiars(mesh, victim, seed);
            mesh.runMinutes(125);
            for (long move = 0; move <= seed % MOVES + 1; move++) {
                serve(liars, liars.move());
                if (move == seed % 7) {
                    List.copyOf(servedMinutes.keySet()).forEach(this::end);
                    liars.moveBehindItsBack();
                }
            }
            serve(liars, seed % 3 * 65);
            liars.buy();
            serve(liars, 6 * 60);
        }

        private void serve(DrawnLiars liars, long minutes) {
            for (long minute = 0; minute < minutes; minute++) {
                victim.money.advance(mesh.nowMillis);
                for (Hash lock : liars.locks()) {
                    boolean isOwn = victim.money.books().lock(lock).map(MoneyLock::provider).stream()
                            .anyMatch(victim.identity.peerId()::equals);
                    if (isOwn && !ended.contains(lock)) {
                        look(lock);
                    }
                }
                mesh.runMinutes(1);
            }
        }

        /** As transactions 00 and 01 do, but that it does not wait two minutes. */
        private void look(Hash lock) {
            ProviderRisk risk = victim.money.risk().provider();
            Beginning beginning = risk.begins(lock);
            boolean runs = servedMinutes.containsKey(lock);
            if (runs && beginning == Beginning.NEVER) {
                end(lock);
            } else if (runs || beginning.compareTo(Beginning.SOON) >= 0 && risk.risk(lock)) {
                servedMinutes.merge(lock, 1L, Long::sum);
                if (victim.money.books().reliesAlone(lock)) {
                    relied.add(lock);
                }
            }
        }

        private void end(Hash lock) {
            if (ended.add(lock)) {
                victim.money
                        .risk()
                        .provider()
                        .served(lock, servedMinutes.getOrDefault(lock, 0L) * DrawnLiars.RATE / 60);
            }
        }

        /** Of the other peers. */
        private long counting(Hash lock) {
            return mesh.nodes.stream()
                    .filter(node -> node != victim && node.money.books().own().counts(lock))
                    .count();
        }

        long reliedInVain() {
            return relied.stream()
                    .filter(lock -> counting(lock) < mesh.nodes.size() - 1)
                    .count();
        }

        /** For locks that most peers do not count. */
        long unpaidMinutes() {
            return servedMinutes.entrySet().stream()
                    .filter(served -> 2 * counting(served.getKey()) < mesh.nodes.size())
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }
    }
}
