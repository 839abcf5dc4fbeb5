package io.omerta.node.rent.shell;

import com.jcraft.jsch.ChannelExec;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Proxy;
import com.jcraft.jsch.Session;
import com.jcraft.jsch.SocketFactory;
import io.omerta.node.api.VmRequests;
import io.omerta.node.rent.socket.DeskClient;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands on a machine by SSH, from within this process: one after the other over one connection, which goes through the node's own socket.
 * Host keys are not checked: the mesh has proved who the provider is. Any thread may close it.
 */
public final class MachineShell implements Closeable {
    private static final int SSH = 22;
    private static final int CONNECT_MILLIS = 60_000;
    private static final int CLOSING_MILLIS = 5;
    private static final int LOOK_MILLIS = 200;

    /** A channel that is open for so long after its command is held by what that has left in the background. */
    private static final int LINGERING_MILLIS = 2_000;

    /** The SSH server of the small image ends the whole connection at a command of more than 9,000. */
    private static final int LINE_BYTES_MAX = 8_000;

    /** Reads what a command writes, up to the end. */
    @FunctionalInterface
    public interface Reader {
        /** Takes the standard output of a command while it runs. */
        void read(InputStream output) throws IOException;
    }

    private final Session session;

    private final Way way;

    /** The thread that waits for a channel to open. JSch does not wake it when the connection ends. */
    private @Nullable Thread opening;

    private boolean isClosed;

    private MachineShell(Session session, Way way) {
        this.session = session;
        this.way = way;
    }

    /**
     * Logs in to a machine.
     *
     * @param socket of the node
     * @param id beginning of the machine's id
     * @param cuts is given what ends the login early
     * @throws RentException if there is no such machine
     * @throws IOException if it does not answer
     */
    public static MachineShell open(Path socket, String id, Consumer<Runnable> cuts) throws IOException {
        String key = DeskClient.ask(socket, new VmRequests.Find(id)).path("key").asText();
        Way way = new Way(socket, id);
        cuts.accept(way::close);
        // JSch's own timeout needs a java.net.Socket.
        CompletableFuture<Boolean> isInTime =
                new CompletableFuture<Boolean>().completeOnTimeout(false, CONNECT_MILLIS, TimeUnit.MILLISECONDS);
        var unused = isInTime.thenAccept(inTime -> {
            if (!inTime) {
                way.close();
            }
        });
        try {
            JSch ssh = new JSch();
            ssh.addIdentity(key);
            Session session = ssh.getSession("root", id, SSH);
            session.setConfig("StrictHostKeyChecking", "no");
            session.setConfig("PreferredAuthentications", "publickey");
            session.setDaemonThread(true);
            session.setProxy(way);
            session.connect(CONNECT_MILLIS);
            return new MachineShell(session, way);
        } catch (JSchException e) {
            way.close();
            throw new IOException(
                    "the SSH login to the VM failed: "
                            + (isInTime.getNow(true) ? e.getMessage() : "no answer in a minute"),
                    e);
        } finally {
            isInTime.complete(true);
        }
    }

    /** Whether {@link #open} has failed because the server hung up before its greeting. */
    static boolean wasTurnedAway(IOException failure) {
        return failure.getCause() instanceof JSchException cause
                && "connection is closed by foreign host".equals(cause.getMessage());
    }

    /** Through the node to the SSH server of the machine. */
    private static final class Way implements Proxy {
        private final Path socket;
        private final String id;
        private volatile @Nullable DeskClient client;
        private volatile boolean isClosed;

        Way(Path socket, String id) {
            this.socket = socket;
            this.id = id;
        }

        private DeskClient client() {
            if (client == null) {
                throw new IllegalStateException("not connected");
            }
            return client;
        }

        @Override
        public void connect(@Nullable SocketFactory factory, String host, int port, int timeout) throws IOException {
            client = DeskClient.open(socket);
            if (isClosed) {
                close();
            }
            client().ask(new VmRequests.ConnectPort(id, port, false, false), line -> {});
        }

        /** Those of the platform let nobody write while somebody reads. */
        @Override
        public InputStream getInputStream() {
            SocketChannel channel = client().channel();
            ByteBuffer rest = client().rest();
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    byte[] one = new byte[1];
                    return read(one, 0, 1) < 0 ? -1 : one[0] & 255;
                }

