package io.omerta.node.egress;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Names as one server has them. */
record NameServer(InetSocketAddress server) implements Names {
    private static final int[] PATIENCE_MILLIS = {1_000, 3_000};
    private static final int CONNECTION_MILLIS = 3_000;
    private static final int DATAGRAM_BYTES_MAX = 4_096;

    @Override
    public List<Integer> lookUp(String name) throws IOException {
        return find(name).orElse(List.of());
    }

    @Override
    public Optional<List<Integer>> find(String name) throws IOException {
        byte[] question = DnsMessage.question(name, DnsMessage.ADDRESS);
        byte[] answer = ask(question);
        return DnsMessage.code(answer) == DnsMessage.NO_SUCH_NAME
                ? Optional.empty()
                : Optional.of(DnsMessage.addresses(question, answer));
    }

    @Override
    public byte[] records(String name, int type) throws IOException {
        return ask(DnsMessage.question(name, type));
    }

    private byte[] ask(byte[] question) throws IOException {
        byte[] answer = byDatagram(question);
        if (DnsMessage.isCutOff(answer)) {
            answer = byConnection(question);
        }
        if (!DnsMessage.answers(question, answer) || DnsMessage.isFailure(answer)) {
            throw new IOException("the DNS server " + server + " returned an error");
        }
        return answer;
    }

    private byte[] byDatagram(byte[] question) throws IOException {
        byte[] answer = new byte[DATAGRAM_BYTES_MAX];
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(server);
            for (int timeoutMillis : PATIENCE_MILLIS) {
                long until = System.nanoTime() + timeoutMillis * 1_000_000L;
                socket.send(new DatagramPacket(question, question.length));
                try {
                    for (long left = timeoutMillis; left > 0; left = (until - System.nanoTime()) / 1_000_000) {
                        socket.setSoTimeout((int) left);
                        DatagramPacket packet = new DatagramPacket(answer, answer.length);
                        socket.receive(packet);
                        byte[] message = Arrays.copyOf(answer, packet.getLength());
                        if (DnsMessage.answers(question, message)) {
                            return message;
                        }
                    }
                } catch (SocketTimeoutException silent) {
                    // The question or the answer was lost.
                }
            }
        }
        throw new IOException("the DNS server " + server + " does not answer");
    }

    private byte[] byConnection(byte[] question) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(server, CONNECTION_MILLIS);
            socket.setSoTimeout(CONNECTION_MILLIS);
            socket.getOutputStream()
                    .write(DnsMessage.withLength(ByteBuffer.wrap(question)).array());
            DataInputStream input = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[input.readUnsignedShort()];
            input.readFully(answer);
            return answer;
        }
    }
}
