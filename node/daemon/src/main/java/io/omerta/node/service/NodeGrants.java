package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.supply.ReserveWatch;
import io.omerta.node.supply.Steward;
import io.omerta.node.supply.SupplyState;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.V2Reserve;
import io.omerta.protocol.steward.GrantBook;
import io.omerta.protocol.steward.Stewardship;
import io.omerta.protocol.supply.Grant;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Grants as the owner of a node sees and changes them. */
final class NodeGrants {
    private static final String EMPTY = "no reachable reserve can pay the next portion";
    private static final String REFILL =
            "; the steward refills it with \"omerta node supply --reserve AMOUNT\". Until then members can earn credits, or get some by \"omerta node pay\"";

    private final RunningNode node;
    private final Steward steward;
    private final ReserveWatch watch;

    NodeGrants(RunningNode node) {
        this.node = node;
        this.steward = node.community().steward();
        this.watch = node.community().reserves();
    }

    private long listedMicros() {
        return node.look(Peer::members).grantMicros();
    }

    /** False without a grant, and for a reserve from before it that keeps its policy. */
    boolean apply() {
        return steward.grantMicros() > 0 || (listedMicros() > 0 && !steward.hasReserve());
    }

    /** The grant by which a request makes this node pay. Checked before anything is changed. */
    Optional<Grant> asked(JsonNode request) {
        if ((request.has("grant") || apply()) && (request.has("target") || request.has("portion"))) {
            throw new NodeRefusedException(
                    "--target and --portion do not apply to grants; the steward changes the amount with --grant");
        }
        long listed = listedMicros();
        if (!request.has("grant")) {
            return request.has("reserve") && listed > 0 && !steward.hasReserve()
                    ? Optional.of(new Grant(listed))
                    : Optional.empty();
        }
        long micros = NodeSupply.amount(request, "grant", 0);
        if (micros == 0) {
            throw new NodeRefusedException(
                    "--grant must be above 0; to admit a member without one, use \"omerta node admit --no-grant\"");
        }
        Optional<PeerId> signer = node.look(Peer::members).steward();
        if (micros != listed && !signer.equals(Optional.of(node.peerId()))) {
            throw new NodeRefusedException(signer.map(other -> "--grant: only the steward "
                            + node.names().text(other) + " sets the amount, which is "
                            + (listed == 0 ? "not set yet" : Amount.text(listed) + " credits") + "; name the same here")
                    .orElse("--grant needs a member list; \"omerta node rekey\" appoints a steward"));
        }
        if (listed == 0 && !request.has("reserve") && steward.state().reserveMicros() == 0) {
            throw new NodeRefusedException("--grant: the reserve is empty; add --reserve AMOUNT");
        }
        return Optional.of(new Grant(micros));
    }

    void adopt(Grant grant) {
        new NodeMoney(node).requireActing();
        synchronized (steward) {
            if (grant.micros() != listedMicros()
                    && !(steward.publishGrant(grant.micros()) && grant.micros() == listedMicros())) {
                throw new NodeRefusedException(
                        "the grant is unchanged, because this node cannot sign the member list now; \"omerta node status\" says why");
            }
            steward.adoptGrant(grant);
        }
    }

    /** @param text PEER=AMOUNT */
    void resume(String text) {
        String[] parts = text.split("=", 2);
        if (parts.length < 2) {
            throw new NodeRefusedException("--received is written PEER=AMOUNT, such as lab=60");
        }
        long micros = NodeSupply.amount(JsonNodeFactory.instance.objectNode().put("received", parts[1]), "received", 0);
        PeerId member = new PeerLookup(node).find(parts[0]);
        new NodeMoney(node).requireActing();
        synchronized (steward) {
            GrantBook book = node.look(watch::grants)
                    .filter(any -> steward.grantMicros() > 0
                            && node.look(Peer::members).hasGrant(member))
                    .orElseThrow(() -> new NodeRefusedException("--received: this node pays no grant to " + parts[0]
                            + "; \"omerta node supply\" lists the grants"));
            long recorded = book.entry(member).recordedMicros();
            if (micros < recorded) {
                throw new NodeRefusedException("--received: " + Amount.text(recorded) + " credits are on record for "
                        + parts[0] + "; name at least that much");
            }
            steward.adoptGrant(book.grant());
            steward.resume(member, micros);
        }
    }

