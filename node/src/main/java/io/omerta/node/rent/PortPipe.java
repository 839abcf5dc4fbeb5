package io.omerta.node.rent;

import io.omerta.node.ops.ShortPath;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A program that leads its input and output to a port of a machine, for the {@code ProxyCommand} of {@code ssh}. It starts with
 * each connection and hence loads next to nothing.
 */
public final class PortPipe {
    private static final int PIECE_BYTES = 64 << 10;

    private PortPipe() {}

    /** @param arguments the node's socket, the machine's id, the port */
    public static void main(String[] arguments) throws IOException {
        System.exit(run(Path.of(arguments[0]), arguments[1], Integer.parseInt(arguments[2])));
    }

    private static SocketChannel open(Path socket) throws IOException {
        try (ShortPath path = new ShortPath(socket)) {
            return SocketChannel.open(UnixDomainSocketAddress.of(path.get()));
        }
    }

    /** Goes on until the machine has ended the connection; gives the exit code. */
    public static int run(Path socket, String machine, int port) throws IOException {
        String id = machine.replaceAll("[^0-9a-f]", "");
        try (SocketChannel node = open(socket);
                FileInputStream in = new FileInputStream(FileDescriptor.in);
                FileOutputStream out = new FileOutputStream(FileDescriptor.out)) {
            String command = "{\"command\":\"connect\",\"id\":\"" + id + "\",\"machine_port\":" + port
                    + ",\"confirmed\":true}\n";
            node.write(ByteBuffer.wrap(command.getBytes(StandardCharsets.US_ASCII)));
            String answer = line(node);
            if (!answer.startsWith("{\"done\"")) {
                System.err.println("error: "
                        + (answer.isEmpty()
                                ? "the machine or the node has ended"
                                : answer.replaceAll("^\\{\"error\":\"|\"}$", "").replace("\\\"", "\"")));
                return 1;
            }
            Thread upwards = new Thread(() -> pump(in.getChannel(), node, node), "upwards");
            upwards.setDaemon(true);
            upwards.start();
            pump(node, out.getChannel(), null);
        }
        return 0; // the other direction may still wait for input
    }

    private static String line(SocketChannel node) throws IOException {
        StringBuilder line = new StringBuilder();
        ByteBuffer octet = ByteBuffer.allocate(1);
        while (node.read(octet.clear()) > 0 && octet.get(0) != '\n') {
            line.append((char) octet.get(0));
        }
        return line.toString();
    }

    /** @param toEnd is told when there is nothing more, or null */
    private static void pump(ReadableByteChannel from, WritableByteChannel to, @Nullable SocketChannel toEnd) {
        ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);
        try {
            while (from.read(piece.clear()) >= 0) {
                piece.flip();
                while (piece.hasRemaining()) {
                    to.write(piece);
                }
            }
            if (toEnd != null) {
                toEnd.shutdownOutput();
            }
        } catch (IOException gone) {
            // Whoever is left notices.
        }
    }
}
