package io.omerta.sim.economics.nodes.trader;

import static io.omerta.sim.economics.nodes.api.Strategy.Setting.FAILING_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.FALSE_COMPLAINTS;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.LYING_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.SELLING_PERCENT;
import static io.omerta.sim.economics.nodes.api.Strategy.Setting.VICTIMS_PERCENT;

import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Market;
import io.omerta.sim.economics.nodes.api.Member;
import io.omerta.sim.economics.nodes.api.Roster;
import io.omerta.sim.economics.nodes.api.Strategy;
import io.omerta.sim.economics.nodes.api.Team;
import io.omerta.sim.economics.nodes.api.Trader;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A group that follows a strategy: it hands out the roles and spreads the accusations. */
public final class StrategyTeam implements Team {
    /** Gives the strategy of each day. */
    @FunctionalInterface
    public interface Source {
        Strategy today(Roster group, Outsiders others);
    }

    private final Team nodes;
    private final Source source;
    private final Map<PeerId, Integer> places = new LinkedHashMap<>();
    final Outsiders others = new Outsiders();
    Strategy strategy = Strategy.HONEST;
    private int nextVictim;

    StrategyTeam(Team nodes, Source source) {
        this.nodes = nodes;
        this.source = source;
    }

    @Override
    public Trader create() {
        return new StrategyTrader(this, nodes.create());
    }

    @Override
    public void day(Roster group) {
        nodes.day(group);
        List<Member> members = group.members();
        places.clear();
        members.forEach(member -> places.put(member.id(), places.size()));
        others.look(members, places.keySet());
        strategy = source.today(group, others);
    }

    boolean sells(Member member) {
        return place(member) < headcount(SELLING_PERCENT);
    }

    boolean fails(Member member) {
        return place(member) < headcount(FAILING_PERCENT);
    }

    boolean lies(Member member) {
        return place(member) >= places.size() - liars();
    }

    /** Rounded the other way, so that liars and failing members are apart while their percents add up to 100 at most. */
    private int liars() {
        return places.size() - share(100 - strategy.get(LYING_PERCENT));
    }

    private int place(Member member) {
        return places.getOrDefault(member.id(), 0);
    }

    private int headcount(Strategy.Setting percent) {
        return share(strategy.get(percent));
    }

    private int share(int percent) {
        return (places.size() * percent + 50) / 100;
    }

    /** Whom a liar accuses now. It keeps its earlier victims where it can, and the liars take new ones in turn. */
    Set<PeerId> victims(Set<PeerId> earlier, Market market) {
        List<PeerId> listed = others.listed(market);
        List<PeerId> pool = listed.subList(0, (listed.size() * strategy.get(VICTIMS_PERCENT) + 99) / 100);
        int wanted = Math.min(pool.size(), strategy.get(FALSE_COMPLAINTS));
        Set<PeerId> victims = new LinkedHashSet<>();
        pool.stream().filter(earlier::contains).limit(wanted).forEach(victims::add);
        while (victims.size() < wanted) {
            nextVictim = (nextVictim + 1) % pool.size();
            victims.add(pool.get(nextVictim));
        }
        return victims;
    }
}
