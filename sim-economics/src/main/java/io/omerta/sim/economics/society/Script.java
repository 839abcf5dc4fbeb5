package io.omerta.sim.economics.society;

import io.omerta.sim.economics.study.Episode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Who lives in a society, and what they do day by day. Holds no state that belongs to a run. */
public interface Script {
    /** Machine name, as scenarios write it. */
    String name();

    /** The roles that there are at some time; a study measures these. */
    default List<Role> roles() {
        return List.of(Role.CONSUMER, Role.PROVIDER, Role.ATTACKER);
    }

    /** In what attackers differ from each other, or null if in nothing. */
    default @Nullable Doses doses() {
        return null;
    }

    /** When attackers do harm, if that is on certain days; none if it is on all, now and then, or never. */
    default List<Episode> attacks() {
        return List.of();
    }

    /** The day before which attackers do no harm, from 0. */
    default int firstAttackDay() {
        return attacks().stream().mapToInt(Episode::from).min().orElse(0);
    }

    /** The same of those who have one of the {@link #doses}. */
    default int firstAttackDay(double dose) {
        return firstAttackDay();
    }

    /** The first inhabitants join. */
    void begin(Society society);

    /** What everyone does on a day, from 0. */
    void day(Society society, int day);
}
