package io.omerta.node.portmap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.portmap.Gateway.Reply;
import io.omerta.node.portmap.PortMapping.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Routers that bend the specifications still open a port, and are left without one. */
class RouterQuirksTest {
    private static final String ADD = "AddPortMapping";
    private static final String READ = "GetSpecificPortMappingEntry";
    private static final String NEIGHBOUR = FakeRouter.entry("192.168.1.3", "Omerta", 600);

    private final FakeRouter router = new FakeRouter("UPnP");
    private final MappedPort port = new MappedPort(router, 9999, true, new byte[12]);

    private PortMapping refreshed() {
        port.refresh(() -> false);
        return port.status();
    }

    private void assertMappedAndReleased(int external) {
        for (int i = 0; i < 2; i++) {
            assertEquals(
                    "the router 192.168.1.1 forwards 203.0.113.7:" + external + " to port 9999 (UDP and TCP, by UPnP)",
                    refreshed().describe());
            assertEquals(Set.of("UDP " + external, "TCP " + external), router.table.keySet());
        }
        assertReleased();
    }

    private void assertReleased() {
        assertEquals(Optional.empty(), port.release());
        assertEquals(Map.of(), router.table);
    }

    private static Reply spoiled(String how) {
        return switch (how) {
            case "lost" -> null;
            case "empty" -> new Reply(200, "");
            case "garbage" -> new Reply(200, "<<&#\0;</");
            case "fault" -> new Reply(500, FakeRouter.fault(501));
            case "denied" -> new Reply(500, FakeRouter.fault(714));
            default -> new Reply(Integer.parseInt(how), "<html>Sorry");
        };
    }

