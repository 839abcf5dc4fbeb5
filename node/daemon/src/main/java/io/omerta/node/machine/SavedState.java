package io.omerta.node.machine;

import io.omerta.node.ops.ShortPath;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * The memory and devices of a guest that has booted and waits for a renter. The file has no name, so it goes with this process. QEMU
 * gets it through a socket, and so no VM can change it for later ones.
 */
final class SavedState implements Closeable {
    /** In a VM's folder. */
    static final String SOCKET = "state";

    private static final String WAITING = "omerta: waiting for a renter";
    private static final long POLL_NANOS = 5_000_000;
    private static final long PIECE_BYTES = 1 << 20;

    private final FileChannel file;

    private SavedState(FileChannel file) {
        this.file = file;
    }

    /** Throws if a wait is to end. */
    interface Patience {
        void require() throws IOException;
    }

    /**
     * Saves a blank guest as soon as it waits. The caller ends it.
     *
     * @param folder in which QEMU runs
     */
    static SavedState of(Guard blank, Path folder, long bytesMax, Patience wanted) throws IOException {
        Console console = new Console();
        AtomicBoolean hasEnded = new AtomicBoolean();
        blank.watch(console, () -> hasEnded.set(true));
        Patience patience = () -> {
            wanted.require();
            if (hasEnded.get()) {
                console.awaitLastWords();
                throw new IOException("the guest has ended" + console.explanation());
            }
        };
        while (!console.text().contains(WAITING)) {
            rest(patience);
        }
        SavedState state = new SavedState(FileChannel.open(
                folder.resolve("state.draft"),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE));
        try {
            state.receive(folder, bytesMax, patience);
            return state;
        } catch (IOException | RuntimeException e) {
            state.close();
            throw e;
        } finally {
            Files.deleteIfExists(folder.resolve(SOCKET));
        }
    }

    private void receive(Path folder, long bytesMax, Patience patience) throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                ShortPath socket = new ShortPath(folder.resolve(SOCKET))) {
            server.bind(UnixDomainSocketAddress.of(socket.get())).configureBlocking(false);
            Qmp.migrate(folder.resolve("qmp"), SOCKET);
            SocketChannel accepted = server.accept();
            while (accepted == null) {
                rest(patience);
                accepted = server.accept();
            }
            try (SocketChannel qemu = accepted) {
                copy(qemu, bytesMax, patience);
            }
        }
        while (!isComplete(Qmp.migration(folder.resolve("qmp")))) {
            rest(patience);
        }
    }

    private static boolean isComplete(String status) throws IOException {
        if (status.equals("failed")) {
            throw new IOException("QEMU cannot save its state");
        }
        return status.equals("completed");
    }

    private void copy(SocketChannel qemu, long bytesMax, Patience patience) throws IOException {
        ByteBuffer piece = ByteBuffer.allocate((int) PIECE_BYTES);
        try (Selector selector = Selector.open()) {
            qemu.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            while (qemu.read(piece.clear()) >= 0) {
                for (piece.flip(); piece.hasRemaining(); ) {
                    file.write(piece);
                }
                if (file.position() > bytesMax) {
                    throw new IOException("the disk has no room for its state");
                }
                patience.require();
                selector.select(key -> {}, 100);
            }
        }
    }

    /** Hands it to the QEMU that is starting in a folder. */
    void send(Path folder, Patience patience) throws IOException {
        try (ShortPath socket = new ShortPath(folder.resolve(SOCKET));
                SocketChannel qemu = connect(socket.get(), patience);
                Selector selector = Selector.open()) {
            qemu.configureBlocking(false).register(selector, SelectionKey.OP_WRITE);
            for (long sent = 0; sent < file.size(); sent += file.transferTo(sent, PIECE_BYTES, qemu)) {
                patience.require();
                selector.select(key -> {}, 100);
            }
        } finally {
            Files.deleteIfExists(folder.resolve(SOCKET));
        }
    }

    private static SocketChannel connect(Path socket, Patience patience) throws IOException {
        while (true) {
            try {
                return SocketChannel.open(UnixDomainSocketAddress.of(socket));
            } catch (SocketException notYet) {
                rest(patience);
            }
        }
    }

    private static void rest(Patience patience) throws IOException {
        patience.require();
        LockSupport.parkNanos(POLL_NANOS);
        if (Thread.currentThread().isInterrupted()) {
            throw new IOException("interrupted while the VM was booting");
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            // Nobody needs its content any more.
        }
    }
}
