package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemNamesTest {
    private final SmallNameServer server = SmallNameServer.start();

    @TempDir
    Path folder;

    SystemNamesTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private static InetAddress[] addresses(String name) throws UnknownHostException {
        if (!name.equals("printer") && !name.equals("nas.office")) {
            throw new UnknownHostException(name);
        }
        return new InetAddress[] {InetAddress.getByAddress(new byte[16]), Addressing.address(7)};
    }

    private Names names(String settings) throws IOException {
        Path file = Files.writeString(folder.resolve("resolv.conf"), settings);
        return new SystemNames(
                SystemNamesTest::addresses,
                NoNetwork.NO_LOCAL_NAMES,
                file,
                server.address().getPort());
    }

    @Test
    void whatTheComputerKnowsIsAskedOfNoServer() throws IOException {
        Names names = names("nameserver 127.0.0.1\n");

        assertEquals(List.of(7), names.lookUp("printer"));
        assertEquals(List.of(), names.lookUp("scanner"));
        assertEquals(List.of(), server.askedTypes);
    }

    @Test
    void aPublicNameIsNotTriedUnderTheSearchDomains() throws IOException {
        assertEquals(Optional.empty(), names("nameserver 127.0.0.1\n").find("nas.office"));
    }

    @Test
    void aNameIsNotThereOnlyIfAServerSaysSo() throws IOException {
        assertEquals(Optional.empty(), names("nameserver 127.0.0.1\n").find("none.test"));
        assertEquals(Optional.of(List.of()), names("nameserver 127.0.0.1\n").find("empty.test"));
        assertEquals(List.of(), names("nameserver 127.0.0.1\n").lookUp("none.test"));
        assertThrows(IOException.class, () -> names("nameserver 127.0.0.1\n").lookUp("failing.test"));
        assertThrows(IOException.class, () -> names("# nameserver 127.0.0.1\n").lookUp("none.test"));
    }

    @Test
    void serversAreTakenInTurnFromSettingsAsPeopleWriteThem() throws IOException {
        Names names = names("; ö\r\n\r\nsearch lan\r\nnameserver\r\nnameserver home\r\nnameserver 127.0.0.2\r\n"
                + " nameserver\t127.0.0.1# ours\r\n");

        names.records("some.test", 16);

        assertEquals(List.of(16), server.askedTypes);
    }
}
