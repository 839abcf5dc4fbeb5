package io.omerta.node.portmap;

import io.omerta.node.portmap.MappingProtocol.Transport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * The requests for mappings that are not released yet. Each is recorded before it is sent, because a router may open a port whatever
 * it answers, and an answer may be lost.
 */
final class Requests {
    /**
     * @param service the position of a UPnP service in the router's description; otherwise 0
     * @param port what the protocol identifies a mapping by: the external port in UPnP, otherwise the internal one
     */
    record Request(MappingProtocol protocol, int service, Transport transport, int port) {}

    private final Map<Request, OptionalInt> likelyOpen = new LinkedHashMap<>();

    void add(Request request) {
        likelyOpen.putIfAbsent(request, OptionalInt.empty());
    }

    /** Adds the request with the external port that it has probably opened, if any. Returns the earlier estimate. */
    OptionalInt estimate(Request request, OptionalInt externalPort) {
        OptionalInt before = likelyOpen.getOrDefault(request, OptionalInt.empty());
        likelyOpen.put(request, externalPort);
        return before;
    }

    boolean isLikelyOpen(Request request) {
        return likelyOpen.getOrDefault(request, OptionalInt.empty()).isPresent();
    }

    /** Returns the ports that are probably still open, such as "UDP port 9999". Their requests stay for another try. */
    List<String> release(Predicate<Request> which) {
        List<String> kept = new ArrayList<>();
        // A stop has little time, and a protocol that the router ignores takes the longest.
        for (Request request : likelyOpen.keySet().stream()
                .filter(which)
                .sorted(Comparator.comparing(each -> !isLikelyOpen(each)))
                .toList()) {
            try {
                request.protocol().release(request);
                likelyOpen.remove(request);
            } catch (MappingException unconfirmed) {
                likelyOpen
                        .getOrDefault(request, OptionalInt.empty())
                        .ifPresent(port -> kept.add(request.transport() + " port " + port));
            }
        }
        return kept.stream().distinct().toList();
    }
}
