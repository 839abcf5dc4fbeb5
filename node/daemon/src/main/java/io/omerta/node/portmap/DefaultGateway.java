package io.omerta.node.portmap;

import io.netty.util.NetUtil;
import java.io.ByteArrayOutputStream;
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
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import oshi.SystemInfo;

/** The router of this computer's IPv4 default route. Datagrams from any other address are ignored. */
record DefaultGateway(InetAddress address, InetAddress localAddress) implements Gateway {
    private static final int PCP_PORT = 5351;
    private static final InetSocketAddress SSDP = new InetSocketAddress("239.255.255.250", 1900);
    private static final List<Integer> WAITS_MILLIS = List.of(250, 500, 1_000);
    private static final int UNICAST_SEARCH_MILLIS = 300;

    /** A device may delay its answer by the second that the search allows. */
    private static final int MULTICAST_SEARCH_MILLIS = 1_200;

    private static final int ANSWERS_MAX = 4;
    private static final int DATAGRAM_BYTES_MAX = 2_048;
    private static final int BODY_BYTES_MAX = 64 << 10;
    private static final long HTTP_SECONDS = 5;
    private static final Path ROUTES = Path.of("/proc/net/route");

    /** Created at first use, because a client has a thread. */
    private static final class Http {
        static final HttpClient CLIENT = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build();
    }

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
                List<byte[]> answers = receive(channel, millis, 1, isAnswer);
                if (!answers.isEmpty()) {
                    return Optional.of(ByteBuffer.wrap(answers.get(0)));
                }
            }
            return Optional.empty();
        } catch (IOException portClosed) {
            return Optional.empty();
        }
    }

    @Override
    public List<byte[]> search(String target) {
        byte[] request = ("M-SEARCH * HTTP/1.1\r\nHOST: 239.255.255.250:1900\r\nMAN: \"ssdp:discover\"\r\nMX: 1\r\nST: "
                        + target + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
        try (DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET)) {
            channel.bind(new InetSocketAddress(localAddress, 0));
            channel.send(ByteBuffer.wrap(request), new InetSocketAddress(address, SSDP.getPort()));
            List<byte[]> answers = receive(channel, UNICAST_SEARCH_MILLIS, ANSWERS_MAX, any -> true);
            NetworkInterface lan = NetworkInterface.getByInetAddress(localAddress);
            if (!answers.isEmpty() || lan == null) {
                return answers;
            }
            // UPnP 1.0 has no unicast search. This one stays on the router's link.
            channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, lan);
            channel.setOption(StandardSocketOptions.IP_MULTICAST_TTL, 1);
            channel.send(ByteBuffer.wrap(request), SSDP);
            return receive(channel, MULTICAST_SEARCH_MILLIS, ANSWERS_MAX, any -> true);
        } catch (IOException unreachable) {
            return List.of();
        }
    }

    private List<byte[]> receive(DatagramChannel channel, int millis, int countMax, Predicate<ByteBuffer> isAnswer)
            throws IOException {
        List<byte[]> answers = new ArrayList<>();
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
            byte[] answer = Arrays.copyOf(packet.getData(), packet.getLength());
            if (packet.getAddress().equals(address) && isAnswer.test(ByteBuffer.wrap(answer))) {
                answers.add(answer);
            }
        }
        return answers;
    }

    @Override
    public Reply http(URI uri, Map<String, String> headers, String body) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri);
        headers.forEach(request::header);
        if (!body.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        CompletableFuture<Void> tooLong = new CompletableFuture<>();
        CompletableFuture<HttpResponse<Void>> response = Http.CLIENT.sendAsync(
                request.build(),
                HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> {
                    if (content.size() + bytes.length > BODY_BYTES_MAX) {
                        tooLong.complete(null);
                    } else {
                        content.writeBytes(bytes);
                    }
                })));
        try {
            CompletableFuture.anyOf(response, tooLong).get(HTTP_SECONDS, TimeUnit.SECONDS);
            if (tooLong.isDone()) {
                throw new IOException("its answer is longer than " + (BODY_BYTES_MAX >> 10) + " KiB");
            }
            return new Reply(response.get().statusCode(), content.toString(StandardCharsets.UTF_8));
        } catch (TimeoutException e) {
            throw new IOException("no complete answer within " + HTTP_SECONDS + " s", e);
        } catch (ExecutionException e) {
            throw new IOException("the HTTP request failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            response.cancel(true);
        }
    }
}
