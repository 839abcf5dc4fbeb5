package io.omerta.mesh;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Passes incoming calls from the network thread to their handlers, through one bounded queue per channel. */
final class Channels {
    private static final System.Logger LOG = System.getLogger(Mesh.class.getName());
    private static final int QUEUE_BYTES_MAX = 16 << 20;

    /** @param responds false if calls are acknowledged on arrival and the function's result is unused */
    record Handler(boolean responds, MeshBuilder.RequestHandler function) {}

    private final Map<String, Channel> byName = new LinkedHashMap<>();

    Channels(Map<String, Handler> handlers, int capacity) {
        handlers.forEach((name, handler) -> byName.put(name, new Channel(name, handler, capacity)));
    }

    void dispatch(PeerId from, byte[] bytes, Consumer<byte[]> reply) {
        ChannelFrame frame = ChannelFrame.decode(bytes);
        Channel channel = frame == null ? null : byName.get(frame.channel());
        if (frame == null || channel == null || channel.handler.responds() != frame.isRequest()) {
            reply.accept(new byte[] {ChannelFrame.NO_HANDLER});
        } else if (!channel.reserve(frame.payload().length)) {
            reply.accept(new byte[] {ChannelFrame.BUSY});
        } else if (frame.isRequest()) {
            channel.thread.execute(() -> channel.run(from, frame, reply));
        } else {
            reply.accept(new byte[] {ChannelFrame.OK});
            channel.thread.execute(() -> channel.run(from, frame, unused -> {}));
        }
    }

    void close() {
        byName.values().forEach(channel -> channel.thread.shutdownNow());
    }

    private static final class Channel {
        final Handler handler;
        final ExecutorService thread;
        private int freeCalls;
        private int freeBytes = QUEUE_BYTES_MAX;

        Channel(String name, Handler handler, int capacity) {
            this.handler = handler;
            this.thread = Executors.newSingleThreadExecutor(new DefaultThreadFactory("mesh-" + name, true));
            this.freeCalls = capacity;
        }

        synchronized boolean reserve(int bytes) {
            if (freeCalls == 0 || freeBytes < bytes) {
                return false;
            }
            freeCalls--;
            freeBytes -= bytes;
            return true;
        }

        private synchronized void release(int bytes) {
            freeCalls++;
            freeBytes += bytes;
        }

        void run(PeerId from, ChannelFrame frame, Consumer<byte[]> reply) {
            byte[] response = {ChannelFrame.FAILED};
            try {
                response = ChannelFrame.success(handler.function().respond(from, frame.payload()));
            } catch (Exception e) {
                if (!thread.isShutdown()) {
                    LOG.log(System.Logger.Level.WARNING, "the handler of channel " + frame.channel() + " failed", e);
                }
            } finally {
                release(frame.payload().length); // first, so that the caller's next request finds room
                reply.accept(response);
            }
        }
    }
}
