import io.omerta.sim.network.Disks;
import io.omerta.sim.network.client.Request;

/** The memory and the handlers of one server, from a start to the next crash. */
abstract class Server {
    final Cluster cluster;
    final Disks disks;
    final int self;

    Server(Cluster cluster, int self) {
        this.cluster = cluster;
        this.disks = cluster.network.disks();
        this.self = self;
    }

    abstract void start();

    abstract void onRequest(Request request);

    abstract void onMessage(int from, Object message);

    /** Called every 100 ms. */
    abstract void onTick();

    void onTimeout() {}

    /** A message to the server itself arrives at once. */
    final void send(int to, Object message) {
        if (to == self) {
            onMessage(self, message);
        } else {
            cluster.send(self, to, message);
        }
    }

    /** Sends a message when all writes so far are durable. */
    final void sendDurably(int to, Object message) {
        whenDurable(() -> send(to, message));
    }

    final void whenDurable(Runnable then) {
        if (disks.unflushed(self) == 0) {
            then.run();
        } else {
            disks.flush(self, then);
        }
    }
}
