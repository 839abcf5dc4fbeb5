package io.omerta.node.service;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.money.MoneyTerms;
import java.util.Objects;

/** Gives an existing network a grace period. It starts some days later, so that all members can take the new terms first. */
final class GraceSwitch {
    private static final long HOURS_MAX = 30 * 24;

    private GraceSwitch() {}

    /** Writes the new terms into a running node's folder, and names the neighbours that cannot read them. */
    static ObjectNode announce(RunningNode node, int days, long hours) {
        NetworkTerms terms = node.folder().networkTerms();
        new NodeMoney(node).terms();
        NetworkTerms.Metered metered = Objects.requireNonNull(terms.metered());
        long now = node.peer().nowMillis() / 1_000;
        GracePeriod agreed = metered.grace().union(node.peer().terms().grace());
        if (agreed.isInForce(now)) {
            throw new NodeRefusedException("this network already has a grace period (" + agreed.text()
                    + "), and payments rely on it; another period needs a new network");
        }
        if (days == 0) {
            throw new NodeRefusedException("--grace: a network switches to 1 to " + MoneyTerms.GRACE_DAYS_MAX
                    + " days, not to 0; to postpone a switch, repeat it with more --hours");
        }
        if (hours < 0 || hours > HOURS_MAX) {
            throw new NodeRefusedException("--hours is 0 to " + HOURS_MAX + ", but was " + hours);
        }
        GracePeriod grace = new GracePeriod(days, now + hours * MoneyTerms.HOUR);
        NeighbourTerms neighbours = node.neighbourTerms();
        neighbours.refreshAll();
        AgreedTerms.replace(node.folder(), terms, metered.withGrace(grace));
        ObjectNode answer = JsonNodeFactory.instance.objectNode().put("grace_period", grace.text());
        neighbours.older().stream().map(node.names()::text).forEach(answer.putArray("must_upgrade_first")::add);
        return answer.put(
                "next",
                "restart this node. Before that time, every other member stops its node and runs \"omerta node money INVITE\" with a new invite from this one");
    }
}
