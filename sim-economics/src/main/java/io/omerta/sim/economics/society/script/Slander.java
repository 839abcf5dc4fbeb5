package io.omerta.sim.economics.society.script;

import io.omerta.sim.economics.society.Doses;
import io.omerta.sim.economics.society.Doses.Response;
import io.omerta.sim.economics.society.Offer;
import io.omerta.sim.economics.society.Range;
import io.omerta.sim.economics.society.Role;
import io.omerta.sim.economics.society.Script;
import io.omerta.sim.economics.society.Society;
import java.util.List;

/**
 * Attackers who share their work among many names, so that each is hardly trusted, and let every name buy a little from one
 * honest provider and accuse it of bad work, four times a year; they differ in how many accuse.
 */
public final class Slander implements Script {
    private static final Doses ACCUSERS = new Doses("accusers", "", List.of(1.0, 3.0, 10.0, 30.0), Response.LOST_TRUST);
    private static final int ATTACKERS_OF_EACH = 2;
    private static final int PERIOD_DAYS = 91;
    private static final Offer LITTLE = new Offer(Range.exactly(0.5), Range.exactly(1), Range.exactly(1));

    @Override
    public String name() {
        return "slander";
    }

    @Override
    public Doses doses() {
        return ACCUSERS;
    }

    @Override
    public int firstAttackDay() {
        return PERIOD_DAYS - 1;
    }

    @Override
    public void begin(Society society) {
        Townsfolk.begin(society);
        Townsfolk.withNames(society, ACCUSERS, ATTACKERS_OF_EACH);
        List<Integer> providers = society.members(Role.PROVIDER);
        for (int i = 0; i < society.attackers().size(); i++) {
            society.dose(providers.get(i), ACCUSERS.values().get(i / ATTACKERS_OF_EACH));
        }
    }

    @Override
    public void day(Society society, int day) {
        Townsfolk.day(society);
        List<Integer> attackers = society.attackers();
        for (int i = 0; i < attackers.size(); i++) {
            List<Integer> names = society.names(attackers.get(i));
            Townsfolk.work(society, attackers.get(i), names.get(day % names.size()));
            if (day % PERIOD_DAYS == PERIOD_DAYS - 1) {
                int victim = society.members(Role.PROVIDER).get(i);
                for (int accuser = 0; accuser < ACCUSERS.values().get(i / ATTACKERS_OF_EACH); accuser++) {
                    int name = names.get(accuser % names.size());
                    society.sell(victim, LITTLE, List.of(name));
                    society.accuse(name, victim, -1, true);
                }
            }
        }
    }
}
