package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EgressRulesTest {
    /** The consumer is in a network of public addresses. */
    private final Home home =
            new Home(own -> false, () -> to -> !Network.parse("203.0.113.64/26").contains(to), () -> 0);

    private static EgressRules rules(String... allowed) {
        return EgressRules.of(List.of(allowed));
    }

    private static int address(String text) {
        return Network.parse(text).address();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.0.0.0", "10.1.2.3", "100.64.0.1", "127.0.0.1", "127.9.9.9", "169.254.169.254", "172.16.0.1",
                "172.31.255.255", "192.168.0.1", "203.0.113.64", "203.0.113.127", "224.0.0.1", "240.0.0.1",
                        "255.255.255.255"
            })
    void whatIsNotPublicIsForbidden(String where) {
        assertFalse(rules().allows(address(where), 80, home));
        assertTrue(rules(where).allows(address(where), 80, home), "unless it is opened");
        assertFalse(rules(where + ":81").allows(address(where), 80, home), "for another port");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.1.1.1", "172.32.0.1", "203.0.113.63", "203.0.113.128", "100.128.0.1"})
    void whatIsPublicIsAllowed(String where) {
        assertTrue(rules().allows(address(where), 443, home));
        assertFalse(rules("none").allows(address(where), 443, home));
        assertFalse(rules("example.org").allows(address(where), 443, home), "a name closes everything else");
        assertTrue(rules("10.0.0.1").allows(address(where), 443, home), "an address closes nothing");
    }

    @ParameterizedTest
    @ValueSource(ints = {25, 110, 143, 465, 587, 993, 995, 2525, 53})
    void aPortOfMailOrDnsIsOpenOnlyWhereItIsNamed(int port) {
        int server = address("198.51.100.7");
        assertFalse(rules().allows(server, port, home));
        assertFalse(rules("0.0.0.0/0").allows(server, port, home));
        assertTrue(rules("198.51.100.7:" + port).allows(server, port, home));
        assertFalse(rules("198.51.100.7:" + port).allows(server + 1, port, home));
        for (String name : List.of("example.org", "example.org:" + port)) {
            EgressRules rules = rules(name);
            rules.learn("example.org", List.of(server));
            assertEquals(name.contains(":"), rules.allows(server, port, home));
        }
    }

    @Test
    void aNameOpensWhereItLed() {
        EgressRules rules = rules("example.org:443", "*.example.net");
        assertTrue(rules.allowsName("example.org"));
        assertTrue(rules.allowsName("a.b.example.net"));
        assertFalse(rules.allowsName("example.net"));
        assertFalse(rules.allowsName("badexample.org"));
        rules.learn("example.org", List.of(address("198.51.100.7")));
        assertTrue(rules.allows(address("198.51.100.7"), 443, home));
        assertFalse(rules.allows(address("198.51.100.7"), 80, home));
    }

    @Test
    void aNameThatLeadsInsideGainsNothing() {
        EgressRules rules = rules("example.org");
        rules.learn("example.org", List.of(address("127.0.0.1"), address("203.0.113.70")));
        assertFalse(rules.allows(address("127.0.0.1"), 80, home));
        assertFalse(rules.allows(address("203.0.113.70"), 80, home));
    }

    @Test
    void portsOfTheConsumerAreOpenedOneByOne() {
        assertTrue(rules("local:8080").allowsLocal(8080));
        assertFalse(rules("local:8080").allowsLocal(8081));
        assertFalse(rules("local:8080").allows(address("127.0.0.1"), 8080, home));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1.2.3",
                "1.2.3.400",
                "1.2.3.4/33",
                "1.2.3.4:0",
                "1.2.3.4:70000",
                "a b",
                "-x.org",
                "local:0",
                "local:70000",
                "x:",
                "::1"
            })
    void whatIsNoPlaceIsRefusedWithWhatIsAllowed(String text) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> rules(text)).getMessage();
        assertTrue(message.startsWith('"' + text + '"') && message.contains("192.168.1.0/24"), message);
    }

    @Test
    void aNameLongerThanAnyInDnsIsRefusedByItsLength() {
        String name = "a.".repeat(100_000) + "org";

        assertEquals(
                "a destination has at most 261 characters, but one has 200003",
                assertThrows(IllegalArgumentException.class, () -> rules(name)).getMessage());
    }

    @Test
    void addressesAreWrittenAsPeopleReadThem() {
        assertEquals("203.0.113.200", Addressing.text(address("203.0.113.200")));
    }
}