                @Override
                public int read(byte[] to, int from, int length) throws IOException {
                    if (rest.hasRemaining()) {
                        int now = Math.min(length, rest.remaining());
                        rest.get(to, from, now);
                        return now;
                    }
                    return channel.read(ByteBuffer.wrap(to, from, length));
                }
            };
        }

        @Override
        public OutputStream getOutputStream() {
            SocketChannel channel = client().channel();
            return new OutputStream() {
                @Override
                public void write(int octet) throws IOException {
                    write(new byte[] {(byte) octet}, 0, 1);
                }

                @Override
                public void write(byte[] content, int from, int length) throws IOException {
                    ByteBuffer left = ByteBuffer.wrap(content, from, length);
                    while (left.hasRemaining()) {
                        channel.write(left);
                    }
                }
            };
        }

        @Override
        public @Nullable Socket getSocket() {
            return null;
        }

        @Override
        public void close() {
            isClosed = true;
            try {
                if (client != null) {
                    client().close();
                }
            } catch (IOException e) {
                // It is gone in any case.
            }
        }
    }

    /**
     * Runs a line of the machine's shell and waits for its end.
     *
     * @param in its standard input
     * @param err takes its standard error, on another thread
     * @return its exit code
     * @throws IOException if the connection breaks, or by the reader
     */
    public int run(String line, InputStream in, OutputStream err, Reader reader) throws IOException {
        return on(line, in, channel -> {
            channel.setErrStream(err, true);
            InputStream output = channel.getInputStream();
            connect(channel);
            reader.read(output);
            output.transferTo(OutputStream.nullOutputStream());
            // The exit code follows the end of the output.
            if (!closes(channel, Long.MAX_VALUE) || channel.getExitStatus() < 0) {
                throw broken();
            }
            return channel.getExitStatus();
        });
    }

    /** The same, without waiting for what the line leaves in the background. */
    public int run(String line, InputStream in, Foreground foreground) throws IOException {
        return on(foreground.around(line), in, channel -> {
            channel.setOutputStream(foreground.out(), true);
            channel.setErrStream(foreground.err(), true);
            connect(channel);
            while (true) {
                boolean closed = channel.isClosed();
                OptionalInt exitCode = foreground.await(closed ? 0 : LOOK_MILLIS);
                if (closed || exitCode.isPresent()) {
                    return exitCode.orElseThrow(MachineShell::broken);
                }
            }
        });
    }

    private void connect(ChannelExec channel) throws IOException, JSchException {
        synchronized (this) {
            if (isClosed) {
                throw broken();
            }
            opening = Thread.currentThread();
        }
        try {
            channel.connect(CONNECT_MILLIS);
        } finally {
            synchronized (this) {
                opening = null;
                if (isClosed) {
                    boolean unused = Thread.interrupted(); // by close()
                }
            }
        }
    }

    private static IOException broken() {
        return new IOException("the connection to the VM broke, or the command was killed");
    }

    /** Starts a command and waits for its exit code. */
    @FunctionalInterface
    private interface Waiting {
        int exitCode(ChannelExec channel) throws IOException, JSchException, InterruptedException;
    }

    /** A command that has not ended is left by ending the connection: Dropbear does not bear that a channel is closed under one. */
    private int on(String line, InputStream in, Waiting waiting) throws IOException {
        String command = isTooLong(line) ? store(line) : line;
        boolean ended = false;
        try {
            ChannelExec channel = (ChannelExec) session.openChannel("exec");
            channel.setCommand(command);
            channel.setInputStream(in);
            int exitCode = waiting.exitCode(channel);
            ended = closes(channel, LINGERING_MILLIS);
            return exitCode;
        } catch (JSchException e) {
            throw new IOException("the VM does not take commands: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            if (!ended) {
                close();
            }
        }
    }

    private static boolean closes(ChannelExec channel, long patienceMillis) throws InterruptedException {
        for (long waited = 0; !channel.isClosed() && waited < patienceMillis; waited += CLOSING_MILLIS) {
            TimeUnit.MILLISECONDS.sleep(CLOSING_MILLIS);
        }
        return channel.isClosed();
    }

    /** Whether SSH cannot carry a line as a command, so that it has to be {@link #store stored}. */
    public static boolean isTooLong(String line) {
        return line.getBytes(StandardCharsets.UTF_8).length > LINE_BYTES_MAX;
    }

    /** Puts a line into a file of the machine; gives a short one that removes the file and does the same, once. */
    public String store(String line) throws IOException {
        String file = "/tmp/.omerta-line-" + UUID.randomUUID();
        InputStream content = new ByteArrayInputStream(line.getBytes(StandardCharsets.UTF_8));
        if (run("umask 077; cat >" + file, content, OutputStream.nullOutputStream(), output -> {}) != 0) {
            throw new IOException("so long a command is first written to /tmp of the VM, which is full or missing");
        }
        return "omerta_line=$(cat " + file + ") && rm -f " + file + " && eval \"$omerta_line\"";
    }

    /** Whether it can still be used. */
    public boolean isOpen() {
        return session.isConnected();
    }

    /** Ends the connection, and every command that waits. */
    @Override
    public void close() {
        way.close(); // first, since JSch says farewell behind a write that may be stuck
        synchronized (this) {
            isClosed = true;
            if (opening != null) {
                opening.interrupt();
            }
        }
        session.disconnect();
    }
}
