package io.omerta.node.portmap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A WAN connection service of a router: its discovery, and calls by SOAP (UPnP Device Architecture 1.1, sections 1 to 3). */
final class UpnpService {
    static final String PROTOCOL = "UPnP";

    /** Devices of version 2 answer this search too. */
    private static final String DEVICE = "urn:schemas-upnp-org:device:InternetGatewayDevice:1";

    private static final Pattern TYPE = Pattern.compile("urn:[\\w.-]{1,64}:service:WAN(IP|PPP)Connection:[0-9]{1,3}");
    private static final Pattern LOCATION = Pattern.compile("(?im)^location[ \\t]*:[ \\t]*(\\S+)");
    private static final int SERVICES_MAX = 8;
    private static final String ENVELOPE = "<?xml version=\"1.0\"?>\r\n"
            + "<s:Envelope xmlns:s=\"http://schemas.xmlsoap.org/soap/envelope/\""
            + " s:encodingStyle=\"http://schemas.xmlsoap.org/soap/encoding/\">"
            + "<s:Body><u:%1$s xmlns:u=\"%2$s\">%3$s</u:%1$s></s:Body></s:Envelope>\r\n";

    /** @param error a UPnP error code, the HTTP status of a failure that has none, or 0 */
    record Result(int error, RouterXml answer) {
        /** Empty if the router left it out. */
        String get(String name) {
            return answer.text(name);
        }
    }

    private final Gateway gateway;
    private final String type;
    private final URI control;

    private UpnpService(Gateway gateway, String type, URI control) {
        this.gateway = gateway;
        this.type = type;
        this.control = control;
    }

    /** At least one, in the same order each time. A DSL router has several, of which one may lead to the Internet. */
    static List<UpnpService> discover(Gateway gateway) throws MappingException {
        MappingException failure = MappingException.noAnswer();
        SortedSet<String> locations = new TreeSet<>();
        for (Gateway.Datagram answer : gateway.search(DEVICE)) {
            Matcher location = LOCATION.matcher(new String(answer.content(), ISO_8859_1));
            if (!answer.sender().equals(gateway.address())) {
                failure = MappingException.answerFrom(answer.sender());
            } else if (location.find()) {
                locations.add(location.group(1));
            }
        }
        List<UpnpService> found = new ArrayList<>();
        for (String location : locations) {
            try {
                found.addAll(describedAt(gateway, URI.create(location)));
            } catch (MappingException e) {
                failure = e;
            } catch (IllegalArgumentException e) {
                failure = MappingException.refused(PROTOCOL, "it names an invalid URL");
            }
        }
        if (found.isEmpty()) {
            throw failure;
        }
        return found.stream().limit(SERVICES_MAX).toList();
    }

    private static List<UpnpService> describedAt(Gateway gateway, URI location) throws MappingException {
        Gateway.Reply reply = fetch(gateway, location, Map.of(), "");
        if (reply.status() != 200) {
            throw MappingException.refused(PROTOCOL, "HTTP status " + reply.status());
        }
        if (reply.body().contains("<!DOCTYPE")) { // its entities would stay unexpanded in the URLs
            throw MappingException.refused(PROTOCOL, "its XML has a DOCTYPE");
        }
        RouterXml description = RouterXml.parse(reply.body());
        String urlBase = description.text("URLBase");
        URI base = urlBase.isEmpty() ? location : URI.create(urlBase);
        List<UpnpService> found = new ArrayList<>();
        for (RouterXml service : description.all("service")) {
            String type = service.text("serviceType");
            String control = service.text("controlURL");
            if (TYPE.matcher(type).matches() && !control.isEmpty()) {
                found.add(new UpnpService(gateway, type, resolve(base, control)));
            }
        }
        if (found.isEmpty()) {
            throw MappingException.refused(PROTOCOL, "its device description has no WAN connection");
        }
        return found;
    }

    /** {@link URI#resolve} alone would append a relative path to the port of a base without a path. */
    private static URI resolve(URI base, String reference) {
        return ("".equals(base.getRawPath()) ? base.resolve("/") : base).resolve(reference.replace(" ", "%20"));
    }

    private static Gateway.Reply fetch(Gateway gateway, URI uri, Map<String, String> headers, String body)
            throws MappingException {
        String host = String.valueOf(uri.getHost());
        if (!"http".equalsIgnoreCase(uri.getScheme())
                || !gateway.address().getHostAddress().equals(host)) {
            throw MappingException.refused(
                    PROTOCOL,
                    "it names a URL" + (NetUtil.isValidIpV4Address(host) ? " at " + host : "")
                            + " that is not on the router");
        }
        try {
            return gateway.http(uri, headers, body);
        } catch (IOException e) {
            throw MappingException.refused(PROTOCOL, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Status 200 is success unless the answer has an error code.
     *
     * @param inputs in the order of the specification, on which some routers insist; no value may need escaping
     */
    Result call(String action, Map<String, Object> inputs) throws MappingException {
        StringBuilder arguments = new StringBuilder();
        inputs.forEach((name, value) -> arguments.append("<" + name + ">" + value + "</" + name + ">"));
        Gateway.Reply reply = fetch(
                gateway,
                control,
                Map.of("Content-Type", "text/xml; charset=\"utf-8\"", "SOAPAction", '"' + type + "#" + action + '"'),
                ENVELOPE.formatted(action, type, arguments));
        RouterXml answer = RouterXml.parse(reply.body());
        String code = answer.text("errorCode");
        if (code.matches("-?[1-9][0-9]{0,8}")) {
            return new Result(Integer.parseInt(code), answer);
        }
        return new Result(reply.status() == 200 ? 0 : reply.status(), answer);
    }
}
