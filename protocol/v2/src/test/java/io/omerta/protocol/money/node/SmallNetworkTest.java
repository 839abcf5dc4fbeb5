package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.ledger.Outcome;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A network as most begin: one founder, who has invited all others. Whoever is dealt with is believed, and may be a laptop. */
class SmallNetworkTest {
    private static final int FOUNDER = 0;
    private static final int PROVIDER = 1;
    private static final int FIRST_LAPTOP = 2;
    private static final long GIFT = 10_000_000;
    private static final long PAID = 1_000_000;

    private MoneyMesh mesh = MoneyMesh.ofFounders(1, 1, 1);
    private @Nullable Hash lastGift;

    private void found(int members) {
        mesh = MoneyMesh.ofFounders(3, members, 1);
        mesh.runMinutes(5);
    }

    private MoneyMesh.Node node(int place) {
        return mesh.nodes.get(place);
    }

    private Hash pay(int from, @Nullable Hash before, int to, long micros) {
        Struct lock = node(from).lock(before, to, micros);
        assertEquals(Outcome.NEW, node(from).hear(lock));
        mesh.runMinutes(1);
        Hash id = mesh.id(lock);
        node(from)
                .hear(node(to).writer().closing(id, micros, node(from).writer().receipt(id, micros)));
        mesh.runMinutes(1);
        return id;
    }

    private void give(int to) {
        lastGift = pay(FOUNDER, lastGift, to, GIFT);
        mesh.runMinutes(130);
    }

    private long free(int at, int account) {
        return node(at).money.books().own().freeMicros(mesh.peer(account));
    }

    private void cutOff(int... places) {
        for (int place : places) {
            node(place).isAsleep = true;
        }
        mesh.runMinutes(15);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void aProviderIsPaidAlthoughItsConsumersCloseTheirLids(int laptops) {
        found(FIRST_LAPTOP + laptops);
        List<Hash> locks = new ArrayList<>();
        for (int laptop = FIRST_LAPTOP; laptop < mesh.nodes.size(); laptop++) {
            give(laptop);
            locks.add(pay(laptop, null, PROVIDER, PAID));
        }
        mesh.runMinutes(130);

        pay(FIRST_LAPTOP, locks.get(0), PROVIDER, PAID);
        mesh.nodes.subList(FIRST_LAPTOP, mesh.nodes.size()).forEach(laptop -> laptop.isAsleep = true);
        mesh.runMinutes(14 * 60);
        mesh.nodes.forEach(node -> node.isAsleep = false);
        mesh.runMinutes(180);

        for (int at = 0; at < mesh.nodes.size(); at++) {
            assertEquals((laptops + 1) * PAID, free(at, PROVIDER), "at " + at);
        }
    }

    @Test
    void soIsAFounderWithOneMember() {
        found(2);
        give(1);
        long before = free(FOUNDER, FOUNDER);

        pay(1, null, FOUNDER, PAID);
        cutOff(1);
        mesh.runMinutes(14 * 60);
        node(1).isAsleep = false;
        mesh.runMinutes(180);

        assertEquals(before + PAID, free(FOUNDER, FOUNDER));
        assertEquals(before + PAID, free(1, FOUNDER));
    }

    @Test
    void twoLaptopsThatHaveDealtBeforeLearnFromTheFounderAloneWhatTheySleptThrough() {
        found(3);
        give(FIRST_LAPTOP);
        Hash first = pay(FIRST_LAPTOP, null, PROVIDER, PAID);
        mesh.runMinutes(130);

        pay(FIRST_LAPTOP, first, PROVIDER, PAID);
        cutOff(FIRST_LAPTOP);
        cutOff(PROVIDER);
        mesh.runMinutes(14 * 60);
        mesh.nodes.forEach(node -> node.isAsleep = false);
        mesh.runMinutes(180);

        for (int at = 0; at < mesh.nodes.size(); at++) {
            assertEquals(2 * PAID, free(at, PROVIDER), "at " + at);
        }
    }

    @Test
    void theSecondOfTwoFoundersCanBePaidAfterDaysAway() {
        mesh = MoneyMesh.ofFounders(3, 3, 2);
        mesh.runMinutes(5);
        give(FIRST_LAPTOP);
        cutOff(1);
        give(FIRST_LAPTOP);
        mesh.runMinutes(3 * 24 * 60);
        node(1).isAsleep = false;
        mesh.runMinutes(180);

        give(1);

        assertEquals(GIFT, free(1, 1));
        assertEquals(free(FOUNDER, FOUNDER), free(1, FOUNDER));
    }

    @Test
    void aSoleFounderThatWasAwayForDaysTakesAnAccountsPastFromAnAnchorButNotFromItself() {
        found(3);
        give(FIRST_LAPTOP);
        cutOff(FOUNDER);
        Hash missed = pay(FIRST_LAPTOP, null, PROVIDER, PAID);
        mesh.runMinutes(3 * 24 * 60);
        node(FOUNDER).isAsleep = false;
        mesh.runMinutes(180);
        long before = free(FOUNDER, FOUNDER);

        Hash later = pay(FIRST_LAPTOP, missed, PROVIDER, PAID);
        mesh.runMinutes(180);
        assertFalse(node(FOUNDER).money.books().own().counts(later));

        node(FOUNDER).money.trust(mesh.peer(PROVIDER), GIFT);
        mesh.runMinutes(180);
        pay(FIRST_LAPTOP, later, FOUNDER, PAID);
        mesh.runMinutes(180);

        assertEquals(before + PAID, free(FOUNDER, FOUNDER));
    }

    @Test
    void aFounderThatLosesSeveralAtOnceIsNotAwake() {
        found(3);
        give(FIRST_LAPTOP);

        cutOff(PROVIDER, FIRST_LAPTOP);

        assertFalse(node(FOUNDER).money.isAwake());
    }

    @Test
    void aMemberThatWasDealtWithStandsInForTheInviter() {
        found(4);
        give(FIRST_LAPTOP);
        pay(FIRST_LAPTOP, null, PROVIDER, PAID);
        mesh.runMinutes(130);

        cutOff(FOUNDER);
        assertTrue(node(PROVIDER).money.isAwake());
    }

    @Test
    void whoHasNamedAMemberNeedsThatOneAlsoAfterARestart() {
        found(4);
        give(FIRST_LAPTOP);
        MoneyMesh.Node founder = node(FOUNDER);
        founder.money.trust(mesh.peer(PROVIDER), GIFT);
        founder.journal = new ArrayList<>(founder.money.checkpoint());
        founder.start();
        cutOff(FIRST_LAPTOP);
        assertTrue(founder.money.isAwake());

        cutOff(PROVIDER);

        assertFalse(founder.money.isAwake(), "any member will do only while none is named");
    }

    @Test
    void aNamedMemberTakesThePlaceOfAnInviterThatIsGone() {
        found(4);
        give(FIRST_LAPTOP);
        pay(FIRST_LAPTOP, null, PROVIDER, PAID);
        mesh.runMinutes(130);
        MoneyMesh.Node provider = node(PROVIDER);
        provider.money.trust(mesh.peer(FOUNDER), 0);
        cutOff(FOUNDER, FIRST_LAPTOP);
        assertFalse(provider.money.isAwake(), "a stranger is nobody to one who was invited");

        provider.money.trust(mesh.peer(3), GIFT);
        provider.start();
        mesh.runMinutes(5);

        assertTrue(provider.money.isAwake());
    }
}
