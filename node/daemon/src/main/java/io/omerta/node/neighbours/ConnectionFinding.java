package io.omerta.node.neighbours;

import io.omerta.node.api.NodeRequests;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.link.AddressText;
import io.omerta.node.mesh.Obstacle;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A fact about a node's connections, for {@code status}, {@code doctor} and the log.
 *
 * @param remedy empty if nothing is wrong
 */
public record ConnectionFinding(String what, String detail, String remedy) {
    private static final int ADDRESSES_SHOWN = 12;
    private static final String OPEN_A_PORT = "\"omerta node invite --open-port\"";
    private static final String CONNECT = "\"omerta node connect ADDRESS\"";

    /** Asks the node of a folder; empty if none runs there. */
    public static List<ConnectionFinding> ask(NodeFolder folder) {
        List<ConnectionFinding> findings = new ArrayList<>();
        try {
            DeskClient.ask(folder.machineSocket(), new NodeRequests.Connection())
                    .path("findings")
                    .forEach(each -> findings.add(new ConnectionFinding(
                            each.path("what").asText(),
                            each.path("detail").asText(),
                            each.path("remedy").asText())));
            return findings;
        } catch (IOException | RentException stopped) {
            return List.of();
        }
    }

    public boolean isProblem() {
        return !remedy.isEmpty();
    }

    public String text() {
        return isProblem() ? detail + "; " + remedy : detail;
    }

    /** @param member the name of the member that is not reached */
    static ConnectionFinding of(Obstacle obstacle, String member) {
        String tried = obstacle.tried().stream()
                .limit(ADDRESSES_SHOWN)
                .map(each -> AddressText.of(each.address()) + " for " + duration(each.silentNanos()))
                .collect(Collectors.joining(", "));
        String start = "no answer from " + member + (tried.isEmpty() ? "" : " at " + tried) + ". ";
        return switch (obstacle.cause()) {
            case STOPPED ->
                member(
                        start
                                + "Its node closed the last connection, so it is stopped or has returned at another address",
                        reach());
            case RELAY_QUOTA ->
                member(
                        start + "The relay's hourly quota is spent",
                        "wait, or ask the relay's owner to raise relay.per_hour");
            case NO_RELAY ->
                member(
                        start + "It is offline, or behind a NAT or firewall with no relay that both of you reach",
                        "if it runs, let one member open a port with " + OPEN_A_PORT
                                + " and keep relay.enabled; the others run " + CONNECT + " with that address");
            case NO_NETWORK -> member(start + "This computer has no network address", "connect it to a network");
            case PRIVATE_ADDRESSES ->
                member(
                        start + "These are private addresses, which work only in the same LAN",
                        "in that LAN, check that the node runs and its firewall allows the port. From elsewhere, ask its owner to run "
                                + OPEN_A_PORT + ", then run " + CONNECT + " with the public address");
            case OTHER_IP_VERSION ->
                member(
                        start + "One of you has only IPv4 addresses, the other only IPv6",
                        "ask its owner for the other kind of address (" + OPEN_A_PORT
                                + " gives one for IPv4), or for a member that has both, and run " + CONNECT);
            case NO_HANDSHAKE ->
                member(
                        start
                                + "Something accepts TCP there, but it is another program, another member or a node with another network key",
                        "check the address and both clocks; after a change of key, get a new invite and run \"omerta node rekey -\"");
            case PORT_CLOSED ->
                member(
                        start + "The port is closed: the node is stopped, or its router does not forward the port",
                        reach());
            case NO_ANSWER ->
                member(
                        start
                                + "Probably a NAT router or firewall is in the way, the address has changed, or the node is offline",
                        reach());
        };
    }

    private static String reach() {
        return "if it runs, ask its owner to run " + OPEN_A_PORT
                + " or to forward the port (UDP and TCP). Or each of you runs " + CONNECT
                + " with the other's public address; behind a symmetric NAT that fails, and you need a third member that both reach";
    }

    private static ConnectionFinding member(String detail, String remedy) {
        return new ConnectionFinding("member", detail, remedy);
    }

    private static String duration(long nanos) {
        long seconds = nanos / 1_000_000_000;
        return seconds < 120 ? seconds + " s" : seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h";
    }
}
