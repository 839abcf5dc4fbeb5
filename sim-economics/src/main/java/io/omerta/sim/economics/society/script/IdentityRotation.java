package io.omerta.sim.economics.society.script;

import io.omerta.sim.economics.society.Doses;
import io.omerta.sim.economics.society.Doses.Response;
import io.omerta.sim.economics.society.Role;
import io.omerta.sim.economics.society.Script;
import io.omerta.sim.economics.society.Society;
import java.util.List;

/**
 * Attackers with several names who work under one for two months, take money for nothing from every consumer, hand their coins
 * to the next name and go on under that, until it is the turn of the first again; they differ in how many names they have.
 */
public final class IdentityRotation implements Script {
    private static final Doses NAMES = new Doses("names", "", List.of(1.0, 2.0, 4.0, 8.0), Response.RETURN);
    private static final int ATTACKERS_OF_EACH = 2;
    private static final int TURN_DAYS = 60;

    @Override
    public String name() {
        return "identity-rotation";
    }

    @Override
    public Doses doses() {
        return NAMES;
    }

    @Override
    public int firstAttackDay() {
        return TURN_DAYS - 1;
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
            int turn = day / TURN_DAYS;
            int name = names.get(turn % names.size());
            Townsfolk.work(society, attacker, name);
            if (day % TURN_DAYS == TURN_DAYS - 1) {
                Townsfolk.defraud(society, name, society.members(Role.CONSUMER));
                society.transfer(name, names.get((turn + 1) % names.size()), 1);
            }
        }
    }
}
