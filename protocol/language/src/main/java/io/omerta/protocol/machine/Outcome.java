package io.omerta.protocol.machine;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.apiguardian.api.API;

/**
 * What a step leads to.
 *
 * @param next the machine after the input
 * @param effects what the host is to do, in order
 */
@API(status = API.Status.STABLE)
public record Outcome(Configuration next, List<MachineEffect> effects) {
    public Outcome {
        effects = effects instanceof Effects ? effects : List.copyOf(effects);
    }

    /** Of an array that nobody else has, which {@link List#of} would copy once more. */
    static final class Effects extends AbstractList<MachineEffect> implements RandomAccess {
        private final MachineEffect[] all;

        Effects(MachineEffect[] owned) {
            this.all = owned;
        }

        @Override
        public MachineEffect get(int place) {
            return all[place];
        }

        @Override
        public int size() {
            return all.length;
        }
    }
}
