package io.omerta.sim.economics.society.script;

import io.omerta.sim.economics.society.Doses;
import io.omerta.sim.economics.society.Doses.Response;
import io.omerta.sim.economics.society.Role;
import io.omerta.sim.economics.society.Script;
import io.omerta.sim.economics.society.Society;
import java.util.List;

/**
 * Attackers whose first name takes money for nothing from every consumer three times a year. Coins of a name that nobody trusts
 * can hardly be sold, so it pays them to the next name for work that is never done, and so on to the last. All names work in
 * turn; attackers differ in how many hands the coins pass through.
 */
public final class Laundering implements Script {
    private static final Doses NAMES = new Doses("names", "", List.of(1.0, 2.0, 3.0, 5.0), Response.RETURN);
    private static final int ATTACKERS_OF_EACH = 2;
    private static final int PERIOD_DAYS = 120;

    @Override
    public String name() {
        return "laundering";
    }

    @Override
    public Doses doses() {
        return NAMES;
    }

    @Override
    public int firstAttackDay() {
        return PERIOD_DAYS - 1;
    }

    @Override
    public void begin(Society society) {
        Townsfolk.begin(society);
        Townsfolk.withNames(society, NAMES, ATTACKERS_OF_EACH);
    }

    @Override
    public void day(Society society, int day) {
        Townsfolk.day(society);
        for (int attacker : society.attackers()) {
            List<Integer> names = society.names(attacker);
            Townsfolk.work(society, attacker, names.get(day % names.size()));
            if (day % PERIOD_DAYS == PERIOD_DAYS - 1) {
                Townsfolk.defraud(society, attacker, society.members(Role.CONSUMER));
                for (int hop = 1; hop < names.size(); hop++) {
                    society.launder(names.get(hop - 1), names.get(hop));
                }
            }
        }
    }
}
