package io.omerta.node.portmap;

import io.netty.util.NetUtil;
import io.omerta.node.portmap.Requests.Request;
import io.omerta.node.portmap.UpnpService.Result;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Port mappings of a UPnP Internet Gateway Device, version 1 or 2. It deletes only entries that it knows to be this node's. */
final class Upnp implements MappingProtocol {
    private static final String DESCRIPTION = "Omerta";
    private static final int NOT_AUTHORIZED = 606;
    private static final int NO_SUCH_ENTRY = 714;
    private static final int CONFLICT = 718;
    private static final int PORTS_TRIED = 8;
    private static final int PORT_MIN = 1_024;
    private static final int PORT_MAX = 65_535;

    /** Who has an external port, by the router's list. */
    private enum Holder {
        /** The router says that there is no such entry. */
        NOBODY,
        /** This node has asked for it, in this run or before a crash. */
        NODE,
        /** The owner has forwarded it to this node by hand. */
        OWNER,
        /** It leads to another computer or program. */
        OTHER,
        /** The answer was lost, an error, or too short to tell. */
        UNKNOWN
    }

    private record Entry(Holder holder, boolean enabled, boolean expiresSoon) {
        static Entry of(Holder holder) {
            return new Entry(holder, true, true);
        }
    }

    private record Wan(int service, InetAddress address) {}

    private final Gateway gateway;
    private final int port;
    private final Requests requests;
    private List<UpnpService> services = List.of();

    /** What the last reading showed as the owner's. One failed reading is no reason to overwrite it. */
    private final Set<Request> forwardedByHand = new HashSet<>();

    /** The service that last had a public address, or -1. It is asked twice before another takes its place. */
    private int publicService = -1;

    /** Some routers deny every entry. Their "no such entry" says nothing. */
    private boolean hasListedAnEntry;

    Upnp(Gateway gateway, int port, Requests requests) {
        this.gateway = gateway;
        this.port = port;
        this.requests = requests;
    }

    @Override
    public String name() {
        return UpnpService.PROTOCOL;
    }

    @Override
    public Lease map(Transport transport, int suggestedPort, BooleanSupplier cancelled) throws MappingException {
        Wan wan = connect(cancelled);
        int error = 0;
        for (int external : candidates(transport, suggestedPort)) {
            Request request = new Request(this, wan.service(), transport, external);
            checkNot(cancelled);
            Entry before = entry(request, false);
            boolean wasByHand = forwardedByHand.remove(request);
            if (before.holder() == Holder.OTHER || !before.enabled()) {
                error = CONFLICT;
                continue;
            }
            if (before.holder() == Holder.OWNER) {
                forwardedByHand.add(request);
            }
            // An entry with time left is only read, because some routers write each change to flash memory.
            if (before.holder() == Holder.OWNER
                    || (before.holder() == Holder.UNKNOWN && wasByHand)
                    || (before.holder() == Holder.NODE && !before.expiresSoon())) {
                return new Lease(wan.address(), external, LEASE_SECONDS);
            }
            MappingException unanswered = null;
            try {
                error = write(request, before.holder() == Holder.NODE, cancelled);
            } catch (MappingException e) {
                unanswered = e;
            }
            checkNot(cancelled);
            Entry after = entry(request, before.holder() == Holder.NOBODY);
            if (after.holder() == Holder.NODE && (!after.expiresSoon() || before.holder() == Holder.NOBODY)) {
                return new Lease(wan.address(), external, LEASE_SECONDS); // whatever the answer was
            } else if (unanswered != null) {
                throw unanswered;
            } else if (after.holder() == Holder.OTHER) {
                error = CONFLICT;
            } else if (error == 0) {
                return new Lease(wan.address(), external, LEASE_SECONDS, after.holder() == Holder.NOBODY);
            } else if (error == NOT_AUTHORIZED && external >= PORT_MIN) {
                break;
            }
        }
        throw refusal(error);
    }

