package io.omerta.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.money.LedgerSetup;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.PeerId;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A peer runs a ledger of which it knows only the interface. */
class LedgerHostTest {
    private static final long MILLI_NANOS = 1_000_000;

    /** The ledger of v2 behind a type that no adapter recognises. */
    private static final class OtherLedger implements LedgerSetup {
        private final LedgerSetup real;

        /** Replaces the ledger's own time of its next tick. */
        private @Nullable Long tickDueMillis;

        OtherLedger(LedgerSetup real) {
            this.real = real;
        }

        @Override
        public PeerLedger open(NodeIdentity identity, MoneyObserver observer) {
            PeerLedger ledger = real.open(identity, observer);
            return (PeerLedger) Proxy.newProxyInstance(
                    PeerLedger.class.getClassLoader(),
                    new Class<?>[] {PeerLedger.class},
                    (proxy, method, arguments) ->
                            tickDueMillis != null && method.getName().equals("tickDueMillis")
                                    ? tickDueMillis
                                    : method.invoke(ledger, arguments));
        }

        @Override
        public MoneyTerms terms() {
            return real.terms();
        }

        @Override
        public long fromMillis() {
            return real.fromMillis();
        }

        @Override
        public long rateMicros() {
            return real.rateMicros();
        }

        @Override
        public SortedMap<PeerId, Long> introducedMicros() {
            return real.introducedMicros();
        }
    }

    private final PeerMesh mesh = MoneyOfPeersTest.mesh();
    private final OtherLedger other = new OtherLedger(mesh.money);
    private final List<Long> tickDelaysMillis = new ArrayList<>();

    @Test
    void aRentalIsPaidAndSurvivesARestartWithoutTheAdaptersOfV2() {
        mesh.money = other;
        mesh.nodes.forEach(PeerNode::forget);
        PeerNode provider = mesh.nodes.get(JournalThinningTest.PROVIDER);
        mesh.runSeconds(600);
        long before = freeMicros(provider);

        JournalThinningTest.rent(mesh, 0);
        mesh.runSeconds(3 * 3_600);
        long after = freeMicros(provider);
        provider.run();

        assertEquals(Optional.empty(), ProtocolV2.money(provider.peer));
        assertTrue(after > before, before + " then " + after);
        assertEquals(after, freeMicros(provider));
    }

    private static long freeMicros(PeerNode node) {
        return node.peer.money().orElseThrow().counted().freeMicros(node.identity.peerId());
    }

    @Test
    void theTickTimerRunsOnlyWhenTheLedgerNamesATimeAndFollowsItsChanges() {
        Peer peer = new Peer(mesh.nodes.get(0).setup().with(other), PeerObserver.none());
        Input any = new PeerCommand.Trust(mesh.peer(1), 1).toInput();

        give(peer, 1_000, new Input.Start(List.of()), PeerLedger.NO_TICK);
        give(peer, 2_000, any, PeerLedger.NO_TICK);
        assertEquals(List.of(), tickDelaysMillis);

        give(peer, 3_000, any, 600_000);
        give(peer, 4_000, any, 600_000);
        give(peer, 5_000, any, 9_000);
        assertEquals(List.of(597_000L, 4_000L), tickDelaysMillis);

        // A timer may fire early if the clock is set back.
        give(peer, 8_000, new Input.TimerFired(LedgerHost.TICK_TIMER), 9_000);
        give(peer, 8_500, any, 7_000);
        assertEquals(List.of(597_000L, 4_000L, 1_000L, 0L), tickDelaysMillis);
    }

    private void give(Peer peer, long nowMillis, Input input, long dueMillis) {
        other.tickDueMillis = dueMillis;
        peer.on(nowMillis * MILLI_NANOS, input, new ForwardedEffects(new NoEffects()) {
            @Override
            public void startTimer(long timer, long delayNanos) {
                if (timer == LedgerHost.TICK_TIMER) {
                    tickDelaysMillis.add(delayNanos / MILLI_NANOS);
                }
            }
        });
    }
}
