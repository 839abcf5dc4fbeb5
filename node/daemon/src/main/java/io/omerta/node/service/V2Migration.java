package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.migration.V2Base;
import io.omerta.node.supply.ReserveWatch;
import io.omerta.node.supply.Steward;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.steward.GrantBook;
import io.omerta.protocol.steward.Reserve;
import io.omerta.protocol.steward.Reserves;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The steward's command that moves a network from protocol v2 to v3: it shows a base, and on a second request names it on the member list. */
final class V2Migration {
    private static final String UNCHANGED = "nothing was changed";

    private final RunningNode node;
    private final NodeMembers members;

    /** What the owner saw last. */
    private @Nullable BaseDocument shown;

    V2Migration(RunningNode node) {
        this.node = node;
        this.members = new NodeMembers(node);
    }

    synchronized ObjectNode answer(JsonNode request) {
        if (request.has("settle")) {
            throw new NodeRefusedException(
                    "this node still runs protocol v2, so there is no difference to settle; run --settle on the steward once it has switched");
        }
        node.neighbourTerms().refreshAll();
        // The reserve pays no portion between the base and the list that names it.
        synchronized (node.community().steward()) {
            requireAllowed();
            BaseDocument now = take();
            if (!request.has("base")) {
                shown = now;
                return describe(now).put("migrated", false);
            }
            BaseDocument base = shown;
            if (base == null
                    || !base.id(new Sha256Hasher())
                            .toHex()
                            .equals(request.path("base").asText())
                    || !supply(base).equals(supply(now))) {
                throw new NodeRefusedException(
                        UNCHANGED
                                + ", because members, grants or reserves are no longer those that were shown, or another base was shown since; run \"omerta node migrate\" again");
            }
            publish(base);
            return describe(base)
                    .put("migrated", true)
                    .put(
                            "next",
                            "this node switches when its rentals have ended, and so does every member that has upgraded omerta; \"omerta node status\" shows it");
        }
    }

    private void requireAllowed() {
        Membership list = members.membership();
        if (V2BaseWatch.named(node).isPresent()) {
            throw new NodeRefusedException("this network has a base already, so " + UNCHANGED
                    + "; this node switches by itself, and \"omerta node status\" says what it waits for");
        }
        if (list.steward().isEmpty()) {
            throw new NodeRefusedException(
                    "this network has no steward, so " + UNCHANGED
                            + "; agree on one, run \"omerta node rekey\" and \"omerta node admit\" there, and then this command");
        }
        if (!members.isSteward(list)) {
            throw new NodeRefusedException(
                    "only the steward " + node.names().text(list.steward().orElseThrow())
                            + " moves the network, so " + UNCHANGED
                            + "; ask its owner to run this command, or replace a lost steward with \"omerta node rekey\". Other members only upgrade omerta");
        }
        List<PeerId> switched = node.neighbourTerms().switched();
        if (!switched.isEmpty()) {
            throw new NodeRefusedException(
                    UNCHANGED
                            + ", because a second base would split the network. These members have switched to protocol v3 already: "
                            + members.names(switched)
                            + ". If this node does not follow by itself, run \"omerta node rekey INVITE\" with an invite from one of them");
        }
        new NodeMoney(node).terms();
        if (Objects.requireNonNull(node.peer().terms().metered()).carried().fromSeconds()
                > node.peer().nowMillis() / 1_000) {
            throw new NodeRefusedException("the balances of protocol v1 do not count yet, so " + UNCHANGED
                    + "; repeat this command when they do");
        }
        members.requireSignable(new MemberCommand.Amend(ByteString.EMPTY), UNCHANGED);
    }

    private BaseDocument take() {
        NodeIdentity self = NodeFolder.inProtocol(node.identity().signer());
        return withinLimits(node.look(peer -> V2Base.take(
                ProtocolV2.money(peer).orElseThrow(), self, peer.members().listed(), supply(peer))));
    }

    /** @throws NodeRefusedException if members could not read this base */
    static BaseDocument withinLimits(BaseDocument base) {
        try {
            var unused = base.network(new Sha256Hasher());
            return base;
        } catch (IllegalArgumentException tooLarge) {
            throw new NodeRefusedException(
                    UNCHANGED + ", because a base of " + base.accounts().size() + " accounts and "
                            + base.locks().size() + " open locks exceeds a limit (" + tooLarge.getMessage()
                            + "); repeat this command when fewer locks are open",
                    tooLarge);
        }
    }

