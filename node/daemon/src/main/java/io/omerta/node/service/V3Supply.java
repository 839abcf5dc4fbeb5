package io.omerta.node.service;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.Amounts;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code supply} and the switches of {@code money} under protocol v3, where admissions create all money and there is no reserve. */
final class V3Supply {
    private static final String NO_RESERVE =
            "protocol v3 has no reserve and no portions, since \"omerta node admit\" creates each grant at once";

    private final RunningNode node;
    private final NodeMembers members;
    private final LiveLedger ledger;

    V3Supply(RunningNode node) {
        this.node = node;
        this.members = new NodeMembers(node);
        this.ledger = node.v3().ledger();
    }

    ObjectNode supply(LedgerRequests.Supply request) {
        String reserve = request.reserve();
        String grant = request.grant();
        boolean setsReserve = reserve != null && (reserve.equalsIgnoreCase("all") || micros("reserve", reserve) > 0);
        if (setsReserve || request.target() != null || request.portion() != null) {
            throw new NodeRefusedException("nothing was changed: " + NO_RESERVE
                    + "; leave out --reserve, --target and --portion. The steward raises the grant with --grant");
        }
        if (grant != null) {
            raise(micros("grant", grant));
        }
        ObjectNode answer = grants();
        return reserve != null || request.received() != null || request.confirm()
                ? answer.put("note", "--reserve, --received and --confirm are not needed: " + NO_RESERVE)
                : answer;
    }

    private static long micros(String option, String credits) {
        try {
            return Amount.micros(credits);
        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException("--" + option + ": " + e.getMessage(), e);
        }
    }

    /** Also for the same amount, which completes admissions that a restore of the steward has lost. */
    private void raise(long micros) {
        Membership list = members.membership();
        if (micros < list.grantMicros()) {
            throw new NodeRefusedException("--grant: it is " + Amount.text(list.grantMicros())
                    + " credits and can only rise; \"omerta node admit --no-grant\" admits a member without one");
        }
        if (micros > list.grantMicros() || members.isSteward(list)) {
            members.sign(new MemberCommand.SetGrant(micros), "the grant is unchanged");
        }
    }

    long receivedMicros(PeerId member) {
        return ledger.read(own -> own.readings().grantReceivedMicros(member));
    }

    private Map<PeerId, Long> receivedMicros() {
        return ledger.read(own -> own.readings().grantsReceivedMicros());
    }

    private static Stream<PeerId> receivers(Membership list, Map<PeerId, Long> receivedMicros) {
        return Stream.concat(list.listed().stream(), receivedMicros.keySet().stream())
                .distinct();
    }

    private ObjectNode grants() {
        Membership list = members.membership();
        Map<PeerId, Long> received = receivedMicros();
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("reserve_credits", "0")
                .put("grant_credits", Amount.text(list.grantMicros()))
                .put("owed_credits", sum(list.listed().stream().map(peer -> owedMicros(list, received, peer))))
                .put("granted_credits", sum(received.values().stream()))
                .put("today", "each admission creates its member's grant at once");
        ArrayNode rows = answer.putArray("members");
        receivers(list, received).forEach(peer -> rows.addObject()
                .put("peer", node.names().text(peer))
                .put("paid_credits", Amount.text(received.getOrDefault(peer, 0L)))
                .put("state", standing(list, received, peer)));
        return answer;
    }

    private static long owedMicros(Membership list, Map<PeerId, Long> receivedMicros, PeerId member) {
        return list.mayHaveGrant(member)
                ? Math.max(0, list.grantMicros() - receivedMicros.getOrDefault(member, 0L))
                : 0;
    }

    private static String standing(Membership list, Map<PeerId, Long> receivedMicros, PeerId peer) {
        if (!list.isListed(peer)) {
            return list.expelled().contains(peer) ? "expelled" : "not listed";
        } else if (!list.mayHaveGrant(peer)) {
            return "admitted without a grant";
        }
        return owedMicros(list, receivedMicros, peer) == 0 ? "complete" : "its admission has not arrived";
    }

    private static String sum(Stream<Long> micros) {
        return Amount.text(micros.reduce(0L, Amounts::plus));
    }

    /** The ledger itself caps each grant, so what is left to audit is whom the stewards have given one. */
    ObjectNode audit(LedgerRequests.Audit request) {
        PeerId steward = new PeerLookup(node).find(request.peer());
        Membership list = members.membership();
        Map<PeerId, Long> received = receivedMicros();
        List<PeerId> unknown = received.keySet().stream()
                .filter(peer -> !list.isListed(peer)
                        && !list.withoutGrant().contains(peer)
                        && !list.expelled().contains(peer))
                .toList();
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("steward", node.names().text(steward))
                .put("verdict", unknown.isEmpty() ? "held" : "inconclusive")
                .put("blocks_verified", 0)
                .put("reserve_credits", "0")
                .put("withdrawn_credits", "0")
                .put("confirmed_balance_credits", Amount.text(ledger.read(own -> own.counted()
                        .freeMicros(steward))))
                .put("portions_against_the_rules", 0)
                .put("note", NO_RESERVE + ". The table has the grants of all stewards");
        answer.putArray("violations");
        answer.putArray("findings");
        ArrayNode doubts = answer.putArray("doubts");
        if (!unknown.isEmpty()) {
            doubts.add("these have a grant, and the member list names them neither as members nor as former ones: "
                    + members.names(unknown) + "; ask the steward who they are");
        }
        ArrayNode rows = answer.putArray("members");
        receivers(list, received).forEach(peer -> rows.addObject()
                .put("peer", node.names().text(peer))
                .put("admitted", list.isListed(peer))
                .put("portions", 0)
                .put("paid_credits", Amount.text(received.getOrDefault(peer, 0L)))
                .put("transferred_credits", "0")
                .put("gift_credits", "0"));
        return answer;
    }

    ObjectNode grace(LedgerRequests.Grace request) {
        String period = node.peer().terms().grace().text();
        if (request.days() != node.peer().terms().grace().days()) {
            throw new NodeRefusedException("this network already has a grace period (" + period
                    + "), and payments rely on it; another period needs a new network");
        }
        return JsonNodeFactory.instance
                .objectNode()
                .put("grace_period", period)
                .put("note", "nothing was changed, since this network has that period already");
    }

    ObjectNode carry() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("escrows_micros", 0)
                .put("note", "nothing is carried over: a network of protocol v3 keeps no money of protocol v1 apart");
    }
}
