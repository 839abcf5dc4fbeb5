package io.omerta.sim.network.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.v3.LedgerCommand.Reprice;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import org.junit.jupiter.api.Test;

class ProviderPricesTest {
    private final ProviderPrices prices = new ProviderPrices(100, 7_200);
    private final SimulatedIdentities identities = new SimulatedIdentities(1);
    private final PeerId consumer = identities.signer(0).peerId();

    @Test
    void onlyAProvidersOwnPricesUntilItsLastRentalExcuseALoss() {
        prices.set(1, 300);
        prices.set(1, 50);
        prices.rentalEnded(1, consumer);
        prices.rentalEnded(2, consumer);
        prices.set(1, 9_000);

        assertEquals(new Reprice(300, 600), prices.judged(1));
        assertEquals(new Reprice(100, 200), prices.judged(2));
    }

    @Test
    void aSessionKeepsThePriceThatItsProviderFirstQuoted() {
        Hash session = Hash.ofWords(0, 0, 0, 1);
        assertEquals(100, prices.quote(1, session));
        prices.set(1, 300);
        prices.set(2, 400);

        assertEquals(100, prices.quote(1, session));
        assertEquals(400, prices.quote(2, session));
        assertEquals(300, prices.quote(1, Hash.ofWords(0, 0, 0, 2)));
    }

    @Test
    void trustThatIsGivenAfterAConsumersLastRentalExcusesNoLoss() {
        prices.trusted(1, new PeerCommand.Trust(consumer, 5));
        prices.rentalEnded(1, consumer);
        prices.trusted(1, new PeerCommand.Trust(consumer, 900));
        prices.rentalEnded(1, identities.signer(2).peerId());

        assertEquals(5, prices.trustedMicros(1, consumer));
    }
}
