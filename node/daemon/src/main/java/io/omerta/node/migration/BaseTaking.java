package io.omerta.node.migration;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.importer.Importer;
import io.omerta.node.folder.MigrationFiles;
import io.omerta.node.membership.NodeMembers;
import io.omerta.node.neighbours.NeighbourTerms;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.wallet.Amount;
import io.omerta.node.wallet.PastMoney;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How a steward takes its network's base from its imported ledger, and names it on the member list. Two bases never merge. Thread-safe. */
final class BaseTaking {
    private static final String UNCHANGED = "nothing was changed, because ";

    /** A member's list comes within moments of its terms, and may name a base. */
    private static final int STEPS_TO_HEAR_LISTS = 3;

    private final MigratingNode node;
    private final NodeMembers members;
    private @Nullable Membership takenFor;
    private Importer.@Nullable TakenBase taken;
    private int steps;

    BaseTaking(MigratingNode node) {
        this.node = node;
        this.members = new NodeMembers(node);
    }

    /** A restored steward may have taken a base that it has forgotten. */
    boolean isRestored() {
        return node.folder().isCopy()
                || node.past().filter(PastMoney::isRestoring).isPresent();
    }

    /** Why this node takes no base now, whoever asks. */
    Optional<String> obstacle() {
        Membership list = members.membership();
        List<PeerId> switched = node.neighbourTerms().withBase();
        if (BaseWatch.named(node).isPresent()) {
            return Optional.of("this network has a base already");
        } else if (!switched.isEmpty()) {
            return Optional.of(
                    "a second base would split the network, and these members have one: " + members.names(switched));
        }
        return node.access().out().or(() -> members.otherSteward(list));
    }

    /** Takes the base once a member has been heard that has none, or if there is no other member. */
    synchronized void takeIfDue() {
        NeighbourTerms neighbours = node.neighbourTerms();
        if (isRestored() || obstacle().isPresent() || !node.connected().stream().allMatch(neighbours::hasAnswered)) {
            steps = 0;
            return;
        }
        BaseDocument base = taken().document();
        List<PeerId> others = base.accounts().stream()
                .map(BaseDocument.Row::account)
                .filter(account -> !account.equals(node.peerId()))
                .toList();
        steps = others.isEmpty() || neighbours.withoutBase().stream().anyMatch(others::contains) ? steps + 1 : 0;
        if (steps > STEPS_TO_HEAR_LISTS) {
            neighbours.refresh();
            if (obstacle().isEmpty()) {
                publish(base);
            }
        }
    }

    /** @param id of the {@link #proposal} to which the owner has agreed */
    synchronized ObjectNode take(String id) {
        obstacle().ifPresent(why -> {
            throw new NodeRefusedException(UNCHANGED + why);
        });
        ObjectNode shown = proposal();
        if (!shown.path("base").asText().equals(id)) {
            throw new NodeRefusedException(
                    UNCHANGED + "the base is no longer the one that was shown; run \"omerta node migrate\" again");
        }
        publish(taken().document());
        return shown.put("migrated", true)
                .put("next", "this node restarts with the base, and so does every member that has upgraded omerta");
    }

    private Importer.TakenBase taken() {
        Membership list = members.membership();
        if (taken == null || !Objects.equals(list, takenFor)) {
            taken = new FolderImport(node.folder(), node::identity)
                    .base(node.peer().terms(), list);
            takenFor = list;
        }
        return taken;
    }

    /** The signed list decides. A base that no list names is a file without meaning. */
    private void publish(BaseDocument base) {
        new MigrationFiles(node.folder()).write(base);
        PeerId self = node.peerId();
        LedgerList first = new LedgerList(
                new Members(self, List.of(self), members.membership().grantMicros(), List.of()), List.of(), 1);
        Membership present = members.membership();
        ByteString extension = first.extension(base.network(new Sha256Hasher()));
        Signer signer = node.identity().signer();
        MemberList last = present.list();
        members.publish(
                last == null
                        ? MemberList.first(
                                signer,
                                new Sha256Hasher(),
                                present.appointment().orElseThrow().keyId(),
                                List.of(),
                                List.of(),
                                0,
                                extension)
                        : last.with(extension, signer, new Sha256Hasher()));
    }

    /** The base that this node would take, for its owner. */
    synchronized ObjectNode proposal() {
        taken = null; // the owner may have brought audits
        BaseDocument base = taken().document();
        Network network = base.network(new Sha256Hasher());
        Base sums = Objects.requireNonNull(network.ledger().base());
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("base", network.id().toHex())
                .put("as_of", Instant.ofEpochSecond(base.takenSeconds()).toString());
        ArrayNode accounts = answer.putArray("accounts");
        for (BaseDocument.Row row : base.accounts()) {
            accounts.addObject()
                    .put("peer", node.names().text(row.account()))
                    .put("balance", credits(row.balanceMicros()))
                    .put(
                            "locked",
                            credits(sums.moneyMicros(row.account()) - row.balanceMicros() - row.grantRestMicros()))
                    .put("rest_of_grant", credits(row.grantRestMicros()))
                    .put("reserve_left_out", credits(row.reserveMicros()));
        }
        answer.put("open_locks", base.locks().size())
                .put("total_credits", credits(sums.totalMicros()))
                .put(
                        "reserves_left_out_credits",
                        credits(base.accounts().stream()
                                .mapToLong(BaseDocument.Row::reserveMicros)
                                .sum()))
                .put("grace_period", base.graceDays() + " days");
        warnings(taken()).forEach(answer.putArray("warnings")::add);
        return answer.put("migrated", false);
    }

    private List<String> warnings(Importer.TakenBase base) {
        List<String> warnings = new ArrayList<>();
        if (node.connected().isEmpty()) {
            warnings.add(
                    "no member is connected, so this node cannot tell whether one has a base or a newer member list; it is better to wait for one");
        }
        if (base.document().takenSeconds() == 0) {
            warnings.add(
                    "this node was restored from its keys alone, so its base has only the founders' first amounts, and payments that no member still holds would be lost. Restore a backup instead, or let a member with its old folder run \"omerta node rekey\"");
        }
        if (!base.unreadHolders().isEmpty()) {
            warnings.add(
                    "this node has not read the chains of these holders, so a reserve may stay in their balances and no grant is completed: "
                            + members.names(base.unreadHolders())
                            + ". Copy the folder \"audits\" of another member into this node's folder, and run this command again");
        }
        Membership list = members.membership();
        List<PeerId> unlisted = base.document().accounts().stream()
                .filter(row -> row.balanceMicros() > 0
                        && !list.isListed(row.account())
                        && !list.expelled().contains(row.account()))
                .map(BaseDocument.Row::account)
                .toList();
        if (!unlisted.isEmpty()) {
            warnings.add(
                    "these accounts are not on the member list; they keep their money, but providers treat them as strangers: "
                            + members.names(unlisted) + "; \"omerta node admit PEER...\" lists them afterwards");
        }
        return warnings;
    }

    private static BigDecimal credits(long micros) {
        return new BigDecimal(Amount.text(micros));
    }
}