    /** @param pause why this node pays nothing */
    ObjectNode show(SupplyState state, Optional<String> pause) {
        Optional<GrantBook> grants = node.look(watch::grants);
        List<PeerId> entitled = node.look(Steward::entitled);
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("reserve_credits", Amount.text(state.reserveMicros()))
                .put(
                        "grant_credits",
                        Amount.text(grants.map(book -> book.grant().micros()).orElseGet(steward::grantMicros)))
                .put("owed_credits", Amount.text(owedMicros()))
                .put(
                        "today",
                        pause.orElse(
                                entitled.isEmpty()
                                        ? "nobody is admitted with a grant; add a member with \"omerta node admit PEER\""
                                        : !state.isOnline() || state.isWaiting()
                                                ? NodeSupply.WAITING
                                                : "each connected member gets a portion until its grant is complete"));
        long taken = node.look(own -> V2Reserve.of(own).snapshot()).takenMicros();
        if (taken > 0) {
            answer.put(
                    "warning",
                    Amount.text(taken)
                            + " credits were taken out of the reserve, which every member's audit shows as a violation. --reserve names the total; to return them, run \"omerta node supply --reserve "
                            + Amount.text(state.reserveMicros() + taken) + "\"");
        }
        ArrayNode rows = answer.putArray("members");
        grants.ifPresent(book -> entitled.stream().map(book::entry).forEach(entry -> rows.addObject()
                .put("peer", node.names().text(entry.member()))
                .put("paid_credits", Amount.text(entry.receivedMicros()))
                .put("state", standing(book, entry))));
        return answer;
    }

    private String standing(GrantBook book, GrantBook.Entry entry) {
        if (entry.isOpen()) {
            return "has not taken its last portion";
        } else if (book.grant().owedMicros(entry.receivedMicros()) == 0) {
            return "complete";
        } else if (entry.isUncertain()) {
            return "earlier portions are unknown";
        } else if (entry.payer().isEmpty()) {
            return EMPTY;
        } else if (SupplyPolicy.day(entry.paidSeconds())
                == SupplyPolicy.day(node.peer().nowMillis() / 1_000)) {
            return "paid today";
        } else if (!entry.payer().get().equals(node.peerId())) {
            return "due from " + node.names().text(entry.payer().get());
        } else if (!node.isConnected(entry.member())) {
            return "not connected";
        }
        return node.peer().book().conflict(entry.member()).isPresent() ? "cannot be paid: other terms" : "due";
    }

    private List<GrantBook.Entry> open(GrantBook book) {
        return node.look(Steward::entitled).stream()
                .map(book::entry)
                .filter(entry -> book.grant().owedMicros(entry.receivedMicros()) > 0)
                .toList();
    }

    /** The unpaid parts of all grants. */
    long owedMicros() {
        return node.look(watch::grants)
                .map(book -> open(book).stream()
                        .mapToLong(entry -> book.grant().owedMicros(entry.receivedMicros()))
                        .reduce(0, Stewardship::sum))
                .orElse(0L);
    }

    /** The network's grant and this node's part of it. */
    Optional<String> summary() {
        Membership list = node.look(Peer::members);
        return node.look(watch::grants).map(book -> {
            GrantBook.Entry own = book.entry(node.peerId());
            return Amount.text(book.grant().micros()) + " credits; "
                    + (!list.isListed(node.peerId())
                            ? "this node is not admitted"
                            : !list.hasGrant(node.peerId())
                                    ? "none is due to this node"
                                    : "this node has received " + Amount.text(own.receivedMicros()) + " ("
                                            + standing(book, own) + ")");
        });
    }

    /** Stewards and holders are told of all grants that are stuck, other members of their own. */
    List<String> warnings() {
        boolean isInCharge =
                steward.hasReserve() || node.look(Peer::members).steward().equals(Optional.of(node.peerId()));
        List<GrantBook.Entry> open = node.look(watch::grants).map(this::open).orElse(List.of());
        List<PeerId> uncertain = open.stream()
                .filter(entry -> isInCharge && entry.isUncertain())
                .map(GrantBook.Entry::member)
                .toList();
        List<PeerId> unpaid = open.stream()
                .filter(entry -> !entry.isUncertain() && entry.payer().isEmpty())
                .map(GrantBook.Entry::member)
                .filter(member -> isInCharge || member.equals(node.peerId()))
                .toList();
        List<String> warnings = new ArrayList<>();
        if (!uncertain.isEmpty()) {
            warnings.add(
                    "grants wait because a holder's chain is lost or not read yet: "
                            + new NodeMembers(node).names(uncertain)
                            + ". If that lasts, ask what each has received, and run \"omerta node supply --received PEER=AMOUNT\"");
        }
        if (!unpaid.isEmpty()) {
            warnings.add(EMPTY + " of the grant for " + new NodeMembers(node).names(unpaid) + REFILL);
        } else if (steward.grantMicros() > 0 && steward.hasReserve()) {
            long left = watch.holders().values().stream()
                    .mapToLong(holder -> holder.reserve().micros())
                    .reduce(steward.state().payableMicros(), Stewardship::sum);
            long payable = steward.state().payableMicros();
            if (open.stream()
                    .anyMatch(entry -> entry.payer().equals(Optional.of(node.peerId()))
                            && payable
                                    < Math.min(Grant.PORTION_MICROS, steward.grantMicros() - entry.receivedMicros()))) {
                warnings.add(
                        "the reserve cannot pay another portion and its deposit; pay this node a credit, or refill the reserve");
            } else if (left - steward.grantMicros() < owedMicros()) {
                warnings.add(
                        "the reserve can pay " + Amount.text(left)
                                + " credits, too little for the open grants and another member; refill it with \"omerta node supply --reserve AMOUNT\"");
            }
        }
        return warnings;
    }
}