    private MappingException refusal(int error) {
        return MappingException.refused(
                name(),
                switch (error) {
                    case NOT_AUTHORIZED -> "not authorized";
                    case CONFLICT -> "the ports tried are taken or forbidden";
                    default -> "error " + error;
                });
    }

    private static void checkNot(BooleanSupplier cancelled) throws MappingException {
        if (cancelled.getAsBoolean()) {
            throw MappingException.noAnswer();
        }
    }

    /** The alternatives are the same each time, which bounds the requests to release. TCP is of use only at UDP's number. */
    private Set<Integer> candidates(Transport transport, int suggestedPort) {
        Set<Integer> ports = new LinkedHashSet<>(List.of(suggestedPort));
        for (int i = 0, next = port; transport == Transport.UDP && i < PORTS_TRIED; i++) {
            ports.add(next);
            next = next < PORT_MIN || next == PORT_MAX ? PORT_MIN : next + 1;
        }
        return ports;
    }

    private Wan connect(BooleanSupplier cancelled) throws MappingException {
        if (!services.isEmpty()) {
            try {
                return bestWan(cancelled);
            } catch (MappingException e) {
                checkNot(cancelled); // otherwise search again: after a restart, a router may listen at another port
            }
        }
        services = UpnpService.discover(gateway);
        return bestWan(cancelled);
    }

    /** The first service with a public address, or else the first with any. */
    private Wan bestWan(BooleanSupplier cancelled) throws MappingException {
        MappingException failure = MappingException.noPublicAddress();
        Wan fallback = null;
        for (int service = 0; service < services.size(); service++) {
            checkNot(cancelled);
            try {
                InetAddress address = externalAddress(services.get(service));
                if (address != null && Addresses.isUnicast(address) && !Addresses.isPrivate(address)) {
                    publicService = service;
                    return new Wan(service, address);
                } else if (address != null && fallback == null) {
                    fallback = new Wan(service, address);
                }
            } catch (MappingException e) {
                if (service == publicService) {
                    publicService = -1;
                    throw e;
                }
                failure = e;
            }
        }
        if (fallback == null) {
            throw failure;
        }
        return fallback;
    }

    private @Nullable InetAddress externalAddress(UpnpService service) throws MappingException {
        Result result = service.call("GetExternalIPAddress", Map.of());
        if (result.error() == NOT_AUTHORIZED) {
            throw refusal(NOT_AUTHORIZED);
        }
        if (result.error() != 0 && result.get("errorCode").isEmpty()) {
            throw MappingException.refused(name(), "HTTP status " + result.error());
        }
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(result.get("NewExternalIPAddress"));
        if (address == null && result.answer().all("Envelope").isEmpty()) { // such as a login page
            throw MappingException.refused(name(), "its answer is not SOAP");
        }
        return address == null || address.isAnyLocalAddress() ? null : address;
    }

    /** @param isNew whether the port was free just before this node asked for it */
    private Entry entry(Request request, boolean isNew) {
        Result result;
        try {
            result = call(request, "GetSpecificPortMappingEntry", key(request));
        } catch (MappingException unanswered) {
            return Entry.of(Holder.UNKNOWN);
        }
        if (result.error() == NO_SUCH_ENTRY && hasListedAnEntry && requests.isLikelyOpen(request)) {
            requests.estimate(request, OptionalInt.empty());
        }
        if (result.error() != 0) {
            return Entry.of(result.error() == NO_SUCH_ENTRY ? Holder.NOBODY : Holder.UNKNOWN);
        }
        if (isBlank(result)) {
            return Entry.of(Holder.UNKNOWN);
        }
        hasListedAnEntry = true;
        Holder holder = holder(result, isNew || requests.isLikelyOpen(request));
        if (holder == Holder.NODE) {
            requests.estimate(request, OptionalInt.of(request.port()));
        }
        String left = result.get("NewLeaseDuration");
        return new Entry(
                holder,
                !result.get("NewEnabled").equals("0"),
                !left.equals("0") && (!left.matches("[0-9]{1,10}") || Long.parseLong(left) < LEASE_SECONDS / 2));
    }

