package io.omerta.sim.economics.society.script;

import io.omerta.sim.economics.society.Doses;
import io.omerta.sim.economics.society.Doses.Response;
import io.omerta.sim.economics.society.Role;
import io.omerta.sim.economics.society.Script;
import io.omerta.sim.economics.society.Society;
import java.util.List;

/**
 * Rings of five who work as much for others as everybody does, and praise and pay each other for work that is never done; the
 * rings differ in how much of it they make up.
 */
public final class CollusionRing implements Script {
    private static final Doses MADE_UP =
            new Doses("fake hours per day", "h", List.of(2.0, 10.0, 50.0), Response.RETURN);
    private static final int RING = 5;

    @Override
    public String name() {
        return "collusion-ring";
    }

    @Override
    public Doses doses() {
        return MADE_UP;
    }

    @Override
    public void begin(Society society) {
        Townsfolk.begin(society);
        for (double hours : MADE_UP.values()) {
            society.join(Role.ATTACKER, RING).forEach(joined -> society.dose(joined, hours));
        }
    }

    @Override
    public void day(Society society, int day) {
        Townsfolk.day(society);
        List<Integer> attackers = society.attackers();
        for (int i = 0; i < attackers.size(); i++) {
            int ring = i / RING;
            int fellow = attackers.get(ring * RING + (i + 1) % RING);
            Townsfolk.work(society, attackers.get(i), attackers.get(i));
            society.pretend(attackers.get(i), MADE_UP.values().get(ring), fellow);
            society.praise(fellow, attackers.get(i), 1);
        }
    }
}
