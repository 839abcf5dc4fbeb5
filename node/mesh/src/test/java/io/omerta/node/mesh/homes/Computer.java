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
final class Computer {
    final int member;
    final Set<Integer> heardFrom = new HashSet<>();

    /** Its TCP connections, by the address of the other end. */
    final Map<InetSocketAddress, Internet.TcpEnd> connections = new HashMap<>();

    Site site;
    List<InetSocketAddress> addresses = List.of();
    MeshProgram program;
    boolean online;
    private final Internet internet;
    private final List<String> bootstrap = new ArrayList<>();
    private int place;

    Computer(Internet internet, int member, Site site) {
        this.internet = internet;
        this.member = member;
        this.site = site;
        this.place = ++site.computers;
        start();
    }

    void start() {
        program = new MeshProgram(
                this, member, internet.random.nextLong(), program == null ? new byte[0] : program.remember());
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
        return program.core;
    }

    String pathTo(Computer other) {
        return program.path(other.member);
    }

    long now() {
        return internet.now;
    }

    void sendUdp(int socket, InetSocketAddress to, byte[] datagram) {
        internet.sendUdp(this, socket, to, datagram);
    }

    void sendTcp(InetSocketAddress to, boolean connect, byte[] datagram) {
        internet.sendTcp(this, to, connect, datagram);
    }

    void received(int from) {
        heardFrom.add(from);
    }

    @Override
    public String toString() {
        return "member " + member + " at " + site;
    }
}
