package io.omerta.node.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests that the network's ledger answers. Amounts are decimal strings, in credits. */
public final class LedgerRequests {
    private LedgerRequests() {}

    /** @param id all requests with one id pay once; null pays each time */
    public record Pay(String peer, String amount, @Nullable String id) implements Request {}

    /** Asks how a payment stands. */
    public record Payment(String session) implements Request {}

    /** @param from the {@code next} of the answer before, or empty for the latest */
    public record Payments(@Default String from) implements Request {}

    public record Earned() implements Request {}

    public record Wallet() implements Request {}

    public record Witnesses(
            @Default List<String> peers,
            @Default boolean replace,
            @Default boolean force) implements Request {}

    public record Supply(@Nullable String grant) implements Request {}

    public record Audit(String peer) implements Request {}

    /**
     * Says what a forced term of this node could undo. It is refused where force is not needed.
     *
     * @param appoints whether the term is to make this node the steward
     */
    public record ForceRisk(@Default boolean appoints) implements Request {}

    /** @param base the one that the owner has agreed to; null only shows it */
    public record Migrate(@Nullable String settle, @Nullable String base) implements Request {}
}
