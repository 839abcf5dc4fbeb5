package io.omerta.sim.network.plan;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The locks and other entries that the moves of a plan have named so far, and whether the next move fits them. */
public final class Entries {
    private final Map<String, Move> moves = new LinkedHashMap<>();

    public List<String> names() {
        return List.copyOf(moves.keySet());
    }

    /** Notes the entry of a move that fits, if it signs one. */
    public void add(Move move) {
        if (move.kind() == MoveKind.RENEW) {
            moves.put(move.text("name"), move.asRentAfter(named(move.text("lock"))));
        } else if (move.kind().signsEntry()) {
            moves.put(move.text("name"), move);
        }
    }

    boolean isLock(String entry) {
        return named(entry).kind() == MoveKind.LOCK || isRental(entry);
    }

    boolean isRental(String entry) {
        return named(entry).kind() == MoveKind.RENT;
    }

    boolean isRepeatable(String entry) {
        return isLock(entry) || named(entry).kind() == MoveKind.PAY;
    }

    /** Why a move's fields, each allowed by itself, make no statement or event; empty if they do. */
    public String mismatch(Move move) {
        boolean namesOutcome =
                (move.kind() == MoveKind.TESTIFY || move.kind() == MoveKind.SEAL) && move.find("total") != null;
        if (move.values().get(namesOutcome ? "entry" : "lock") instanceof String name && !isLock(name)) {
            return Plan.shown(name) + " is no lock";
        }
        if (move.kind().signsEntry()
                && move.find("after") instanceof String previous
                && !accountOf(named(previous)).equals(accountOf(move))) {
            return "\"after\": " + Plan.shown(previous) + " is an entry of another account";
        }
        if (move.kind().isHonestTrade() && move.text("by").equals(move.text("to"))) {
            return "\"by\" and \"to\" must differ";
        }
        return switch (move.kind()) {
            case REPEAT -> isRepeatable(move.text("entry")) ? "" : "only a payment or lock can be repeated";
            case RESTORE -> move.number("backup") < move.atSeconds() ? "" : "\"backup\" must be before \"at\"";
            default -> "";
        };
    }

    Move named(String entry) {
        return Objects.requireNonNull(moves.get(entry));
    }

    String accountOf(Move entry) {
        return switch (entry.kind()) {
            case REPEAT -> accountOf(named(entry.text("entry")));
            case RENEW, TOP_UP -> accountOf(named(entry.text("lock")));
            default -> entry.text("by");
        };
    }
}
