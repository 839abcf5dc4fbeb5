package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.supply.Steward;
import io.omerta.node.supply.SupplyState;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.steward.Payout;
import io.omerta.protocol.supply.Admitted;
import io.omerta.protocol.supply.Grant;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The owner's commands about the node's reserve and its list of admitted members. */
final class NodeSupply {
    private static final JsonMapper JSON = new JsonMapper();

    /** The steward tries to reach one absent member at each step, and each of them once an hour. */
    private static final int ADMITTED_MAX = 1_200;

    private static final String UNCONFIRMED =
            "portions are paused because this folder was restored or copied; check the reserve and the members, then run \"omerta node supply --confirm\"";
    private static final String NO_RESERVE =
            "this node has no reserve and pays no portions; set one with \"omerta node supply --reserve AMOUNT\"";

    static final String WAITING = "portions wait for trusted peers or witnesses; \"omerta node wallet\" shows which";

    private final RunningNode node;
    private final Steward steward;
    private final NodeMoney money;

    NodeSupply(RunningNode node) {
        this.node = node;
        this.steward = node.community().steward();
        this.money = new NodeMoney(node);
    }

    /** Applies the changes that a request names, and shows the result. */
    ObjectNode supply(JsonNode request) {
        money.terms();
        NodeGrants grants = new NodeGrants(node);
        Optional<Grant> grant = grants.asked(request);
        try {
            if (request.has("reserve") || request.has("target") || request.has("portion")) {
                money.requireActing();
                change(request);
            }
            grant.ifPresent(grants::adopt);
            if (request.path("confirm").asBoolean() || request.has("reserve")) {
                money.requireActing();
                steward.confirm();
            }
        } catch (IOException e) {
            throw new NodeRefusedException(FileTrouble.describe(e, node.folder().supply()), e);
        }
        if (request.has("received")) {
            grants.resume(request.path("received").asText());
        }
        SupplyState state = steward.state();
        return grants.apply() ? grants.show(state, pause(state)) : show(state);
    }

    private void change(JsonNode request) throws IOException {
        synchronized (steward) { // no portion between reading the reserve and writing it
            SupplyState state = steward.state();
            long reserve = request.path("reserve").asText().equalsIgnoreCase("all")
                    ? Math.min(state.freeMicros(), MoneyTerms.AMOUNT_MAX)
                    : amount(request, "reserve", state.reserveMicros());
            if (request.has("reserve") && reserve > state.freeMicros()) {
                throw new NodeRefusedException(
                        "--reserve: " + Amount.text(reserve) + " credits is more than the "
                                + Amount.text(state.freeMicros())
                                + " that this node has free; name less, or \"all\". \"omerta node wallet\" shows what is locked or on its way");
            }
            long target = amount(request, "target", state.policy().targetMicros());
            long portion = amount(request, "portion", state.policy().portionMicros());
            if (target == 0 || portion == 0) {
                throw new NodeRefusedException(
                        (target == 0 ? "--target" : "--portion") + " must be above 0; to stop paying, use --reserve 0");
            }
            steward.setReserve(reserve, new SupplyPolicy(target, portion));
        }
    }

    static long amount(JsonNode request, String option, long otherwise) {
        try {
            return request.has(option) ? Amount.micros(request.path(option).asText()) : otherwise;
        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException("--" + option + ": " + e.getMessage(), e);
        }
    }

    private ObjectNode show(SupplyState state) {
        ObjectNode answer = JSON.createObjectNode()
                .put("reserve_credits", Amount.text(state.reserveMicros()))
                .put("target_credits", Amount.text(state.policy().targetMicros()))
                .put("portion_credits", Amount.text(state.policy().portionMicros()));
        state.daysLeft().ifPresent(days -> answer.put("days_left", days));
        answer.put("today", pause(state).orElseGet(() -> today(state)));
        Map<PeerId, List<Payout>> paid = state.payouts().stream()
                .filter(payout -> payout.isPortion() && payout.micros() > 0)
                .collect(Collectors.groupingBy(Payout::member));
        ArrayNode rows = answer.putArray("members");
        for (Admitted member : state.members()) {
            List<Payout> portions = paid.getOrDefault(member.peer(), List.of());
            rows.addObject()
                    .put("peer", node.names().text(member.peer()))
                    .put("holds_credits", Amount.text(member.holdingMicros()))
                    .put("portions", portions.size())
                    .put(
                            "paid_credits",
                            Amount.text(
                                    portions.stream().mapToLong(Payout::micros).sum()))
                    .put("state", standing(member, state.nowSeconds()));
        }
        return answer;
    }

