package io.omerta.sim.economics.nodes;

import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Roster;
import java.util.List;

/** A group as its team sees it. */
record GroupView(Group group, NodeEconomy economy) implements Roster {
    @Override
    public int day() {
        return economy.ledger.day();
    }

    @Override
    public List<Member> members() {
        return group.people.stream()
                .filter(Identity::isOnline)
                .<Member>map(person -> new MemberView(person, economy))
                .toList();
    }

    @Override
    public Totals totals() {
        return new Totals(
                (long) of(Flow.WANTED),
                (long) of(Flow.SERVED),
                (long) of(Flow.FAILED),
                (long) of(Flow.NO_MONEY),
                of(Flow.RENTED_HOURS),
                of(Flow.SOLD_HOURS),
                of(Flow.PAID),
                of(Flow.INCOME),
                of(Flow.SAVED));
    }

    private double of(Flow flow) {
        return group.flows[flow.ordinal()];
    }
}
