package io.omerta.node.portmap;

import io.netty.util.NetUtil;
import io.omerta.node.portmap.UpnpService.Result;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Port mappings of a UPnP Internet Gateway Device, version 1 or 2. It changes no entry that the router lists as somebody else's. */
final class Upnp implements MappingProtocol {
    private static final String DESCRIPTION = "Omerta";
    private static final int INVALID_ARGUMENTS = 402;
    private static final int NOT_AUTHORIZED = 606;
    private static final int NO_SUCH_ENTRY = 714;
    private static final int CONFLICT = 718;
    private static final int ONLY_PERMANENT_LEASES = 725;
    private static final int PORTS_TRIED = 8;
    private static final int PORT_MIN = 1_024;
    private static final int PORT_MAX = 65_535;

    private final Gateway gateway;
    private final int port;
    private @Nullable UpnpService connected;

    Upnp(Gateway gateway, int port) {
        this.gateway = gateway;
        this.port = port;
    }

    @Override
    public String name() {
        return UpnpService.PROTOCOL;
    }

    @Override
    public Lease map(Transport transport, int suggestedPort) throws MappingException {
        UpnpService service = connected == null ? connect() : connected;
        InetAddress address = externalAddress(service).orElseThrow(MappingException::noPublicAddress);
        int external = suggestedPort;
        int error = claim(service, transport, external);
        for (int tried = 1;
                tried < PORTS_TRIED && (error == CONFLICT || (error != 0 && external < PORT_MIN));
                tried++) {
            external = external < PORT_MIN || external == PORT_MAX ? PORT_MIN : external + 1;
            error = claim(service, transport, external);
        }
        return switch (error) {
            case 0 -> new Lease(address, external, LEASE_SECONDS);
            case NOT_AUTHORIZED -> throw MappingException.refused(name(), "not authorized");
            case CONFLICT -> throw MappingException.refused(name(), "the ports tried are taken or forbidden");
            case NO_SUCH_ENTRY -> throw MappingException.refused(name(), "it accepts the mapping but does not keep it");
            default -> throw MappingException.refused(name(), "error " + error);
        };
    }

    private UpnpService connect() throws MappingException {
        MappingException failure = MappingException.noPublicAddress();
        for (UpnpService service : UpnpService.discover(gateway)) {
            try {
                if (externalAddress(service).isPresent()) {
                    connected = service;
                    return service;
                }
            } catch (MappingException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private Optional<InetAddress> externalAddress(UpnpService service) throws MappingException {
        Result result = service.call("GetExternalIPAddress", Map.of(), "NewExternalIPAddress");
        if (result.error() == NOT_AUTHORIZED) {
            throw MappingException.refused(name(), "not authorized");
        }
        return Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(result.get("NewExternalIPAddress")))
                .filter(address -> !address.isAnyLocalAddress());
    }

    /** Returns an error code, or 0. An entry with time left is only read, because some routers write each change to flash memory. */
    private int claim(UpnpService service, Transport transport, int external) throws MappingException {
        Result before = entry(service, transport, external);
        if (before.error() == 0) {
            if (!leadsHere(before)) {
                return CONFLICT;
            }
            if (!isOurs(before) || !expiresSoon(before)) {
                return 0;
            }
        }
        int error = add(service, transport, external, LEASE_SECONDS);
        if (error == ONLY_PERMANENT_LEASES || error == INVALID_ARGUMENTS) {
            error = add(service, transport, external, 0);
        } else if (error == CONFLICT && isOurs(before)) { // this router cannot renew in place
            service.call("DeletePortMapping", key(transport, external));
            error = add(service, transport, external, LEASE_SECONDS);
        }
        if (error != 0) {
            return error;
        }
        Result after = entry(service, transport, external);
        return after.error() == NO_SUCH_ENTRY || (after.error() == 0 && !leadsHere(after)) ? NO_SUCH_ENTRY : 0;
    }

    private static boolean expiresSoon(Result entry) {
        String left = entry.get("NewLeaseDuration");
        return !left.equals("0") && (!left.matches("[0-9]{1,10}") || Long.parseLong(left) < LEASE_SECONDS / 2);
    }

    private boolean leadsHere(Result entry) {
        return entry.get("NewInternalClient").equals(gateway.localAddress().getHostAddress())
                && entry.get("NewInternalPort").equals(Integer.toString(port))
                && !entry.get("NewEnabled").equals("0");
    }

    /** The owner may have forwarded the same port by hand. */
    private boolean isOurs(Result entry) {
        return leadsHere(entry) && entry.get("NewPortMappingDescription").contains(DESCRIPTION);
    }

    private static Result entry(UpnpService service, Transport transport, int external) throws MappingException {
        return service.call(
                "GetSpecificPortMappingEntry",
                key(transport, external),
                "NewInternalPort",
                "NewInternalClient",
                "NewEnabled",
                "NewPortMappingDescription",
                "NewLeaseDuration");
    }

    private int add(UpnpService service, Transport transport, int external, int seconds) throws MappingException {
        Map<String, Object> inputs = key(transport, external);
        inputs.put("NewInternalPort", port);
        inputs.put("NewInternalClient", gateway.localAddress().getHostAddress());
        inputs.put("NewEnabled", 1);
        inputs.put("NewPortMappingDescription", DESCRIPTION);
        inputs.put("NewLeaseDuration", seconds);
        return service.call("AddPortMapping", inputs).error();
    }

    private static Map<String, Object> key(Transport transport, int external) {
        Map<String, Object> key = new LinkedHashMap<>();
        key.put("NewRemoteHost", "");
        key.put("NewExternalPort", external);
        key.put("NewProtocol", transport);
        return key;
    }

    @Override
    public void release(Transport transport, Lease lease) throws MappingException {
        UpnpService service = connected == null ? connect() : connected;
        Result entry = entry(service, transport, lease.port());
        if (entry.error() == 0 ? isOurs(entry) : entry.error() != NO_SUCH_ENTRY) {
            int error = service.call("DeletePortMapping", key(transport, lease.port()))
                    .error();
            if (error != 0) {
                throw MappingException.refused(name(), "error " + error);
            }
        }
    }
}
