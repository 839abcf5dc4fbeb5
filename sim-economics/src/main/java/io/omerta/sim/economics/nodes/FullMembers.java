package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.shared.FullNodesSpec;
import io.omerta.sim.network.shared.Owners;
import io.omerta.sim.network.shared.SharedWorld;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Tells the network of an economy's full nodes who is there, day by day, and tells their nodes what the owners have set. */
final class FullMembers implements Owners {
    final SharedWorld world;

    private final NodeEconomy economy;

    FullMembers(NodeEconomy economy, FullNodesSpec spec, RuleSet rules, EventKernel kernel, RandomStreams streams) {
        this.economy = economy;
        this.world = new SharedWorld(spec, rules, kernel, streams, this);
    }

    /** Called daily, when it is known who is online. A vacant place goes to the newest member, which has the least to lose by the move. */
    void day(List<Group> groups) {
        economy.ledger.signAdmissions();
        for (Group group : groups) {
            List<Identity> candidates = economy.ledger.day() == 0 ? group.people : group.people.reversed();
            world.fill(
                    group.spec.name(),
                    candidates.stream().filter(person -> person.isOnline).mapToInt(person -> person.number));
        }
        world.sleepToday(groups.stream()
                .flatMap(group -> group.people.stream())
                .filter(person -> person.isOnline && !person.isConnected())
                .mapToInt(person -> person.number));
        world.compactJournals();
    }

    /** After the last day. The judge asks what the witnesses decide when nothing is in their way. */
    void wakeAll() {
        world.sleepToday(IntStream.empty());
        economy.ledger.wakeAll();
    }

    @Override
    public long priceMicros(int member) {
        return identity(member).configuredMicros(1);
    }

    @Override
    public SortedMap<PeerId, Long> trustMicros(int member) {
        Belief belief = identity(member).belief;
        SortedMap<PeerId, Long> micros = new TreeMap<>();
        belief.known().forEach(peer -> micros.put(peer, belief.believedMicros(peer, economy.ledger.nowSeconds())));
        return micros;
    }

    @Override
    public long aheadSeconds(int member) {
        return identity(member).aheadSeconds;
    }

    private Identity identity(int member) {
        return (Identity) economy.ledger.accounts().get(member);
    }
}
