package io.omerta.node.portmap;

import io.omerta.node.portmap.Requests.Request;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/** The MAP request of the Port Control Protocol (RFC 6887, sections 7 and 11). */
final class Pcp implements MappingProtocol {
    private static final byte VERSION = 2;
    private static final byte MAP = 1;
    private static final byte MAP_RESPONSE = (byte) 0x81;
    private static final int HEADER_BYTES = 24;
    private static final int NONCE_BYTES = 12;
    private static final int BYTES = 60;
    private static final int RESULT_AT = 3;
    private static final int LIFETIME_AT = 4;
    private static final int INTERNAL_PORT_AT = 40;
    private static final int EXTERNAL_PORT_AT = 42;
    private static final int EXTERNAL_ADDRESS_AT = 44;

    private final Gateway gateway;
    private final int port;
    private final byte[] nonce;
    private final Requests requests;

    /** @param nonce at least 12 bytes; only a request with the same ones can renew a mapping */
    Pcp(Gateway gateway, int port, byte[] nonce, Requests requests) {
        this.gateway = gateway;
        this.port = port;
        this.nonce = nonce;
        this.requests = requests;
    }

    @Override
    public String name() {
        return "PCP";
    }

    @Override
    public Lease map(Transport transport, int suggestedPort, BooleanSupplier cancelled) throws MappingException {
        Request request = new Request(this, 0, transport, port);
        requests.add(request); // silence most likely means that the router has no PCP
        ByteBuffer answer = ask(transport, suggestedPort, LEASE_SECONDS);
        requests.estimate(request, OptionalInt.of(answer.getChar(EXTERNAL_PORT_AT)));
        return new Lease(
                MappingProtocol.address(answer, EXTERNAL_ADDRESS_AT, 16),
                answer.getChar(EXTERNAL_PORT_AT),
                Integer.toUnsignedLong(answer.getInt(LIFETIME_AT)));
    }

    @Override
    public void release(Request request) throws MappingException {
        ask(request.transport(), 0, 0);
    }

    private ByteBuffer ask(Transport transport, int suggestedPort, int seconds) throws MappingException {
        ByteBuffer request = ByteBuffer.allocate(BYTES);
        request.put(VERSION).put(MAP).putShort((short) 0).putInt(seconds);
        request.putLong(0).putInt(0xffff).put(gateway.localAddress().getAddress());
        request.put(nonce, 0, NONCE_BYTES).putInt((transport == Transport.UDP ? 17 : 6) << 24);
        request.putShort((short) port).putShort((short) suggestedPort);
        request.putLong(0).putInt(0xffff).putInt(0); // any external IPv4 address
        ByteBuffer answer = gateway.exchange(request.array(), each -> answers(each, request))
                .orElseThrow(MappingException::noAnswer);
        int result = Byte.toUnsignedInt(answer.get(RESULT_AT));
        if (answer.get(0) != VERSION) {
            throw MappingException.noAnswer(); // a NAT-PMP router
        }
        return switch (result) {
            case 0 -> answer;
            case 2 -> throw MappingException.refused(name(), "not authorized");
            case 7 -> throw MappingException.noPublicAddress();
            case 8, 10 -> throw MappingException.refused(name(), "no free mapping");
            case 12 -> throw MappingException.refused(name(), "another NAT is between this computer and the router");
            default -> throw MappingException.refused(name(), "result code " + result);
        };
    }

    /** A success must repeat the nonce, the transport and the internal port. An error may be cut short. */
    private static boolean answers(ByteBuffer answer, ByteBuffer request) {
        if (answer.limit() < BYTES) {
            return answer.limit() > RESULT_AT && answer.get(RESULT_AT) != 0;
        }
        return answer.get(1) == MAP_RESPONSE
                && answer.slice(HEADER_BYTES, NONCE_BYTES + 1).equals(request.slice(HEADER_BYTES, NONCE_BYTES + 1))
                && answer.getShort(INTERNAL_PORT_AT) == request.getShort(INTERNAL_PORT_AT);
    }
}
