package io.omerta.node.rent.consumer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.MachineSize;
import io.omerta.node.rent.LoneTenant;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which machines a node goes on paying for. */
class HoldersTest {
    private static final PeerId PEER = PeerId.of(new byte[PeerId.BYTES]);
    private static final Hash SESSION = Hash.of(new byte[Hash.BYTES]);

    private final Rented rented = new Rented(
            SESSION,
            PEER,
            "small",
            new MachineSize(1, 256L << 20),
            1,
            3_600,
            List.of(),
            "",
            0,
            System.currentTimeMillis(),
            "");
    private final List<Hash> ended = new ArrayList<>();
    private final Tunnels tunnels = new Tunnels((to, message) -> {});

    @TempDir
    private Path folder;

    private ConsumerService tenant;

    /** Its sessions run, and go on running: as when the provider cannot be reached. */
    private final class Running implements Payment {
        @Override
        public void begin(Purchase purchase) {}

        @Override
        public Standing standing(Hash session) {
            return new Standing(Stage.RUNNING, "", 0);
        }

        @Override
        public void end(Hash session) {
            ended.add(session);
        }
    }

    @BeforeEach
    void rent() throws IOException {
        start();
        tenant.rentals().begin(rented);
    }

    @AfterEach
    void stop() {
        tenant.close();
        tunnels.close();
    }

    private void start() throws IOException {
        tenant = LoneTenant.in(folder, PEER, new Running(), tunnels);
    }

    private boolean isEnded() {
        ended.clear();
        tenant.rentals().look();
        return ended.contains(SESSION);
    }

    private boolean isEndedAfterARestart() throws IOException {
        tenant.close();
        start();
        return isEnded();
    }

    /** Gives the end of the connection that the command has. */
    private SocketChannel lend() throws IOException {
        UnixDomainSocketAddress address = UnixDomainSocketAddress.of(folder.resolve("s"));
        try (ServerSocketChannel desk =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address)) {
            SocketChannel command = SocketChannel.open(address);
            tenant.rentals().lend(rented, desk.accept());
            return command;
        }
    }

    @Test
    void aMachineThatWasOnItsWayWhenTheNodeStoppedIsGivenBack() throws IOException {
        assertFalse(isEnded());
        assertTrue(isEndedAfterARestart());
    }

    @Test
    void aLentMachineLastsAsLongAsItsConnection() throws IOException {
        SocketChannel command = lend();
        assertFalse(isEnded());

        command.close();

        assertTrue(isEnded());
    }

    @Test
    void aKeptMachineOutlastsItsConnectionAndTheNode() throws IOException {
        SocketChannel command = lend();

        tenant.rentals().keep(rented);
        command.close();

        assertFalse(isEnded());
        assertFalse(isEndedAfterARestart());
    }

    @Test
    void aMachineThatWasGivenBackStaysSo() throws IOException {
        tenant.rentals().keep(rented);
        tenant.rentals().release(rented);

        assertThrows(RentException.class, () -> tenant.rentals().keep(rented));
        assertTrue(isEndedAfterARestart());
    }
}
