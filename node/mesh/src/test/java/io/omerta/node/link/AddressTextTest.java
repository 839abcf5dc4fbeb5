package io.omerta.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.identity.BootstrapPeer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressTextTest {
    /** The examples are those of RFC 5952. */
    @ParameterizedTest
    @CsvSource({
        "192.0.2.7, 192.0.2.7:9999",
        "2001:db8:0:0:1:0:0:1, [2001:db8::1:0:0:1]:9999",
        "2001:0db8:0000:0000:0001:0000:0000:0001, [2001:db8::1:0:0:1]:9999",
        "2001:db8:0:1:1:1:1:1, [2001:db8:0:1:1:1:1:1]:9999",
        "0:0:0:0:0:0:0:1, [::1]:9999",
        "2001:db8:0:0:0:0:0:0, [2001:db8::]:9999",
        "fe80::1%1, [fe80::1]:9999"
    })
    void addressesAreWrittenAsThisProgramReadsThem(String address, String text) throws Exception {
        InetAddress ip = InetAddress.getByName(address);
        assertEquals(text, AddressText.of(new InetSocketAddress(ip, 9999)));
        BootstrapPeer read = BootstrapPeer.parse(text);
        assertEquals(
                InetAddress.getByAddress(ip.getAddress()),
                InetAddress.getByAddress(InetAddress.getByName(read.host()).getAddress()));
    }
}