    /** Why nothing is paid under either policy. */
    private Optional<String> pause(SupplyState state) {
        if (!state.isSteward()) {
            return Optional.of(NO_RESERVE);
        } else if (!steward.maySign()) {
            return Optional.of(
                    "portions wait until this restored node knows its last payment, and the reserve may still drop; \"omerta node status\" says more");
        }
        return Optional.of(UNCONFIRMED).filter(text -> steward.isUnconfirmed());
    }

    private String today(SupplyState state) {
        if (state.members().isEmpty()) {
            return "nobody is admitted; add a member with \"omerta node admit PEER\"";
        } else if (state.payableMicros() < state.policy().portionMicros()) {
            return "the reserve cannot pay another portion and its deposit; refill it with --reserve AMOUNT";
        } else if (!state.isOnline() || state.isWaiting()) {
            return WAITING;
        }
        return steward.decision(state.nowSeconds())
                .map(isShort -> isShort
                        ? "money is short, so each connected member gets one portion"
                        : "money is not short, so no portions are paid")
                .orElse("not decided yet");
    }

    private String standing(Admitted member, long nowSeconds) {
        if (member.isSteward()) {
            return "a steward, so left out";
        } else if (member.hasOpenPortion()) {
            return "has not taken its last portion";
        } else if (SupplyPolicy.day(member.paidSeconds()) == SupplyPolicy.day(nowSeconds)) {
            return "paid today";
        } else if (node.isConnected(member.peer())) {
            return node.peer().book().conflict(member.peer()).isPresent() ? "cannot be paid: other terms" : "connected";
        }
        return member.seenSeconds() == Admitted.NEVER
                ? "not seen"
                : "last seen " + LocalDate.ofEpochDay(SupplyPolicy.day(member.seenSeconds()));
    }

    ObjectNode admit(PeerId member, boolean undo) {
        if (!undo) {
            V2BaseWatch.requireNoBase(node);
        }
        money.terms();
        money.requireActing();
        String name = node.names().text(member);
        if (!undo && node.look(peer -> peer.money().orElseThrow().belief().isExcluded(member))) {
            throw new NodeRefusedException(name + " has signed conflicting statements and cannot be admitted");
        }
        if (!undo && steward.admitted().size() >= ADMITTED_MAX) {
            throw new NodeRefusedException("a steward admits at most " + ADMITTED_MAX
                    + " members; remove some with --undo, or appoint another steward");
        }
        if (!steward.setAdmitted(member, !undo) && undo) {
            throw new NodeRefusedException(
                    name + " is not admitted; \"omerta node supply\" lists the members that are");
        }
        ObjectNode answer = JSON.createObjectNode()
                .put(undo ? "removed" : "admitted", name)
                .put("members", steward.admitted().size());
        return undo || steward.hasReserve() || new NodeGrants(node).apply() ? answer : answer.put("note", NO_RESERVE);
    }

    /** For {@code status}. */
    Optional<String> warning() {
        if (!steward.hasReserve()) {
            return Optional.empty();
        }
        if (steward.isUnconfirmed()) {
            return Optional.of(UNCONFIRMED);
        }
        if (steward.grantMicros() > 0) {
            return Optional.empty();
        }
        SupplyState state = steward.state();
        long days = state.payableMicros() < state.policy().portionMicros()
                ? 0
                : state.daysLeft().orElse(Long.MAX_VALUE);
        return days < SupplyPolicy.WARNING_DAYS
                ? Optional.of("the reserve of " + Amount.text(state.reserveMicros()) + " credits lasts " + days
                        + (days == 1 ? " day" : " days")
                        + " at the current rate; refill it with \"omerta node supply --reserve AMOUNT\"")
                : Optional.empty();
    }
}