    /** A grant whose portions may be in lost blocks is not completed; {@code admit} can do that afterwards. */
    private Function<PeerId, V2Base.Supply> supply(Peer peer) {
        ReserveWatch watch = node.community().reserves();
        Reserves known = watch.reserves(peer);
        Map<PeerId, ReserveWatch.Holder> holders = watch.holders();
        // Portions count towards a grant even if the network has none so far.
        GrantBook book = watch.grants(peer)
                .orElseGet(() -> new GrantBook(
                        new Reserves(
                                1,
                                known.stewards(),
                                known.isListed(),
                                known.foundingMicros(),
                                known.known(),
                                known.partial()),
                        node.peerId(),
                        List.of(),
                        holder -> false));
        List<PeerId> entitled = Steward.entitled(peer);
        return account -> {
            GrantBook.Entry entry = book.entry(account);
            Reserve reserve = known.known().get(account);
            long unreadMicros = Stream.ofNullable(holders.get(account))
                    .flatMap(holder -> holder.unreadLocks().stream())
                    .filter(lock -> lock.rateMicros() == MoneyLock.GIFT_RATE)
                    .mapToLong(MoneyLock::amountMicros)
                    .sum();
            boolean isOwed = known.grantMicros() > 0 && entitled.contains(account) && !entry.isUncertain();
            // What a founder has put into its reserve was never its own.
            long fundedMicros = Math.min(
                    known.foundingMicros().getOrDefault(account, 0L), reserve == null ? 0 : reserve.fundedMicros());
            return new V2Base.Supply(
                    reserve == null ? 0 : reserve.micros() - unreadMicros,
                    entry.receivedMicros() - fundedMicros,
                    isOwed ? book.grant().owedMicros(entry.receivedMicros()) : 0);
        };
    }

    /** Later payments follow the cuts and are carried over. Later portions would be paid twice. */
    private static List<List<Object>> supply(BaseDocument base) {
        return base.accounts().stream()
                .map(row -> List.<Object>of(
                        row.account(), row.reserveMicros(), row.grantHadMicros(), row.grantRestMicros()))
                .toList();
    }

    /** The signed list decides. A base that no list names is a file without meaning. */
    private void publish(BaseDocument base) {
        new MigrationFiles(node.folder()).write(base);
        long grantMicros = members.membership().grantMicros();
        PeerId self = node.peerId();
        LedgerList first = new LedgerList(new Members(self, List.of(self), grantMicros, List.of()), List.of(), 1);
        members.sign(new MemberCommand.Amend(first.extension(base.network(new Sha256Hasher()))), UNCHANGED);
    }

    private ObjectNode describe(BaseDocument base) {
        Network network = base.network(new Sha256Hasher());
        Base sums = Objects.requireNonNull(network.ledger().base());
        ObjectNode answer =
                JsonNodeFactory.instance.objectNode().put("base", network.id().toHex());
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
                .put("reserves_left_out_credits", credits(sum(base, BaseDocument.Row::reserveMicros)))
                .put("grace_period", base.graceDays() + " days");
        warnings(base).forEach(answer.putArray("warnings")::add);
        return answer;
    }

    private List<String> warnings(BaseDocument base) {
        List<String> warnings = new ArrayList<>();
        V2Status.of(node).ifPresent(ledger -> {
            if (!ledger.summary().equals("no known gaps")) {
                warnings.add("this node's ledger is " + ledger.summary()
                        + ". The base is taken from it, so it is better to wait");
            }
            ledger.warning().ifPresent(warnings::add);
        });
        List<PeerId> unread = node.look(peer -> peer.members().grantMicros() == 0
                ? List.<PeerId>of()
                : node.community().reserves().reserves(peer).unread());
        if (!unread.isEmpty()) {
            warnings.add(
                    "the chains of these holders are not read, so a reserve may stay in their balances and no grant is completed: "
                            + members.names(unread) + "; wait until they are online");
        }
        Membership list = members.membership();
        List<PeerId> unlisted = base.accounts().stream()
                .filter(row -> row.balanceMicros() > 0
                        && !list.isListed(row.account())
                        && !list.expelled().contains(row.account()))
                .map(BaseDocument.Row::account)
                .toList();
        if (!unlisted.isEmpty()) {
            warnings.add(
                    "these accounts are not on the member list; they keep their money, but providers treat them as strangers: "
                            + members.names(unlisted) + "; \"omerta node admit PEER...\" lists them");
        }
        return warnings;
    }

    private static long sum(BaseDocument base, ToLongFunction<BaseDocument.Row> column) {
        return base.accounts().stream().mapToLong(column).sum();
    }

    private static BigDecimal credits(long micros) {
        return new BigDecimal(Amount.text(micros));
    }
}
