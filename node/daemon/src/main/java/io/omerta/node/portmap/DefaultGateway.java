package io.omerta.node.portmap;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import oshi.SystemInfo;

/** The router of this computer's IPv4 default route. No other address is asked for a port. */
record DefaultGateway(InetAddress address, InetAddress localAddress) implements Gateway {
    private static final int PCP_PORT = 5351;
    private static final InetSocketAddress SSDP = new InetSocketAddress("239.255.255.250", 1900);
    private static final List<Integer> WAITS_MILLIS = List.of(250, 500, 1_000);
    private static final int UNICAST_SEARCH_MILLIS = 300;

    /** A device may delay its answer by the second that the search allows. */
    private static final int MULTICAST_SEARCH_MILLIS = 1_200;

    private static final int ANSWERS_MAX = 4;
    private static final int DATAGRAM_BYTES_MAX = 2_048;
    private static final Path ROUTES = Path.of("/proc/net/route");

    static Optional<Gateway> find() {
        try (DatagramSocket socket = new DatagramSocket()) {
            // On Linux, OSHI needs the program "route", which most systems no longer have.
            Optional<InetAddress> router = Files.exists(ROUTES)
                    ? inRoutes(Files.readAllLines(ROUTES, StandardCharsets.ISO_8859_1))
                    : Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(new SystemInfo()
                            .getOperatingSystem()
                            .getNetworkParams()
                            .getIpv4DefaultGateway()));
            if (router.isEmpty()) {
                return Optional.empty();
            }
            socket.connect(new InetSocketAddress(router.get(), PCP_PORT)); // chooses the source, and sends nothing
            return Optional.of(new DefaultGateway(router.get(), socket.getLocalAddress()));
        } catch (IOException | LinkageError unknown) {
            return Optional.empty();
        }
    }

    /** The columns are interface, destination, gateway, flags, two counters, metric and mask. The lowest metric wins. */
    static Optional<InetAddress> inRoutes(List<String> lines) {
        String any = "00000000";
        return lines.stream()
                .map(line -> line.split("\\s+", -1))
                .filter(route -> route.length > 7 && route[1].equals(any) && route[7].equals(any))
                .min(Comparator.comparingLong(route -> Long.parseLong(route[6]) & 0xffffffffL))
                .filter(route -> !route[2].equals(any))
                .map(route -> MappingProtocol.address(
                        ByteBuffer.allocate(4)
                                .order(ByteOrder.nativeOrder())
                                .putInt(Integer.parseUnsignedInt(route[2], 16)),
                        0,
                        4));
    }

    @Override
    public Optional<ByteBuffer> exchange(byte[] request, Predicate<ByteBuffer> isAnswer) {
        try (DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET)) {
            channel.bind(new InetSocketAddress(localAddress, 0)).connect(new InetSocketAddress(address, PCP_PORT));
            for (int millis : WAITS_MILLIS) {
                channel.write(ByteBuffer.wrap(request));
                List<Datagram> answers =
                        receive(channel, millis, 1, each -> isAnswer.test(ByteBuffer.wrap(each.content())));
                if (!answers.isEmpty()) {
                    return Optional.of(ByteBuffer.wrap(answers.get(0).content()));
                }
            }
            return Optional.empty();
        } catch (IOException portClosed) {
            return Optional.empty();
        }
    }

    @Override
    public List<Datagram> search(String target) {
        byte[] request = ("M-SEARCH * HTTP/1.1\r\nHOST: 239.255.255.250:1900\r\nMAN: \"ssdp:discover\"\r\nMX: 1\r\nST: "
                        + target + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
        try (DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET)) {
            channel.bind(new InetSocketAddress(localAddress, 0));
            channel.send(ByteBuffer.wrap(request), new InetSocketAddress(address, SSDP.getPort()));
            Predicate<Datagram> isAnswer = each -> each.sender().equals(address)
                    || new String(each.content(), StandardCharsets.ISO_8859_1).contains(target);
            List<Datagram> answers = receive(channel, UNICAST_SEARCH_MILLIS, ANSWERS_MAX, isAnswer);
            NetworkInterface lan = NetworkInterface.getByInetAddress(localAddress);
            if (lan != null && answers.stream().noneMatch(each -> each.sender().equals(address))) {
                // UPnP 1.0 has no unicast search. This one stays on the router's link.
                channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, lan);
                channel.setOption(StandardSocketOptions.IP_MULTICAST_TTL, 1);
                channel.send(ByteBuffer.wrap(request), SSDP);
                answers.addAll(receive(channel, MULTICAST_SEARCH_MILLIS, ANSWERS_MAX, isAnswer));
            }
            return answers;
        } catch (IOException unreachable) {
            return List.of();
        }
    }

    /** The router's answers, and the first from another address, which does not count towards the limit. */
    private List<Datagram> receive(DatagramChannel channel, int millis, int countMax, Predicate<Datagram> isAnswer)
            throws IOException {
        List<Datagram> answers = new ArrayList<>();
        List<Datagram> others = new ArrayList<>();
        long until = System.nanoTime() + millis * 1_000_000L;
        for (long left = millis;
                left > 0 && answers.size() < countMax;
                left = (until - System.nanoTime()) / 1_000_000) {
            DatagramPacket packet = new DatagramPacket(new byte[DATAGRAM_BYTES_MAX], DATAGRAM_BYTES_MAX);
            channel.socket().setSoTimeout((int) left);
            try {
                channel.socket().receive(packet);
            } catch (SocketTimeoutException silent) {
                break;
            }
            Datagram answer = new Datagram(packet.getAddress(), Arrays.copyOf(packet.getData(), packet.getLength()));
            if (!isAnswer.test(answer)) {
                continue;
            }
            if (answer.sender().equals(address)) {
                answers.add(answer);
            } else if (others.isEmpty()) {
                others.add(answer);
            }
        }
        answers.addAll(others);
        return answers;
    }

    @Override
    public Reply http(URI uri, Map<String, String> headers, String body) throws IOException {
        return RouterHttp.send(uri, headers, body);
    }
}
