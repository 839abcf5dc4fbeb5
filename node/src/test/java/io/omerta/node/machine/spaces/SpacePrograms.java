package io.omerta.node.machine.spaces;

import io.omerta.node.compute.Machines;
import io.omerta.node.egress.Egress;
import io.omerta.node.egress.EgressRules;
import io.omerta.node.egress.Forward;
import io.omerta.node.egress.NoNetwork;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Identity;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.link.LinkListener;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.machine.MachineSize;
import io.omerta.node.machine.Order;
import io.omerta.node.machine.QemuCheck;
import io.omerta.node.machine.QemuMachines;
import io.omerta.node.mesh.MeshSettings;
import io.omerta.node.noise.StaticKey;
import io.omerta.node.rent.consumer.SshKey;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.node.udp.UdpMesh;
import io.omerta.node.udp.UdpSettings;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** What runs in the namespaces. Each program ends with its input. */
final class SpacePrograms {
    private static final int PORT = 9999;

    private SpacePrograms() {}

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[1]);
        switch (arguments[0]) {
            case "web" -> web();
            case "names" -> names();
            case "provider" -> provider(folder);
            default -> consumer(folder);
        }
        System.exit(0);
    }

    /** The same for provider and consumer, and for no other run on this computer: processes are found by it. */
    private static Hash session(Path folder) {
        byte[] bytes = new byte[Hash.BYTES];
        new Random(folder.hashCode()).nextBytes(bytes);
        return Hash.of(bytes);
    }

    private static Identity identity(int number) {
        byte[] secret = new byte[StaticKey.BYTES];
        Arrays.fill(secret, (byte) number);
        return new Identity(KeyPair.ofPrivateKey(secret), StaticKey.ofPrivateKey(secret));
    }

    /** A mesh and the tunnels that it carries. */
    private static Tunnels tunnels(int number, List<BootstrapPeer> others) throws IOException {
        AtomicReference<UdpMesh> mesh = new AtomicReference<>();
        Tunnels tunnels = new Tunnels((to, message) -> mesh.get().sendTunnelled(to, message));
        mesh.set(UdpMesh.open(
                identity(number),
                new NetworkKey(new byte[NetworkKey.BYTES]),
                new UdpSettings(new InetSocketAddress("0.0.0.0", PORT), others, null, MeshSettings.DEFAULT),
                new LinkListener() {
                    @Override
                    public void received(PeerId from, byte[] message) {}

                    @Override
                    public void joined(PeerId peer) {
                        tunnels.connected(peer, true);
                    }

                    @Override
                    public void left(PeerId peer) {
                        tunnels.connected(peer, false);
                    }
                }));
        mesh.get().onTunnel(tunnels::received);
        return tunnels;
    }

    private static void provider(Path folder) throws IOException {
        ImageStore images = Guests.store();
        Order order = new Order(
                identity(2).peerId(),
                new MachineSize(1, 256L << 20),
                Guests.image(images),
                SshKey.in(folder.resolve("ssh")).publicKey(),
                Order.ALONE);
        QemuMachines machines =
                new QemuMachines(QemuCheck.find(), tunnels(1, List.of()), images, session -> Optional.of(order));
        Path own = Files.createDirectories(folder.resolve("m"));
        Machines.Running unused = machines.create(session(folder), own);
        System.out.println("up");
        System.in.transferTo(OutputStream.nullOutputStream());
        machines.remove(session(folder), own);
    }

    /** Runs each line of its input on the machine, and says how many bytes follow, then them. */
    private static void consumer(Path folder) throws Exception {
        Tunnels tunnels = tunnels(2, List.of(new BootstrapPeer("", Spaces.PROVIDER, PORT)));
        CompletableFuture<Boolean> heard = new CompletableFuture<>();
        AtomicReference<Egress> opened = new AtomicReference<>();
        tunnels.run(() -> {
            Egress egress = Egress.open(
                    tunnels,
                    session(folder),
                    identity(1).peerId(),
                    EgressRules.of(List.of()),
                    NoNetwork.ofConsumer(),
                    Executors.newSingleThreadExecutor(),
                    (nonce, key, signature) -> {});
            opened.set(egress);
            egress.hear(22, 240_000_000_000L, heard::complete);
        });
        if (!heard.get(250, TimeUnit.SECONDS)) {
            throw new IOException("the machine does not answer");
        }
        int port = Forward.open(tunnels.loop(), opened.get(), 0, 22).port();
        String key = SshKey.in(folder.resolve("ssh")).file().toString();
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.out.println("ready");
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Process ssh = new ProcessBuilder(
                            "ssh",
                            "-F",
                            "none",
                            "-i",
                            key,
                            "-p",
                            "" + port,
                            "-o",
                            "StrictHostKeyChecking=no",
                            "-o",
                            "UserKnownHostsFile=/dev/null",
                            "-o",
                            "BatchMode=yes",
                            "-o",
                            "LogLevel=ERROR",
                            "root@127.0.0.1",
                            line)
                    .redirectErrorStream(true)
                    .start();
            ssh.getOutputStream().close();
            String output = new String(ssh.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            System.out.println(output.strip().replace("\n", " / "));
        }
    }

    /** Writes bytes of which none is like the next: what is lost, or in the wrong order, shows. */
    static void content(int mebibytes, OutputStream out) throws IOException {
        Random random = new Random(mebibytes);
        byte[] piece = new byte[1 << 20];
        for (int i = 0; i < mebibytes; i++) {
            random.nextBytes(piece);
            out.write(piece);
        }
    }

    private static void endWithInput() {
        Thread ending = new Thread(() -> {
            try {
                System.in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                // The same as an end.
            }
            System.exit(0);
        });
        ending.start();
    }

    /** A home's DNS server. Each name that it knows also has a text, "about" and that name. */
    private static void names() throws IOException {
        endWithInput();
        Map<String, String> known = Map.of(
                "www.example.org.", Spaces.WEB,
                "nas.home.arpa.", "192.168.77.20",
                "printer.family.example.net.", "192.168.77.21",
                "wiki.family.example.net.", Spaces.WEB,
                "camera.example.org.", "192.168.77.22",
                "dynamic.example.org.", "203.0.113.1");
        // The library starts with its first answer, which on a busy computer takes longer than a resolver waits.
        byte[] unused = answer(
                known,
                Message.newQuery(Record.newRecord(Name.fromString("www.example.org."), Type.TXT, DClass.IN))
                        .toWire());
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress("192.168.77.1", 53))) {
            System.out.println("ready");
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                socket.receive(packet);
                packet.setData(answer(known, Arrays.copyOf(packet.getData(), packet.getLength())));
                socket.send(packet);
            }
        }
    }

    private static byte[] answer(Map<String, String> known, byte[] query) throws IOException {
        Message message = new Message(query);
        Name name = message.getQuestion().getName();
        int type = message.getQuestion().getType();
        String address = known.get(name.toString());
        message.getHeader().setFlag(Flags.QR);
        message.getHeader().setFlag(Flags.RA);
        if (address == null) {
            message.getHeader().setRcode(Rcode.NXDOMAIN);
        } else if (type == Type.A || type == Type.TXT) {
            String data = type == Type.A ? address : "about-" + name;
            message.addRecord(Record.fromString(name, type, DClass.IN, 60, data, null), Section.ANSWER);
        }
        return message.toWire();
    }

    /** Serves as many mebibytes as the path says. */
    private static void web() throws IOException {
        endWithInput();
        try (ServerSocket server = new ServerSocket(80, 50, InetAddress.getByName("0.0.0.0"))) {
            System.out.println("ready");
            while (true) {
                Socket socket = server.accept();
                new Thread(() -> serve(socket)).start();
            }
        }
    }

    private static void serve(Socket socket) {
        try (socket) {
            String request = new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
            int mebibytes = Integer.parseInt(request.replaceAll("GET /([0-9]+) .*", "$1"));
            OutputStream out = socket.getOutputStream();
            out.write(("HTTP/1.0 200 OK\r\nContent-Length: " + ((long) mebibytes << 20) + "\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            content(mebibytes, out);
        } catch (IOException gone) {
            // The machine has what it wanted, or is no more.
        }
    }
}
