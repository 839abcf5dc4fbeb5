package io.omerta.node.ops;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OwnersSocketTest {
    /** Has no file for its first client, then takes it, and then is closed. */
    private static final class ShortOfFiles extends ServerSocketChannel {
        private final SocketChannel client;
        private int calls;

        ShortOfFiles(SocketChannel client) {
            super(SelectorProvider.provider());
            this.client = client;
        }

        @Override
        public SocketChannel accept() throws IOException {
            if (++calls == 1) {
                throw new IOException("Too many open files");
            }
            if (calls == 2) {
                return client;
            }
            close();
            throw new ClosedChannelException();
        }

        @Override
        public ServerSocketChannel bind(SocketAddress local, int backlog) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> ServerSocketChannel setOption(SocketOption<T> name, T value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> T getOption(SocketOption<T> name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Set<SocketOption<?>> supportedOptions() {
            return Set.of();
        }

        @Override
        public ServerSocket socket() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SocketAddress getLocalAddress() {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void implCloseSelectableChannel() {}

        @Override
        protected void implConfigureBlocking(boolean block) {}
    }

    @Test
    void aNodeThatWasShortOfFilesStillHearsItsOwner() throws IOException {
        List<SocketChannel> served = new ArrayList<>();
        try (SocketChannel client = SocketChannel.open()) {
            OwnersSocket.acceptAll(new ShortOfFiles(client), served::add);

            assertEquals(List.of(client), served);
        }
    }
}
