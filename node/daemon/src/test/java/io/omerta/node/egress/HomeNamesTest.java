package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** What a VM learns from a DNS server that knows the consumer's home. */
class HomeNamesTest {
    private final List<String> asked = new ArrayList<>();
    private final TrafficRecord traffic = new TrafficRecord();
    private List<String> addresses = List.of("198.51.100.7");
    private String data = "secret";
    private ConsumerNetwork network;

    private final class Server implements Names {
        @Override
        public List<Integer> lookUp(String name) {
            asked.add(name);
            return addresses.stream().map(each -> Network.parse(each).address()).toList();
        }

        @Override
        public byte[] records(String name, int type) throws IOException {
            asked.add(name);
            Name owner = Name.fromString(name + ".");
            Message answer = new Message();
            answer.addRecord(Record.fromString(owner, type, DClass.IN, 60, data, Name.root), Section.ANSWER);
            answer.addRecord(Record.fromString(owner, Type.A, DClass.IN, 60, "10.0.0.9", null), Section.ADDITIONAL);
            return answer.toWire();
        }
    }

    @BeforeEach
    void settle(@TempDir Path folder) throws IOException {
        LocalNames local = new LocalNames(
                Files.writeString(folder.resolve("resolv.conf"), "search . Corp.Example.com. b.example # c.example\n"),
                Files.writeString(
                        folder.resolve("hosts"), "\n198.51.100.9\tone  Staging.example.org # www.example.org\n"));
        network = new ConsumerNetwork(folder, new Server(), local, () -> to -> true, line -> {});
        network.addresses()
                .seenFrom("a", Addressing.address(Network.parse("203.0.113.1").address()));
    }

    private String ask(String name, String type, String... allowed) throws IOException {
        CompletableFuture<ByteBuffer> given = new CompletableFuture<>();
        new NameService(
                        Runnable::run,
                        EgressRules.of(List.of(allowed)),
                        network,
                        network.home(),
                        Runnable::run,
                        traffic)
                .answer(DnsMessage.read(ByteBuffer.wrap(DnsMessage.question(name, Type.value(type)))), given::complete);
        Message answer = new Message(given.getNow(null));
        return answer.getRcode() != Rcode.NOERROR
                ? Rcode.string(answer.getRcode())
                : Stream.of(Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL)
                        .flatMap(section -> answer.getSection(section).stream())
                        .map(Record::rdataToString)
                        .collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "printer",
                "NAS.home.arpa",
                "tv.local",
                "nas.lan",
                "db.internal",
                "fritz.box",
                "1.1.168.192.in-addr.arpa",
                "corp.example.com",
                "wiki.corp.example.com",
                "x.b.example",
                "staging.example.org"
            })
    void aLocalNameDoesNotExistAndNobodyIsAskedForIt(String name) throws IOException {
        assertEquals("NXDOMAIN", ask(name, "A"));
        assertEquals("NXDOMAIN", ask(name, "TXT"));
        assertEquals(List.of(), asked);
        assertEquals(List.of(2L), List.copyOf(traffic.refusals().values()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"www.example.org", "example.com", "xcorp.example.com", "c.example", "lan.example.org"})
    void aPublicNameIsAnsweredWithoutFurtherSections(String name) throws IOException {
        assertEquals("198.51.100.7", ask(name, "A"));
        assertEquals("secret", ask(name, "TXT"));
        assertEquals(Map.of(), traffic.refusals());
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.168.1.20", "127.0.0.1", "100.64.0.1", "203.0.113.1"})
    void aPublicNameThatLeadsHomeDoesNotExist(String address) throws IOException {
        addresses = List.of(address);
        assertEquals("NXDOMAIN", ask("nas.example.org", "A"));
        assertEquals("NXDOMAIN", ask("nas.example.org", "TXT"));
        assertEquals("NXDOMAIN", ask("nas.example.org", "A", "nas.example.org"));

        addresses = List.of(address, "198.51.100.7");
        assertEquals("198.51.100.7", ask("nas.example.org", "A"));
    }

    @ParameterizedTest
    @CsvSource({"CNAME, %s", "MX, 10 %s", "NS, %s", "SRV, 0 0 389 %s", "SOA, %s a.example.org. 1 2 3 4 5"})
    void noRecordPointsToALocalName(String type, String form) throws IOException {
        data = form.formatted("nas.home.arpa.");
        assertEquals("NXDOMAIN", ask("example.org", type));

        data = form.formatted("www.example.org.");
        assertEquals(data, ask("example.org", type));
    }

    @Test
    void anAddressThatTheOwnerOpensBringsItsNamesAndNoOthers() throws IOException {
        addresses = List.of("192.168.1.20", "192.168.1.21");

        assertEquals("192.168.1.20", ask("nas.home.arpa", "A", "192.168.1.20:5432"));
        assertEquals("192.168.1.20", ask("nas.example.org", "A", "192.168.1.20:5432"));
        assertEquals("NXDOMAIN", ask("nas.home.arpa", "TXT", "192.168.1.20:5432"));
        assertEquals("NXDOMAIN", ask("nas.home.arpa", "A", "192.168.1.22"));
    }

    @Test
    void aLocalNameThatTheOwnerListsIsResolved() throws IOException {
        assertEquals("198.51.100.7", ask("wiki.corp.example.com", "A", "*.corp.example.com"));
        assertEquals("secret", ask("wiki.corp.example.com", "TXT", "*.corp.example.com"));
    }
}
