package io.omerta.node.rent.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.egress.NoNetwork;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class TenancyTest {
    private static final PeerId PEER = PeerId.of(new byte[PeerId.BYTES]);
    private static final Hash SESSION = Hash.of(new byte[Hash.BYTES]);
    private static final MachineSize SIZE = new MachineSize(1, 256L << 20);

    @Test
    void onlyTheKeyThatTheProviderHasNamedShowsThatAMachineIsThere() {
        Signer signer = new Ed25519Signer(KeyPair.ofPrivateKey(new byte[KeyPair.PRIVATE_KEY_BYTES]));
        byte[] nonce = new byte[32];
        byte[] signature = signer.sign(ComputeNatives.statement(SESSION, ByteString.of(nonce), new Sha256Hasher()))
                .toByteArray();
        try (Tunnels tunnels = new Tunnels((to, message) -> {})) {
            Tenancy tenancy = new Tenancy(
                    new Rented(SESSION, PEER, "small", SIZE, 1, 1, List.of("none"), "", 0, 0, ""),
                    new SshKey(Path.of("key"), ""),
                    tunnels,
                    NoNetwork.ofConsumer(),
                    Runnable::run);
            for (PeerId named : List.of(PEER, signer.peerId())) {
                tenancy.machineKey = named;
                tunnels.loop()
                        .submit(() -> tenancy.alive(nonce, signer.peerId().toByteArray(), signature))
                        .syncUninterruptibly();
                assertEquals(named.equals(signer.peerId()), tenancy.isConnected());
            }
            tenancy.close();
        }
    }

    @Test
    void aSmallerMachineThanWasOrderedIsNoticed() {
        Image image = new Image(List.of(new Image.Part(Image.Role.CLOUD, SESSION, 1)));
        ByteString ordered = image.digest(SIZE);
        assertFalse(new Payment.Made(PEER, ordered).contradicts(ordered));
        assertTrue(new Payment.Made(PEER, image.digest(new MachineSize(1, 128L << 20))).contradicts(ordered));
        assertFalse(
                new Payment.Made(PEER, ByteString.of(new byte[Hash.BYTES])).contradicts(ordered), "an earlier program");
    }
}
