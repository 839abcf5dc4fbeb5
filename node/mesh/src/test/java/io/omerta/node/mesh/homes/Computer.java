package io.omerta.node.mesh.homes;

import io.omerta.node.link.AddressText;
import io.omerta.node.mesh.MeshCore;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A member's computer. */
final class Computer implements Program.Host {
    final int member;
    final Set<Integer> heardFrom = new HashSet<>();

    /** Its TCP connections, by the address of the other end. */
    final Map<InetSocketAddress, Internet.TcpEnd> connections = new HashMap<>();

    /** Loads the older release that it runs, or null. */
    final @Nullable ClassLoader release;

    Site site;
    List<InetSocketAddress> addresses = List.of();
    Program program;
    boolean online;
    private final Internet internet;
    private final List<String> bootstrap = new ArrayList<>();
    private int place;

    Computer(Internet internet, int member, Site site, @Nullable ClassLoader release) {
        this.internet = internet;
        this.member = member;
        this.release = release;
        this.site = site;
        this.place = ++site.computers;
        start();
    }

    void start() {
        try {
            program = (Program) (release == null ? MeshProgram.class : release.loadClass(MeshProgram.class.getName()))
                    .getConstructors()[0].newInstance(
                            this,
                            member,
                            internet.random.nextLong(),
                            release != null,
                            program == null ? new byte[0] : program.remember());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        online = true;
        addresses = List.of();
        readAddresses();
        program.bootstrap(bootstrap);
    }

    void powerOff() {
        online = false;
        connections.clear();
    }

    void moveTo(Site other) {
        site = other;
        place = ++other.computers;
        readAddresses();
    }

    /** A computer notices only changes of its own addresses, not of its router's. */
    void readAddresses() {
        if (!addresses.equals(site.addresses(place))) {
            addresses = site.addresses(place);
            program.setAddresses(addresses);
        }
    }

    /** What its owner reads on the router's page. */
    InetSocketAddress publicAddress() {
        return site.ipv4 ? site.outside() : addresses.get(0);
    }

    Computer invitedBy(Computer inviter) {
        ask(inviter.program.invite(inviter.publicAddress(), inviter.addresses));
        return this;
    }

    /** As "omerta node connect". */
    void connect(Computer other) {
        ask(List.of(AddressText.of(other.publicAddress())));
    }

    private void ask(List<String> entries) {
        bootstrap.addAll(entries);
        program.bootstrap(entries);
    }

    boolean has(InetSocketAddress address) {
        return addresses.stream().anyMatch(own -> own.getAddress().equals(address.getAddress()));
    }

    @Nullable
    InetSocketAddress sourceFor(InetSocketAddress to) {
        return addresses.stream()
                .filter(own -> own.getAddress().getClass() == to.getAddress().getClass())
                .findFirst()
                .orElse(null);
    }

    MeshCore core() {
        return ((MeshProgram) program).core;
    }

    String pathTo(Computer other) {
        return program.path(other.member);
    }

    @Override
    public long now() {
        return internet.now;
    }

    @Override
    public void sendUdp(int socket, InetSocketAddress to, byte[] datagram) {
        internet.sendUdp(this, socket, to, datagram);
    }

    @Override
    public void sendTcp(InetSocketAddress to, boolean connect, byte[] datagram) {
        internet.sendTcp(this, to, connect, datagram);
    }

    @Override
    public void received(int from) {
        heardFrom.add(from);
    }

    @Override
    public String toString() {
        return (release == null ? "member " : "older member ") + member + " at " + site;
    }
}
