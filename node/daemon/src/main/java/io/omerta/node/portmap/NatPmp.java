package io.omerta.node.portmap;

import io.omerta.node.portmap.Requests.Request;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The NAT Port Mapping Protocol (RFC 6886, section 3). */
final class NatPmp implements MappingProtocol {
    private static final int RESPONSE = 0x80;
    private static final int RESULT_AT = 2;
    private static final int BODY_AT = 8;

    private final Gateway gateway;
    private final int port;
    private final Requests requests;

    NatPmp(Gateway gateway, int port, Requests requests) {
        this.gateway = gateway;
        this.port = port;
        this.requests = requests;
    }

    @Override
    public String name() {
        return "NAT-PMP";
    }

    @Override
    public Lease map(Transport transport, int suggestedPort, BooleanSupplier cancelled) throws MappingException {
        InetAddress address =
                MappingProtocol.address(ask(new byte[2], answer -> answer.limit() >= BODY_AT + 4), BODY_AT, 4);
        if (cancelled.getAsBoolean()) {
            throw MappingException.noAnswer();
        }
        Request request = new Request(this, 0, transport, port);
        requests.add(request);
        ByteBuffer answer = askForMapping(transport, suggestedPort, LEASE_SECONDS);
        requests.estimate(request, OptionalInt.of(answer.getChar(BODY_AT + 2)));
        return new Lease(address, answer.getChar(BODY_AT + 2), Integer.toUnsignedLong(answer.getInt(BODY_AT + 4)));
    }

    @Override
    public void release(Request request) throws MappingException {
        askForMapping(request.transport(), 0, 0);
    }

    private ByteBuffer askForMapping(Transport transport, int suggestedPort, int seconds) throws MappingException {
        ByteBuffer request = ByteBuffer.allocate(12);
        request.putShort((short) (transport == Transport.UDP ? 1 : 2)).putShort((short) 0);
        request.putShort((short) port).putShort((short) suggestedPort).putInt(seconds);
        return ask(request.array(), answer -> answer.limit() >= BODY_AT + 8 && answer.getChar(BODY_AT) == port);
    }

    private ByteBuffer ask(byte[] request, Predicate<ByteBuffer> hasBody) throws MappingException {
        ByteBuffer answer = gateway.exchange(
                        request,
                        each -> each.limit() >= RESULT_AT + 2
                                && each.getChar(0) == RESPONSE + request[1]
                                && (each.getChar(RESULT_AT) != 0 || hasBody.test(each)))
                .orElseThrow(MappingException::noAnswer);
        int result = answer.getChar(RESULT_AT);
        if (result == 3 && request[1] == 0) {
            throw MappingException.noPublicAddress();
        }
        return switch (result) {
            case 0 -> answer;
            case 2 -> throw MappingException.refused(name(), "not authorized");
            case 4 -> throw MappingException.refused(name(), "no free mapping");
            default -> throw MappingException.refused(name(), "result code " + result);
        };
    }
}
