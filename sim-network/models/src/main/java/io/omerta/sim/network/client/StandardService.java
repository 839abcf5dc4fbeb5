package io.omerta.sim.network.client;

import io.omerta.sim.history.Call;
import io.omerta.sim.history.Checker;
import io.omerta.sim.history.Checkers;
import io.omerta.sim.random.RandomStream;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The services that scenarios can name.
 *
 * @param keys of a key-value store
 * @param cas whether half of the changes to a register or store are compare-and-sets
 * @param decrements whether half of the additions to a counter are negative
 */
@API(status = API.Status.STABLE)
public record StandardService(Type type, int keys, boolean cas, boolean decrements) implements Service {
    private static final int DELTA_MAX = 5;

    /** The values of the key {@code type}. */
    public enum Type {
        REGISTER,
        KEY_VALUE,
        SET,
        COUNTER,
        BROADCAST,
        UNIQUE_IDS;

        public Checker checker() {
            return switch (this) {
                case REGISTER, KEY_VALUE -> Checkers.LINEARIZABLE;
                case SET -> Checkers.SET;
                case COUNTER -> Checkers.COUNTER;
                case BROADCAST -> Checkers.BROADCAST;
                case UNIQUE_IDS -> Checkers.UNIQUE_IDS;
            };
        }
    }

    @Override
    public Checker checker() {
        return type.checker();
    }

    @Override
    public boolean isEventuallyConsistent() {
        return type == Type.SET || type == Type.COUNTER || type == Type.BROADCAST;
    }

    @Override
    public Call draw(RandomStream random, long id, UnaryOperator<@Nullable Object> lastSeen) {
        if (isEventuallyConsistent() && random.nextInt(4) == 0) {
            return Call.of(Call.READ);
        }
        return switch (type) {
            case REGISTER -> access(random, null, id, lastSeen);
            case KEY_VALUE -> access(random, (long) random.nextInt(keys), id, lastSeen);
            case SET -> Call.of(Call.ADD, id);
            case COUNTER -> Call.of(
                    Call.ADD, (1 + random.nextInt(DELTA_MAX)) * (decrements && random.nextBoolean() ? -1 : 1));
            case BROADCAST -> Call.of(Call.BROADCAST, id);
            case UNIQUE_IDS -> Call.of(Call.GENERATE);
        };
    }

    private Call access(RandomStream random, @Nullable Long key, long id, UnaryOperator<@Nullable Object> lastSeen) {
        if (random.nextBoolean()) {
            return Call.of(Call.READ).at(key);
        }
        return cas && random.nextBoolean()
                ? new Call(Call.CAS, key, id, lastSeen.apply(key))
                : Call.of(Call.WRITE, id).at(key);
    }
}
