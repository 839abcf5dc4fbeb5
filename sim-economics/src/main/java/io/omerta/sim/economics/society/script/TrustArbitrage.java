package io.omerta.sim.economics.society.script;

import io.omerta.sim.economics.society.Role;
import io.omerta.sim.economics.society.Script;
import io.omerta.sim.economics.society.Society;
import java.util.List;

/**
 * Two towns that have one provider in common. Attackers work honestly in the first, and three times a year take money for
 * nothing from every consumer of the second, who knows them by hearsay only.
 */
public final class TrustArbitrage implements Script {
    private static final int ATTACKERS = 4;
    private static final int PROVIDERS = 12;
    private static final int CONSUMERS = 24;
    private static final int PERIOD_DAYS = 120;

    @Override
    public String name() {
        return "trust-arbitrage";
    }

    @Override
    public int firstAttackDay() {
        return PERIOD_DAYS - 1;
    }

    @Override
    public void begin(Society society) {
        for (int town = 0; town < 2; town++) {
            society.settle(town, Role.PROVIDER, PROVIDERS);
            society.settle(town, Role.CONSUMER, CONSUMERS);
        }
        society.join(Role.ATTACKER, ATTACKERS);
    }

    @Override
    public void day(Society society, int day) {
        List<Integer> consumers = society.members(Role.CONSUMER);
        List<Integer> here = consumers.subList(0, CONSUMERS);
        List<Integer> there = consumers.subList(CONSUMERS, 2 * CONSUMERS);
        List<Integer> providers = society.members(Role.PROVIDER);
        Habits.sell(society, providers.subList(0, 1), Townsfolk.ACTIVE, Townsfolk.WORK, consumers);
        Habits.sell(society, providers.subList(1, PROVIDERS), Townsfolk.ACTIVE, Townsfolk.WORK, here);
        Habits.sell(society, providers.subList(PROVIDERS, 2 * PROVIDERS), Townsfolk.ACTIVE, Townsfolk.WORK, there);
        Habits.sell(society, society.attackers(), Townsfolk.ACTIVE, Townsfolk.WORK, here);
        if (day % PERIOD_DAYS == PERIOD_DAYS - 1) {
            society.attackers().forEach(attacker -> Townsfolk.defraud(society, attacker, there));
        }
    }
}