    /** An entry that leads nowhere is no computer's, even if it is listed as disabled. */
    private static boolean isBlank(Result entry) {
        return entry.get("NewInternalClient").matches("(0\\.0\\.0\\.0)?")
                && entry.get("NewInternalPort").matches("0?");
    }

    private Holder holder(Result entry, boolean asked) {
        String client = entry.get("NewInternalClient");
        String internalPort = entry.get("NewInternalPort");
        boolean isThisComputer = client.equals(gateway.localAddress().getHostAddress());
        boolean isThisPort = internalPort.equals(Integer.toString(port));
        if (isThisComputer && isThisPort) {
            // Routers drop and replace descriptions.
            return asked || entry.get("NewPortMappingDescription").contains(DESCRIPTION) ? Holder.NODE : Holder.OWNER;
        }
        if ((!isThisComputer && NetUtil.isValidIpV4Address(client)) || (!isThisPort && !internalPort.isEmpty())) {
            return Holder.OTHER;
        }
        // A host name may be this computer's, but only if this node has asked for the port.
        return isThisComputer || client.isEmpty() || asked ? Holder.UNKNOWN : Holder.OTHER;
    }

    /** Returns an error code, or 0. Routers refuse leases with all kinds of codes. */
    private int write(Request request, boolean renews, BooleanSupplier cancelled) throws MappingException {
        int error = add(request, LEASE_SECONDS, cancelled);
        if (error == CONFLICT && renews) { // this router cannot renew in place
            call(request, "DeletePortMapping", key(request));
            error = add(request, LEASE_SECONDS, cancelled);
        }
        return error == 0 || error == NOT_AUTHORIZED ? error : add(request, 0, cancelled);
    }

    private int add(Request request, int seconds, BooleanSupplier cancelled) throws MappingException {
        checkNot(cancelled);
        Map<String, Object> inputs = key(request);
        inputs.put("NewInternalPort", port);
        inputs.put("NewInternalClient", gateway.localAddress().getHostAddress());
        inputs.put("NewEnabled", 1);
        inputs.put("NewPortMappingDescription", DESCRIPTION);
        inputs.put("NewLeaseDuration", seconds);
        OptionalInt before = requests.estimate(request, OptionalInt.of(request.port()));
        int error = call(request, "AddPortMapping", inputs).error();
        if (error != 0) {
            requests.estimate(request, before);
        }
        return error;
    }

    private Result call(Request request, String action, Map<String, Object> inputs) throws MappingException {
        if (request.service() >= services.size()) {
            throw MappingException.noAnswer();
        }
        return services.get(request.service()).call(action, inputs);
    }

    private static Map<String, Object> key(Request request) {
        Map<String, Object> key = new LinkedHashMap<>();
        key.put("NewRemoteHost", "");
        key.put("NewExternalPort", request.port());
        key.put("NewProtocol", request.transport());
        return key;
    }

    @Override
    public void release(Request request) throws MappingException {
        try {
            delete(request);
        } catch (MappingException lostOrRestarted) {
            services = UpnpService.discover(gateway);
            delete(request);
        }
    }

    /**
     * A deletion names only the external port, and many routers carry it out for anybody. If the list does not say whose the port is,
     * it is asked for again: a router grants that only if no other computer has it.
     */
    private void delete(Request request) throws MappingException {
        Holder holder = entry(request, false).holder();
        if (holder == Holder.OTHER || !requests.isLikelyOpen(request)) {
            return;
        }
        int refused = holder == Holder.NODE ? 0 : write(request, false, () -> false);
        if (refused != 0) {
            throw refusal(refused);
        }
        int error = call(request, "DeletePortMapping", key(request)).error();
        if (error != 0 && error != NO_SUCH_ENTRY) {
            throw refusal(error);
        }
    }
}
