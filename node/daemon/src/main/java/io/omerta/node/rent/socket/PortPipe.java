package io.omerta.node.rent.socket;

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

/**
 * A program that leads its input and output to a port of a machine, for the {@code ProxyCommand} of {@code ssh}. It starts with
 * each connection and hence loads next to nothing.
 */
public final class PortPipe {
    public static final String BROKEN = "the connection broke before all had come";

    private static final String DONE = "{\"done\"";
    private static final String CONNECTION = "\"connection\"";
    private static final int PIECE_BYTES = 64 << 10;
    private static final int UNREAD = -1;
    private static final int UNWRITTEN = -2;

    private PortPipe() {}

    /** @param arguments the node's socket, the machine's id, the port */
    public static void main(String[] arguments) throws IOException {
        // Not watched: ssh knows itself whether all has come.
        System.exit(run(Path.of(arguments[0]), arguments[1], Integer.parseInt(arguments[2]), false));
    }

    private static SocketChannel open(Path socket) throws IOException {
        try (ShortPath path = new ShortPath(socket)) {
            return SocketChannel.open(UnixDomainSocketAddress.of(path.get()));
        }
    }

    /** Goes on until the machine has ended the connection; gives the exit code, which is 0 only if all that it sent is written. */
    public static int run(Path socket, String machine, int port) throws IOException {
        return run(socket, machine, port, true);
    }

    private static int run(Path socket, String machine, int port, boolean watched) throws IOException {
        try (FileInputStream in = new FileInputStream(FileDescriptor.in);
                FileOutputStream out = new FileOutputStream(FileDescriptor.out)) {
            String trouble = lead(socket, machine, port, watched, in.getChannel(), out.getChannel());
            if (!trouble.isEmpty()) {
                System.err.println("error: " + trouble);
            }
            return trouble.isEmpty() ? 0 : 1;
        }
    }

    /**
     * Gives what went wrong, or an empty text.
     *
     * @param watched whether the machine may answer after the end of the input, and it is wrong if the connection breaks
     */
    static String lead(
            Path socket, String machine, int port, boolean watched, ReadableByteChannel in, WritableByteChannel out)
            throws IOException {
        String id = machine.replaceAll("[^0-9a-f]", "");
        try (SocketChannel node = open(socket)) {
            String answer = ask(
                    node,
                    "{\"command\":\"connect_port\",\"id\":\"" + id + "\",\"machine_port\":" + port
                            + ",\"confirmed\":true,\"watched\":" + watched + "}");
            if (!answer.startsWith(DONE)) {
                return answer.isEmpty()
                        ? "the VM or the node has ended"
                        : answer.replaceAll("^\\{\"error\":\"|\"(,\"kind\":\"\\w+\")?}$", "")
                                .replace("\\\"", "\"");
            }
            int at = answer.indexOf(CONNECTION); // a node of an earlier version names none
            String connection = at < 0 ? "" : answer.substring(at, answer.indexOf('}'));
            Thread upwards = new Thread(() -> send(in, node, socket, connection), "upwards");
            upwards.setDaemon(true); // it may still wait for input at the end
            upwards.start();
            long bytes = pump(node, out);
            if (bytes == UNWRITTEN && watched) {
                return "the output is truncated: its disk is full, or its reader has gone";
            }
            boolean whole = bytes >= 0 && (connection.isEmpty() || isDone(socket, "ended", connection));
            return whole || !watched ? "" : BROKEN;
        }
    }

    /** @param connection the field of the node's answer that names it, or an empty text */
    private static void send(ReadableByteChannel in, SocketChannel node, Path socket, String connection) {
        long bytes = pump(in, node);
        if (bytes >= 0 && (connection.isEmpty() || !isDone(socket, "end_input", connection + ",\"bytes\":" + bytes))) {
            try {
                node.shutdownOutput();
            } catch (IOException gone) {
                // The other direction notices.
            }
        }
    }

    private static boolean isDone(Path socket, String command, String fields) {
        try (SocketChannel node = open(socket)) {
            return ask(node, "{\"command\":\"" + command + "\"," + fields + "}").startsWith(DONE);
        } catch (IOException nodeIsGone) {
            return false;
        }
    }

    private static String ask(SocketChannel node, String command) throws IOException {
        node.write(ByteBuffer.wrap((command + "\n").getBytes(StandardCharsets.US_ASCII)));
        return line(node);
    }

    private static String line(SocketChannel node) throws IOException {
        StringBuilder line = new StringBuilder();
        ByteBuffer octet = ByteBuffer.allocate(1);
        while (node.read(octet.clear()) > 0 && octet.get(0) != '\n') {
            line.append((char) octet.get(0));
        }
        return line.toString();
    }

    /** Gives how many bytes there were or, if it did not come to their end, {@link #UNREAD} or {@link #UNWRITTEN}. */
    private static long pump(ReadableByteChannel from, WritableByteChannel to) {
        ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);
        long bytes = 0;
        try {
            while (from.read(piece.clear()) >= 0) {
                bytes += piece.flip().remaining();
                if (!isWritten(piece, to)) {
                    return UNWRITTEN;
                }
            }
            return bytes;
        } catch (IOException gone) {
            return UNREAD;
        }
    }

    private static boolean isWritten(ByteBuffer piece, WritableByteChannel to) {
        try {
            while (piece.hasRemaining()) {
                to.write(piece);
            }
            return true;
        } catch (IOException gone) {
            return false;
        }
    }
}