    private void spoil(String action, String how) {
        router.replies = (each, reply) -> each.equals(action) ? spoiled(how) : reply;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                " xmlns:[us]='[^']*'; ''",
                "<UDN>; <friendlyName>Tom & Jerry's <b>box</friendlyName><UDN>",
                "<root; '\uFEFF\n<?xml version=\"1.0\"?><root'",
                "</root>|</s:Envelope>; ''",
                "(</?)(New|control|service); $1m:$2",
                "controlURL; CONTROLurl",
                ">/control<; '>\n control <'",
                "<device>; <URLBase>http://192.168.1.1:5000</URLBase><device>",
                "<NewLeaseDuration>.*</NewLeaseDuration>; ''",
                "<NewEnabled>.*</NewLeaseDuration>; ''",
                "<NewInternalPort>.*</NewLeaseDuration>; ''",
                ">Omerta<; >UPnP rule 1<",
                ">192.168.1.2<; >laptop.lan<"
            })
    void sloppyXmlIsRead(String pattern, String replacement) {
        router.damage = text -> text.replaceAll(pattern, replacement);
        assertMappedAndReleased(9999);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost", "empty", "garbage", "fault", "503"})
    void aPortThatIsOpenedCountsWhateverTheAnswer(String how) {
        spoil(ADD, how);
        assertMappedAndReleased(9999);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost", "empty", "garbage", "fault", "404"})
    void readingBackIsOptional(String how) {
        spoil(READ, how);
        assertMappedAndReleased(9999);
    }

    @Test
    void aMappingThatTheRouterDeniesIsUsedWithAWarningAndReleased() {
        spoil(READ, "denied");
        assertEquals(State.MAPPED, refreshed().state());
        assertFalse(port.status().remedy().isEmpty());
        assertReleased();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost", "fault", "denied"})
    void withoutAListAnotherComputersPortIsStillLeftAlone(String how) {
        spoil(READ, how);
        router.table.put("UDP 9999", NEIGHBOUR);
        assertEquals(10_000, refreshed().publicAddress().orElseThrow().getPort());
        router.table.put("TCP 10000", NEIGHBOUR); // after a restart of the router
        assertTrue(port.release().orElseThrow().detail().endsWith("release of TCP port 10000"));
        assertEquals(Map.of("UDP 9999", NEIGHBOUR, "TCP 10000", NEIGHBOUR), router.table);
    }

    @Test
    void aLostRefusalDoesNotMakeThePortThisNodes() {
        router.table.put("UDP 9999", NEIGHBOUR);
        router.replies = (action, reply) -> action.equals(ADD) || action.equals(READ) ? null : reply;
        assertEquals(State.REFUSED, refreshed().state());
        port.release();
        assertEquals(Map.of("UDP 9999", NEIGHBOUR), router.table);
    }

    @Test
    void aPortThatWasForwardedByHandAfterARefusalStays() {
        router.refusal = (external, seconds) -> 606;
        assertEquals(State.REFUSED, refreshed().state());
        Map<String, String> byHand = Map.of("UDP 9999", FakeRouter.entry("192.168.1.2", "", 0));
        router.table.putAll(byHand);
        assertEquals(State.MAPPED, refreshed().state());
        assertEquals(Optional.empty(), port.release());
        assertEquals(byHand, router.table);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost", "empty", "503"})
    void aPortThatWasForwardedByHandSurvivesAFailedReading(String how) {
        String entry = FakeRouter.entry("192.168.1.2", "", 0);
        Map<String, String> byHand = Map.of("UDP 9999", entry, "TCP 9999", entry);
        router.table.putAll(byHand);
        refreshed();
        spoil(READ, how);
        assertEquals(State.MAPPED, refreshed().state());
        assertEquals(Optional.empty(), port.release());
        assertEquals(byHand, router.table);
    }

    @Test
    void aPortThatTheOwnerNoLongerForwardsIsAskedFor() {
        router.table.put("UDP 9999", FakeRouter.entry("192.168.1.2", "", 0));
        refreshed();
        router.table.remove("UDP 9999");
        assertMappedAndReleased(9999);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0.0.0.0"})
    void aBlankEntryIsNotAnotherComputers(String client) {
        String blank = FakeRouter.entry(client, "", 0).replaceAll(">(9999|1)<", ">0<");
        router.replies =
                (action, reply) -> action.equals(READ) && reply.status() != 200 ? new Reply(200, blank) : reply;
        assertMappedAndReleased(9999);
    }

    @ParameterizedTest
    @ValueSource(ints = {402, 501, 718, 725, -911})
    void anyErrorLeadsToAPermanentLease(int code) {
        router.refusal = (external, seconds) -> seconds == 0 ? 0 : code;
        assertMappedAndReleased(9999);
    }

    @ParameterizedTest
    @ValueSource(ints = {402, 501, 718, 729, -1})
    void anyErrorLeadsToAnotherPort(int code) {
        router.refusal = (external, seconds) -> external < 10_002 || seconds != 0 ? code : 0;
        assertMappedAndReleased(10_002);
    }

    @ParameterizedTest
    @CsvSource({"606, 1, not authorized", "501, 16, error 501"})
    void theAttemptsAreFew(int code, int attempts, String reason) {
        router.refusal = (external, seconds) -> code;
        assertTrue(refreshed().detail().contains(reason), port.status().detail());
        assertReleased();
        assertEquals(
                attempts,
                router.actions.stream().filter(action -> action.startsWith(ADD)).count());
    }

    @Test
    void theServiceWithAPublicAddressIsPreferred() {
        router.otherWans = List.of("0.0.0.0", "10.9.8.7", "100.64.0.9");
        assertMappedAndReleased(9999);
    }

    @Test
    void aServiceThatGetsAPublicAddressLaterIsUsed() {
        router.otherWans = List.of("10.9.8.7");
        router.external = "0.0.0.0";
        assertEquals(State.DOUBLE_NAT, refreshed().state());
        router.external = "203.0.113.7";
        assertMappedAndReleased(9999);
    }

    @Test
    void oneLostAnswerDoesNotMoveTheNodeToAPrivateService() {
        router.otherWans = List.of("10.9.8.7");
        refreshed();
        AtomicInteger losses = new AtomicInteger(1);
        router.replies = (action, reply) ->
                reply.body().contains(router.external) && losses.getAndDecrement() > 0 ? null : reply;
        assertMappedAndReleased(9999);
    }

    @Test
    void aServiceThatStaysSilentGivesWayToAPrivateOne() {
        router.otherWans = List.of("10.9.8.7");
        router.replies = (action, reply) -> reply.body().contains(router.external) ? null : reply;
        assertEquals(State.DOUBLE_NAT, refreshed().state());
        assertEquals(2, router.table.size());
        assertReleased();
    }

    @Test
    void aLoginPageIsNotTakenForDoubleNat() {
        router.replies = (action, reply) -> new Reply(200, "<html><body>Please log in");
        assertEquals(State.REFUSED, refreshed().state());
        assertTrue(port.status().detail().contains("not SOAP"), port.status().detail());
    }

    @Test
    void aDeviceAtAnotherAddressIsNamedButNotAsked() {
        router.searchAnsweredBy = "192.168.1.254";
        assertTrue(refreshed().detail().contains("a device at 192.168.1.254 answered"));
        assertEquals(List.of(), router.fetched);
        assertReleased();
    }

    @ParameterizedTest
    @CsvSource({"PCP, lost", "PCP, error", "NAT-PMP, lost", "NAT-PMP, error"})
    void aDatagramThatOpensAPortIsUndoneWhateverTheAnswer(String protocol, String how) {
        router.protocol = protocol;
        router.damage = text -> router.table.isEmpty()
                ? text
                : how.equals("lost") ? "" : text.substring(0, 3) + '\4' + text.substring(4);
        assertEquals(Optional.empty(), refreshed().publicAddress());
        assertEquals(Set.of("UDP 9999"), router.table.keySet());
        assertReleased();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void aStopAfterAnyAnswerOpensNoMoreAndLeavesNothing(String protocol) {
        int mostOpen = 0;
        for (int answers = 1; answers < 20; answers++) {
            FakeRouter each = new FakeRouter(protocol);
            each.refusal = (external, seconds) -> external == 9999 ? 501 : 0;
            AtomicInteger left = new AtomicInteger(answers);
            AtomicInteger openAtStop = new AtomicInteger();
            each.damage = text -> {
                if (left.decrementAndGet() >= 0) {
                    openAtStop.set(each.table.size());
                }
                return text;
            };
            MappedPort mapped = new MappedPort(each, 9999, true, new byte[12]);
            mapped.refresh(() -> left.get() <= 0);
            assertEquals(openAtStop.get(), each.table.size());
            mostOpen = Math.max(mostOpen, each.table.size());
            assertEquals(Optional.empty(), mapped.release());
            assertEquals(Map.of(), each.table);
        }
        assertEquals(2, mostOpen);
    }

    @Test
    void aRouterThatHasMovedToAnotherHttpPortIsFoundForRenewalAndRelease() {
        refreshed();
        router.location = "http://192.168.1.1:5001/root.xml";
        router.table.clear();
        refreshed();
        assertEquals(2, router.table.size());
        router.location = "http://192.168.1.1:5002/root.xml";
        assertReleased();
    }

    @Test
    void aLostAnswerToADeletionIsNoCauseForAWarning() {
        spoil("DeletePortMapping", "lost");
        assertMappedAndReleased(9999);
    }

    @Test
    void entitiesAreNeitherFetchedNorExpanded(@TempDir Path folder) throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "hidden");
        String text = RouterXml.parse("<!DOCTYPE a [<!ENTITY file SYSTEM '" + secret.toUri()
                        + "'><!ENTITY own 'hidden'>]><a><b>&file;&own;&amp;</b></a>")
                .text("b");
        assertEquals("&file;&own;&", text);
    }

    /** Each open element could hold a copy of all prefixes, which would take gigabytes. */
    @Test
    void deepNestingUnderManyPrefixesIsRead() {
        String prefixes =
                IntStream.range(0, 2_000).mapToObj(i -> " xmlns:p" + i + "='x'").collect(Collectors.joining());
        assertEquals(
                "1",
                RouterXml.parse("<a" + prefixes + ">" + "<b>".repeat(10_000) + "<c>1")
                        .text("c"));
    }
}
