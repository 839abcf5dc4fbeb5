package io.omerta.node.membership;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.Amounts;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The answers of {@code supply}: the grants, from which all money comes. */
public final class V3Supply {

    private final LocalMember node;
    private final NodeMembers members;
    private final LiveLedger ledger;

    public V3Supply(LocalMember node) {
        this.node = node;
        this.members = new NodeMembers(node);
        this.ledger = node.ledger();
    }

    public ObjectNode supply(LedgerRequests.Supply request) {
        node.requireLedger("there are no grants yet");
        String grant = request.grant();
        if (grant != null) {
            raise(micros(grant));
        }
        return node.policy().addDecisions(grants(), Integer.MAX_VALUE);
    }

    private static long micros(String credits) {
        try {
            return Amount.micros(credits);
        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException("--grant: " + e.getMessage(), e);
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
            members.requireOffice("the grant is unchanged");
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
                .put("grant_credits", Amount.text(list.grantMicros()))
                .put("owed_credits", sum(list.listed().stream().map(peer -> owedMicros(list, received, peer))))
                .put("granted_credits", sum(received.values().stream()));
        ArrayNode rows = answer.putArray("members");
        receivers(list, received)
                .forEach(peer -> rows.addObject()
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

    /** Every member sees each grant, so what is left to audit is whom the stewards have given one. */
    public ObjectNode audit(LedgerRequests.Audit request) {
        node.requireLedger("there are no grants yet");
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
                .put(
                        "confirmed_balance_credits",
                        Amount.text(ledger.read(own -> own.counted().freeMicros(steward))))
                .put("note", "the table has the grants of all stewards");
        ArrayNode doubts = answer.putArray("doubts");
        if (!unknown.isEmpty()) {
            doubts.add("these have a grant, and the member list names them neither as members nor as former ones: "
                    + members.names(unknown) + "; ask the steward who they are");
        }
        ArrayNode rows = answer.putArray("members");
        receivers(list, received)
                .forEach(peer -> rows.addObject()
                        .put("peer", node.names().text(peer))
                        .put("admitted", list.isListed(peer))
                        .put("paid_credits", Amount.text(received.getOrDefault(peer, 0L))));
        return answer;
    }
}
