package io.omerta.node.migration;

import io.omerta.importer.Carried;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.neighbours.TermsDifference;
import io.omerta.node.wallet.Amount;
import io.omerta.node.wallet.StatusLine;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What {@code status} says on a node of an imported network: its base, what became of its old balance, and all additions. */
public final class MigrationStatus {
    /** Less than this is a few fees of witnesses and meters, which v3 does not pay. */
    private static final long NOTABLE_MICROS = 10_000;

    /** By then a member has had its answer from the steward. */
    private static final Duration WARNING = Duration.ofDays(90);

    private final MigratingNode node;
    private final V3Migration migration;
    private final List<StatusLine> lines = new ArrayList<>();

    private MigrationStatus(MigratingNode node, V3Migration migration) {
        this.node = node;
        this.migration = migration;
        describeBase();
        migration.oldBalance().ifPresent(this::compare);
        describeAdditions();
    }

    public static List<StatusLine> lines(MigratingNode node) {
        return node.migration()
                .map(moved -> new MigrationStatus(node, moved).lines)
                .orElse(List.of());
    }

    private void describeBase() {
        Hash id = Objects.requireNonNull(node.peer().terms().base());
        lines.add(StatusLine.field(
                "base",
                TermsDifference.name(id) + " of "
                        + V3Migration.day(migration.base().takenSeconds())));
        LedgerList.base(node.look(Peer::members).extension())
                .filter(named -> !named.equals(id))
                .ifPresent(other ->
                        lines.add(StatusLine.warning(TermsDifference.twoBases("the member list names", other, id))));
    }

    private void compare(Carried.OldBalance old) {
        long newMicros = migration.newMicros();
        long lacking = old.micros() - newMicros;
        lines.add(StatusLine.field(
                "old_balance",
                Amount.text(old.micros()) + " credits on " + V3Migration.day(old.onlineSeconds()) + ", carried over "
                        + (lacking == 0 ? "in full" : "as " + Amount.text(newMicros) + "; " + cause(old, lacking))));
        lines.add(StatusLine.field("old_balance_difference_credits", Amount.text(-lacking)));
        long sinceSeconds = Math.max(old.onlineSeconds(), migration.base().takenSeconds());
        if (lacking >= NOTABLE_MICROS
                && !old.wasRestored()
                && node.peer().nowMillis() < 1_000 * sinceSeconds + WARNING.toMillis()) {
            lines.add(StatusLine.warning("this node has " + Amount.text(lacking)
                    + " credits less than it had before the base. If that stays once its payers have switched, the steward can add them with \"omerta node migrate --settle "
                    + ShortPeerId.of(node.peerId()).hex() + "="
                    + Amount.text(lacking + migration.addedMicros(node.peerId())) + "\""));
        }
    }

    private String cause(Carried.OldBalance old, long lackingMicros) {
        if (old.wasRestored()) {
            return "this node was restored, and its old ledger may lack payments that the base has";
        } else if (isReserveKept()) {
            return "the steward did not know this node's reserve, which is its own money now";
        } else if (node.past().filter(past -> past.unsettledV1Micros() != 0).isPresent()) {
            return "the base lacks what this node has earned and spent in protocol v1";
        } else if (Math.abs(lackingMicros) < NOTABLE_MICROS) {
            return "v3 pays no fees to the witnesses and meters of locks after the base";
        }
        return lackingMicros < 0
                ? "the old ledger lacked income, or has paid a lock that v3 does not"
                : "the steward's ledger lacked income, or that follows a lock which its payer has not published yet";
    }

    private boolean isReserveKept() {
        return node.past().filter(past -> past.balance().reserveMicros() > 0).isPresent()
                && migration.base().accounts().stream()
                        .noneMatch(row -> row.account().equals(node.peerId()) && row.reserveMicros() > 0);
    }

    private void describeAdditions() {
        Map<PeerId, Long> added = node.ledger().read(own -> {
            Map<PeerId, Long> micros = new TreeMap<>();
            for (PeerId account : own.node().history().ledger().accounts().keySet()) {
                micros.put(account, own.node().history().addedMicros(account));
            }
            return micros;
        });
        added.values().removeIf(micros -> micros == 0);
        if (!added.isEmpty()) {
            lines.add(StatusLine.field(
                    "added_by_steward",
                    added.entrySet().stream()
                            .map(each -> Amount.text(each.getValue()) + " credits for "
                                    + node.names().text(each.getKey()))
                            .collect(Collectors.joining(", "))));
        }
    }
}
