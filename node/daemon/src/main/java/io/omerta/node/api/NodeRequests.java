package io.omerta.node.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests about a node and its members. Most stand for the {@code omerta node} command of their name. */
public final class NodeRequests {
    private NodeRequests() {}

    /** Is answered by the server itself, so that a client can tell a long wait from a frozen node. */
    public record Alive() implements Request {}

    public record Status() implements Request {}

    public record Peers() implements Request {}

    public record Connect(String address) implements Request {}

    /** How the node reaches other members, for {@code doctor}. */
    public record Connection() implements Request {}

    public record Nat() implements Request {}

    public record Relay() implements Request {}

    public record Ping(String peer) implements Request {}

    /** @param session the start of an id */
    public record Tx(@Default String session) implements Request {}

    public record Blocks(@Default("" + Blocks.USUAL) int blocks) implements Request {
        public static final int USUAL = 10;
    }

    /** @param peer {@code PEER=AMOUNT} */
    public record Trust(String peer) implements Request {}

    public record Admit(
            String peer,
            @Default List<String> morePeers,
            @Default boolean undo,
            @Default boolean noGrant) implements Request {}

    public record Expel(
            @Default List<String> peers, @Default boolean dropUnlisted) implements Request {}

    public record Handover(String peer) implements Request {}

    public record MemberList() implements Request {}

    /** @param hours for which the invite is valid */
    public record NewInvite(
            @Default String address,
            @Default boolean openPort,
            @Default("" + NewInvite.USUAL_HOURS) long hours) implements Request {
        public static final long USUAL_HOURS = 168;
        public static final long HOURS_MAX = 100 * 365 * 24;
    }

    /** @param peer {@code PEER=NAME} */
    public record Name(String peer) implements Request {}

    public record Rekey(@Default String key, @Default boolean force) implements Request {}

    /** @param on null only asks */
    public record Drain(@Nullable Boolean on) implements Request {}

    /** Asks for the address of the owner's page. */
    public record Page() implements Request {}

    /** Asks for what the page's first screen needs beside the status, the members and the wallet. */
    public record Owner() implements Request {}

    /** Asks for the form of {@link Lend}. */
    public record LendingForm() implements Request {}

    /**
     * Changes what the node lends. A field that is null stays; the strings are as the owner has typed them.
     *
     * @param revision of the configuration file that the form was read from
     */
    public record Lend(
            String revision,
            @Nullable Boolean lends,
            @Nullable String vms,
            @Nullable String cores,
            @Nullable Long memoryMib,
            @Nullable String hours,
            @Nullable String price,
            @Nullable List<String> freeFor)
            implements Request {}

    public record Reload() implements Request {}

    public record Stop() implements Request {}
}
