package io.omerta.node.egress;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;

/** Looks up where names lead, waiting for the answer. */
@FunctionalInterface
public interface Names {
    /**
     * The IPv4 addresses of a name, as numbers; none if there is no such name.
     *
     * @throws IOException if nobody could be asked
     */
    List<Integer> lookUp(String name) throws IOException;

    /** As this computer does it for all its programs. */
    static Names ofSystem() {
        return name -> {
            try {
                return Arrays.stream(InetAddress.getAllByName(name))
                        .map(InetAddress::getAddress)
                        .filter(octets -> octets.length == Integer.BYTES)
                        .map(Addressing::number)
                        .toList();
            } catch (UnknownHostException none) {
                return List.of();
            }
        };
    }

    /** By asking one server, and nobody else. */
    static Names askedOf(InetSocketAddress server) {
        return name -> {
            byte[] question = DnsMessage.question(name);
            byte[] answer = new byte[4_096];
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(server);
                for (int timeoutMillis : new int[] {1_000, 3_000}) {
                    long until = System.nanoTime() + timeoutMillis * 1_000_000L;
                    socket.send(new DatagramPacket(question, question.length));
                    try {
                        for (long left = timeoutMillis; left > 0; left = (until - System.nanoTime()) / 1_000_000) {
                            socket.setSoTimeout((int) left);
                            DatagramPacket packet = new DatagramPacket(answer, answer.length);
                            socket.receive(packet);
                            byte[] message = Arrays.copyOf(answer, packet.getLength());
                            if (DnsMessage.answers(question, message)) {
                                if (DnsMessage.isFailure(message)) {
                                    throw new IOException("the name server " + server + " cannot tell");
                                }
                                return DnsMessage.addresses(question, message);
                            }
                        }
                    } catch (SocketTimeoutException silent) {
                        // The question or the answer was lost.
                    }
                }
            }
            throw new IOException("the name server " + server + " does not answer");
        };
    }
}
