package io.omerta.node.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeedsTest {
    private static InetAddress ip(String text) throws UnknownHostException {
        return InetAddress.getByName(text);
    }

    @Test
    void everyAddressOfAHostIsTriedAndTheFamiliesTakeTurns() throws Exception {
        InetAddress[] found = {ip("192.0.2.1"), ip("192.0.2.2"), ip("192.0.2.3"), ip("2001:db8::1"), ip("2001:db8::2")};
        assertEquals(List.of(found[3], found[0], found[4], found[1], found[2]), Seeds.inTurn(found));
    }
}
