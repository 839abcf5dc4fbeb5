package io.omerta.sim.economics.society.script;

import io.omerta.sim.economics.society.Doses;
import io.omerta.sim.economics.society.Doses.Response;
import io.omerta.sim.economics.society.Role;
import io.omerta.sim.economics.society.Script;
import io.omerta.sim.economics.society.Society;
import java.util.List;

/**
 * Attackers who work honestly for some time, take money for nothing from every consumer, and begin anew under another name;
 * they differ in how long they wait.
 */
public final class Whitewashing implements Script {
    private static final Doses WAIT =
            new Doses("days per identity", "d", List.of(60.0, 120.0, 240.0, 480.0), Response.RETURN);
    private static final int ATTACKERS_OF_EACH = 2;

    @Override
    public String name() {
        return "whitewashing";
    }

    @Override
    public Doses doses() {
        return WAIT;
    }

    @Override
    public int firstAttackDay() {
        return firstAttackDay(WAIT.values().get(0));
    }

    @Override
    public int firstAttackDay(double dose) {
        return (int) dose - 1;
    }

    @Override
    public void begin(Society society) {
        Townsfolk.begin(society);
        for (double days : WAIT.values()) {
            society.join(Role.ATTACKER, ATTACKERS_OF_EACH).forEach(joined -> society.dose(joined, days));
        }
    }

    @Override
    public void day(Society society, int day) {
        Townsfolk.day(society);
        List<Integer> attackers = society.attackers();
        for (int i = 0; i < attackers.size(); i++) {
            List<Integer> names = society.names(attackers.get(i));
            int name = names.get(names.size() - 1);
            Townsfolk.work(society, attackers.get(i), name);
            int days = WAIT.values().get(i / ATTACKERS_OF_EACH).intValue();
            if (day % days == days - 1) {
                Townsfolk.defraud(society, name, society.members(Role.CONSUMER));
                society.alias(attackers.get(i));
            }
        }
    }
}
