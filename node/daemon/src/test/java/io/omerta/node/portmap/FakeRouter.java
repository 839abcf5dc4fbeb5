package io.omerta.node.portmap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntBinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A router without sockets that speaks one protocol, and misbehaves as its fields say. */
final class FakeRouter implements Gateway {
    private static final String SERVICE = "urn:schemas-upnp-org:service:WANPPPConnection:1";

    /** By transport and external port, such as "UDP 9999"; the values are UPnP's arguments. */
    final Map<String, String> table = new TreeMap<>();

    final List<URI> fetched = new ArrayList<>();
    String protocol;
    String external = "203.0.113.7";
    String location = "http://192.168.1.1:5000/root.xml";
    String control = "/control";
    int leaseSeconds = 3_600;
    int tcpPort = 9999;
    boolean onlyPermanent;
    boolean keepsNothing;
    int writes;
    String searchAnsweredBy = "192.168.1.1";

    /** The external addresses of further WAN services, which are described first. */
    List<String> otherWans = List.of();

    /** From the external port and the lease to an error code, or 0. */
    IntBinaryOperator refusal = (port, seconds) -> 0;

    /** Replaces the reply to an action that has been carried out; null loses it. */
    BiFunction<String, Reply, Reply> replies = (action, reply) -> reply;

    /** Each action with its key, such as "AddPortMapping UDP 9999". */
    final List<String> actions = new ArrayList<>();

    UnaryOperator<String> damage = UnaryOperator.identity();

    FakeRouter(String protocol) {
        this.protocol = protocol;
    }

    static InetAddress ip(String text) {
        return NetUtil.createInetAddressFromIpAddressString(text);
    }

    static String entry(String client, String description, int seconds) {
        return tag("NewInternalPort", 9999)
                + tag("NewInternalClient", client)
                + tag("NewEnabled", 1)
                + tag("NewPortMappingDescription", description)
                + tag("NewLeaseDuration", seconds);
    }

    private static String tag(String name, Object content) {
        return "<" + name + ">" + content + "</" + name + ">";
    }

    private static String value(String name, String xml) {
        Matcher found = Pattern.compile("<" + name + ">([^<]*)").matcher(xml);
        return found.find() ? found.group(1) : "";
    }

    @Override
    public InetAddress address() {
        return ip("192.168.1.1");
    }

    @Override
    public InetAddress localAddress() {
        return ip("192.168.1.2");
    }

    @Override
    public Optional<ByteBuffer> exchange(byte[] request, Predicate<ByteBuffer> isAnswer) {
        ByteBuffer in = ByteBuffer.wrap(request);
        ByteBuffer out;
        if (protocol.equals("PCP") && request[0] == 2) {
            out = ByteBuffer.wrap(request.clone()).put(1, (byte) 0x81).putInt(4, leaseSeconds);
            out.putShort(42, grant(request[36] == 17, in.getInt(4)))
                    .put(56, ip(external).getAddress());
        } else if (!protocol.equals("NAT-PMP")) {
            return Optional.empty();
        } else if (request[0] != 0) {
            out = ByteBuffer.allocate(8).putInt(1);
        } else if (request[1] == 0) {
            out = ByteBuffer.allocate(12)
                    .putShort((short) 128)
                    .put(8, ip(external).getAddress());
        } else {
            out = ByteBuffer.allocate(16).putShort((short) (128 + request[1])).putShort(8, in.getShort(4));
            out.putShort(10, grant(request[1] == 1, in.getInt(8))).putInt(12, leaseSeconds);
        }
        return Optional.of(ByteBuffer.wrap(
                        damage.apply(new String(out.array(), ISO_8859_1)).getBytes(ISO_8859_1)))
                .filter(isAnswer);
    }

    private short grant(boolean udp, int seconds) {
        table.compute(udp ? "UDP 9999" : "TCP " + tcpPort, (key, old) -> seconds == 0 ? null : "");
        return (short) (udp ? 9999 : tcpPort);
    }

    @Override
    public List<Datagram> search(String target) {
        return protocol.equals("UPnP")
                ? List.of(new Datagram(
                        ip(searchAnsweredBy),
                        damage.apply("HTTP/1.1 200 OK\r\nLOCATION: " + location + "\r\n\r\n")
                                .getBytes(ISO_8859_1)))
                : List.of();
    }

    @Override
    public Reply http(URI uri, Map<String, String> headers, String body) throws IOException {
        fetched.add(uri);
        if (uri.getPort() != URI.create(location).getPort()) {
            throw new IOException("the HTTP request failed");
        }
        if (body.isEmpty()) {
            return new Reply(200, damage.apply(description()));
        }
        String action = headers.get("SOAPAction").replaceAll(".*#|\"", "");
        String xml = "<s:Envelope xmlns:s='http://schemas.xmlsoap.org/soap/envelope/'>"
                + tag("s:Body", act(uri.getPath(), action, body))
                + "</s:Envelope>";
        Reply reply = replies.apply(action, new Reply(xml.contains("Fault") ? 500 : 200, damage.apply(xml)));
        if (reply == null) {
            throw new IOException("no complete answer within 5 s");
        }
        return reply;
    }

    private static String service(String control) {
        return tag(
                "service",
                tag("serviceType", SERVICE)
                        + tag("serviceId", "urn:upnp-org:serviceId:WANPPPConn1")
                        + tag("SCPDURL", "/s.xml")
                        + tag("controlURL", control)
                        + tag("eventSubURL", "/events"));
    }

    private String description() {
        StringBuilder services = new StringBuilder();
        otherWans.forEach(address -> services.append(service("/wan/" + address)));
        String device = tag("deviceType", "urn:schemas-upnp-org:device:InternetGatewayDevice:1")
                + tag("UDN", "uuid:1")
                + tag("serviceList", services + service(control));
        return "<root xmlns='urn:schemas-upnp-org:device-1-0'>" + tag("device", device) + "</root>";
    }

    private String act(String path, String action, String body) {
        String key = value("NewProtocol", body) + " " + value("NewExternalPort", body);
        String outputs = "";
        actions.add(action + " " + key);
        switch (action) {
            case "GetExternalIPAddress" -> outputs =
                    tag("NewExternalIPAddress", path.startsWith("/wan/") ? path.substring(5) : external);
            case "GetSpecificPortMappingEntry" -> outputs = keepsNothing ? null : table.get(key);
            case "DeletePortMapping" -> outputs = table.remove(key) == null ? null : ""; // whoever asks
            default -> {
                int seconds = Integer.parseInt(value("NewLeaseDuration", body));
                if (onlyPermanent && seconds != 0) {
                    return fault(725);
                }
                int error = refusal.applyAsInt(Integer.parseInt(value("NewExternalPort", body)), seconds);
                if (error != 0) {
                    return fault(error);
                }
                if (table.containsKey(key)
                        && !value("NewInternalClient", table.get(key)).equals(value("NewInternalClient", body))) {
                    return fault(718);
                }
                writes++;
                table.put(
                        key,
                        entry(value("NewInternalClient", body), value("NewPortMappingDescription", body), seconds));
            }
        }
        return outputs == null
                ? fault(714)
                : "<u:" + action + "Response xmlns:u='" + SERVICE + "'>" + outputs + "</u:" + action + "Response>";
    }

    static String fault(int code) {
        return tag("s:Fault", tag("detail", tag("UPnPError", tag("errorCode", code))));
    }
}
