package io.omerta.node.portmap;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jupnp.binding.xml.DescriptorBindingException;
import org.jupnp.binding.xml.RecoveringUDA10DeviceDescriptorBinderImpl;
import org.jupnp.model.ValidationException;
import org.jupnp.model.action.ActionInvocation;
import org.jupnp.model.message.StreamResponseMessage;
import org.jupnp.model.message.control.IncomingActionResponseMessage;
import org.jupnp.model.message.control.OutgoingActionRequestMessage;
import org.jupnp.model.meta.Action;
import org.jupnp.model.meta.ActionArgument;
import org.jupnp.model.meta.RemoteDevice;
import org.jupnp.model.meta.RemoteDeviceIdentity;
import org.jupnp.model.meta.RemoteService;
import org.jupnp.model.meta.StateVariable;
import org.jupnp.model.meta.StateVariableTypeDetails;
import org.jupnp.model.types.Datatype;
import org.jupnp.model.types.UDN;
import org.jupnp.transport.impl.DatagramProcessorImpl;
import org.jupnp.transport.impl.SOAPActionProcessorImpl;

/**
 * A WAN connection service of a router. jUPnP reads and writes the messages. Its own network stack is not used, because that
 * listens on every interface and fetches whatever URL a device announces.
 */
final class UpnpService {
    static final String PROTOCOL = "UPnP";

    /** Devices of version 2 answer this search too. */
    private static final String DEVICE = "urn:schemas-upnp-org:device:InternetGatewayDevice:1";

    private static final Set<String> TYPES = Set.of("WANIPConnection", "WANPPPConnection");
    private static final int SERVICES_MAX = 4;
    private static final String TEXT = "Text";

    /** @param error a UPnP error code, or 0 */
    record Result(int error, Map<String, String> values) {
        String get(String name) {
            return values.getOrDefault(name, "");
        }
    }

    private final Gateway gateway;
    private final RemoteService service;
    private final URI control;

    private UpnpService(Gateway gateway, RemoteService service, URI control) {
        this.gateway = gateway;
        this.service = service;
        this.control = control;
    }

    /** At least one. A DSL router has several, of which one is connected. */
    static List<UpnpService> discover(Gateway gateway) throws MappingException {
        MappingException failure = MappingException.noAnswer();
        Set<String> tried = new LinkedHashSet<>();
        for (byte[] answer : gateway.search(DEVICE)) {
            try {
                String location = new DatagramProcessorImpl()
                        .read(gateway.localAddress(), new DatagramPacket(answer, answer.length, gateway.address(), 0))
                        .getHeaders()
                        .getFirstHeader("Location");
                List<UpnpService> found = tried.add(location) ? describedAt(gateway, URI.create(location)) : List.of();
                if (!found.isEmpty()) {
                    return found;
                }
            } catch (IOException e) {
                failure = MappingException.refused(PROTOCOL, String.valueOf(e.getMessage()));
            } catch (DescriptorBindingException | ValidationException | RuntimeException | StackOverflowError e) {
                failure = MappingException.refused(PROTOCOL, "its device description is invalid");
            }
        }
        throw failure;
    }

    private static List<UpnpService> describedAt(Gateway gateway, URI location)
            throws IOException, DescriptorBindingException, ValidationException {
        String description = fetch(gateway, location, Map.of(), "");
        RemoteDevice device = new RecoveringUDA10DeviceDescriptorBinderImpl()
                .describe(
                        new RemoteDevice(new RemoteDeviceIdentity(
                                new UDN("gateway"), 0, location.toURL(), null, gateway.localAddress())),
                        description);
        List<UpnpService> found = new ArrayList<>();
        for (RemoteService service : device.findServices()) {
            if (TYPES.contains(service.getServiceType().getType()) && found.size() < SERVICES_MAX) {
                URI control =
                        URI.create(device.normalizeURI(service.getControlURI()).toString());
                found.add(new UpnpService(gateway, service, control));
            }
        }
        return found;
    }

    private static String fetch(Gateway gateway, URI uri, Map<String, String> headers, String body) throws IOException {
        if (!"http".equals(uri.getScheme())
                || !gateway.address().getHostAddress().equals(uri.getHost())) {
            throw new IOException("it names a URL that is not on the router");
        }
        Gateway.Reply reply = gateway.http(uri, headers, body);
        if (reply.status() != 200 && reply.status() != 500) { // SOAP errors have status 500
            throw new IOException("HTTP status " + reply.status());
        }
        if (reply.body().contains("<!DOCTYPE")) {
            throw new IOException("its XML has a DOCTYPE"); // entities could name files and other hosts
        }
        return reply.body();
    }

    /** @param inputs in the order of the specification, on which some routers insist */
    Result call(String name, Map<String, Object> inputs, String... outputs) throws MappingException {
        try {
            ActionInvocation<RemoteService> call = new ActionInvocation<>(action(name, inputs.keySet(), outputs));
            inputs.forEach((input, value) -> call.setInput(input, value.toString()));
            OutgoingActionRequestMessage request = new OutgoingActionRequestMessage(call, control.toURL());
            SOAPActionProcessorImpl soap = new SOAPActionProcessorImpl();
            soap.writeBody(request, call);
            Map<String, String> headers = Map.of(
                    "Content-Type",
                    "text/xml; charset=\"utf-8\"",
                    "SOAPAction",
                    request.getHeaders().getFirstHeader("SOAPAction"));
            String answer = fetch(gateway, control, headers, request.getBodyString());
            soap.readBody(new IncomingActionResponseMessage(new StreamResponseMessage(answer)), call);
            Map<String, String> values = new HashMap<>();
            call.getOutputMap()
                    .forEach((output, value) -> values.put(
                            output, Objects.toString(value.getValue(), "").strip()));
            return new Result(call.getFailure() == null ? 0 : call.getFailure().getErrorCode(), values);
        } catch (IOException e) {
            throw MappingException.refused(PROTOCOL, String.valueOf(e.getMessage()));
        } catch (ValidationException | RuntimeException | StackOverflowError e) {
            throw MappingException.refused(PROTOCOL, "its answer to " + name + " is invalid");
        }
    }

    /** The actions are standard, so the router's own description of them is not needed. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // jUPnP takes arrays of generic types
    private Action<RemoteService> action(String name, Set<String> inputs, String... outputs)
            throws ValidationException {
        List<ActionArgument> arguments = new ArrayList<>();
        inputs.forEach(input -> arguments.add(new ActionArgument(input, TEXT, ActionArgument.Direction.IN)));
        for (String output : outputs) {
            arguments.add(new ActionArgument(output, TEXT, ActionArgument.Direction.OUT));
        }
        return new RemoteService(
                        service.getServiceType(),
                        service.getServiceId(),
                        control,
                        control,
                        control,
                        new Action[] {new Action(name, arguments.toArray(ActionArgument[]::new))},
                        new StateVariable[] {
                            new StateVariable(TEXT, new StateVariableTypeDetails(Datatype.Builtin.STRING.getDatatype()))
                        })
                .getAction(name);
    }
}
