package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * What a peer with six neighbours receives for the statements of a whole network. Those of one session follow each other by minutes
 * here, not hours: they are as many, and as large.
 */
class GossipTrafficTest {
    private static final int PEERS = 20;
    private static final int WARM_MINUTES = 10;
    private static final int MINUTES = 30;
    private static final long AMOUNT = 6_400;
    private static final List<Integer> WITNESSES = List.of(1, 2, 3, 4, 5);

    private final MoneyMesh mesh = new MoneyMesh(7, PEERS);
    private @Nullable Hash last;
    private int sessions;

    /** A lock with five witnesses and four signatures, a receipt for each of four hours, and a closing. */
    private void session() {
        MoneyMesh.Node owner = mesh.nodes.get(0);
        MoneyMesh.Node provider = mesh.nodes.get(1 + sessions++ % (PEERS - 1));
        long now = mesh.nowMillis / 1000;
        List<PeerId> five = WITNESSES.stream().map(mesh::peer).toList();
        Struct lock = owner.writer()
                .lock(
                        last,
                        mesh.peer(provider.place),
                        AMOUNT,
                        1_600,
                        now,
                        now + 5 * MoneyTerms.HOUR,
                        five,
                        now + MoneyTerms.DAY,
                        List.of(),
                        MoneyMesh.OFFER);
        Hash id = mesh.reader.id(lock);
        List<Struct> witnessed = WITNESSES.stream()
                .limit(last == null ? 0 : 4)
                .map(witness -> mesh.nodes.get(witness).writer().witnessed(id))
                .toList();
        last = id;
        owner.hear(owner.writer().signed(lock, witnessed));
        for (int hour = 1; hour <= 4; hour++) {
            Struct receipt = owner.writer().receipt(id, hour * AMOUNT / 5);
            mesh.after(hour * 61_700L, () -> provider.hear(receipt));
        }
        mesh.after(
                5 * 61_700L,
                () -> provider.hear(
                        provider.writer().closing(id, AMOUNT, owner.writer().receipt(id, AMOUNT))));
    }

    private double megabytesADay(int sessionsADay) {
        long count = (long) sessionsADay * (WARM_MINUTES + MINUTES) / (24 * 60);
        IntStream.range(0, (int) count).forEach(i -> mesh.after(i * 86_400_000L / sessionsADay, this::session));
        mesh.runMinutes(WARM_MINUTES);
        long before = mesh.bytes;
        mesh.runMinutes(MINUTES);
        double megabytes = (mesh.bytes - before) / 1e6 / PEERS * 24 * 60 / MINUTES;
        mesh.runMinutes(10);
        for (MoneyMesh.Node node : mesh.nodes) {
            assertEquals(List.of(), node.refusals);
            assertEquals(count, node.money.heldLocks());
            node.money
                    .ledger()
                    .held()
                    .all()
                    .forEach(held -> assertEquals(5, held.claims().size()));
        }
        System.out.printf(Locale.ROOT, "%,d sessions a day: %.1f MB a day for each peer%n", sessionsADay, megabytes);
        return megabytes;
    }

    @Test
    void tenThousandSessionsADayTakeWhatTheManualSays() {
        assertEquals(36, megabytesADay(10_000), 2);
    }
}
