package io.omerta.node.mesh.homes;

import java.net.InetSocketAddress;
import java.util.List;

/** A mesh in the types of the JDK, so that it may be another release in another class loader. Members are numbered. */
public interface Program {
    /** What a program runs on. */
    interface Host {
        long now();

        void sendUdp(int socket, InetSocketAddress to, byte[] datagram);

        void sendTcp(InetSocketAddress to, boolean connect, byte[] datagram);

        void received(int member);
    }

    void setAddresses(List<InetSocketAddress> addresses);

    /** @param entries as in an invite */
    void bootstrap(List<String> entries);

    List<String> invite(InetSocketAddress given, List<InetSocketAddress> local);

    void receive(int socket, InetSocketAddress from, byte[] datagram);

    long wakeAt();

    void tick();

    void send(int member);

    /** "apart", "relayed" or "direct". */
    String path(int member);

    byte[] remember();
}
