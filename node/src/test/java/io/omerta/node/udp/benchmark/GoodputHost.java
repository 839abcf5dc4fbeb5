package io.omerta.node.udp.benchmark;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.link.LinkListener;
import io.omerta.node.mesh.MeshSettings;
import io.omerta.node.stream.Reason;
import io.omerta.node.stream.Stream;
import io.omerta.node.stream.Target;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.node.udp.UdpMesh;
import io.omerta.node.udp.UdpSettings;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** One end of the flows of {@link GoodputFigures}. Its commands are "send|receive KIND ADDRESS PORT", "rate PORT" and "stop". */
final class GoodputHost {
    private static final byte[] ZEROS = new byte[64 << 10];

    private final Map<String, Flow> flows = new HashMap<>();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    public static void main(String[] arguments) throws Exception {
        GoodputHost host = new GoodputHost();
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                System.out.println(host.answer(line.split(" ", -1)));
            }
        } finally {
            host.stop();
        }
    }

    private String answer(String[] words) throws Exception {
        switch (words[0]) {
            case "rate" -> {
                return flows.get(words[1]).mbitSinceLastCall();
            }
            case "stop" -> stop();
            default -> {
                Flow flow = new Flow(words[0].equals("send"));
                flows.put(words[3], flow);
                InetSocketAddress receiver = new InetSocketAddress(words[2], Integer.parseInt(words[3]));
                if (words[1].equals("omerta")) {
                    tunnel(flow, receiver);
                } else {
                    new Thread(new FutureTask<>(flow.sends ? tcpSender(receiver) : tcpReceiver(flow, receiver)))
                            .start();
                }
            }
        }
        return "ok";
    }

    private void stop() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    private Callable<Void> tcpSender(InetSocketAddress receiver) throws IOException {
        Socket socket = new Socket(receiver.getAddress(), receiver.getPort());
        opened.push(socket);
        socket.setSoLinger(true, 0); // or its buffer would drain into the next measurement
        return () -> {
            while (true) {
                socket.getOutputStream().write(ZEROS);
            }
        };
    }

    private Callable<Void> tcpReceiver(Flow flow, InetSocketAddress receiver) throws IOException {
        ServerSocket server = new ServerSocket(receiver.getPort(), 1, receiver.getAddress());
        opened.push(server);
        return () -> {
            try (Socket socket = server.accept()) {
                socket.setSoTimeout(30_000);
                byte[] buffer = new byte[ZEROS.length];
                for (int length = 0;
                        length >= 0;
                        length = socket.getInputStream().read(buffer)) {
                    flow.bytes.addAndGet(length);
                }
                return null;
            }
        };
    }

    private void tunnel(Flow flow, InetSocketAddress receiver) throws Exception {
        String address = receiver.getHostString();
        UdpSettings settings = flow.sends
                ? new UdpSettings(
                        new InetSocketAddress(address.replaceFirst("2$", "1"), 0),
                        List.of(new BootstrapPeer("", address, receiver.getPort())),
                        null,
                        MeshSettings.DEFAULT)
                : new UdpSettings(receiver, List.of(), null, MeshSettings.DEFAULT);
        UdpMesh mesh = UdpMesh.open(Members.identity(flow.sends ? 1 : 2), Members.NETWORK, settings, flow);
        Tunnels tunnels = new Tunnels(mesh::sendTunnelled);
        opened.push(tunnels);
        opened.push(mesh);
        mesh.onTunnel(tunnels::received);
        if (flow.sends && !flow.connected.await(1, TimeUnit.MINUTES)) {
            throw new IOException("no connection to " + receiver);
        }
        PeerId other = Members.identity(flow.sends ? 2 : 1).peerId();
        tunnels.run(() -> {
            Tunnels.Line line = tunnels.open(Hash.of(new byte[Hash.BYTES]), other, !flow.sends, flow);
            if (flow.sends) {
                line.tunnel.open(new Target(0, 22), System.nanoTime());
            }
        });
    }

    private static final class Flow implements Tunnels.Worker, LinkListener {
        final boolean sends;
        final AtomicLong bytes = new AtomicLong();
        final CountDownLatch connected = new CountDownLatch(1);
        long since = System.nanoTime();

        Flow(boolean sends) {
            this.sends = sends;
        }

        String mbitSinceLastCall() {
            long nanos = System.nanoTime() - since;
            since += nanos;
            return String.format(Locale.ROOT, "%.1f", bytes.getAndSet(0) * 8e3 / nanos);
        }

        @Override
        public void asked(Stream stream) {
            stream.accept();
        }

        @Override
        public void opened(Stream stream) {
            changed(stream);
        }

        @Override
        public void changed(Stream stream) {
            bytes.addAndGet(stream.readable());
            stream.consume(stream.readable());
            while (sends && stream.room() > 0) {
                stream.writeWhatFits(ByteBuffer.wrap(ZEROS));
            }
        }

        @Override
        public void joined(PeerId peer) {
            connected.countDown();
        }

        @Override
        public void left(PeerId peer) {}

        @Override
        public void received(PeerId from, byte[] message) {}

        @Override
        public void reset(Stream stream, Reason reason) {}

        @Override
        public void datagram(int machinePort, int address, int port, ByteBuffer content) {}

        @Override
        public void probed(byte[] nonce) {}

        @Override
        public void alive(byte[] nonce, byte[] key, byte[] signature) {}
    }
}
