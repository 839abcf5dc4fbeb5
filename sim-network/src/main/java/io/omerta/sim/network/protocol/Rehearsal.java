package io.omerta.sim.network.protocol;

import io.omerta.protocol.explore.setup.Cast;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.machine.MachineSpec;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.fault.NodeSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A session whose members are not known yet, to find out whether calls can be understood.
 *
 * @param words that stand for numbers
 */
record Rehearsal(TransactionSpec transaction, Map<String, Seats> roles, Set<String> words) implements Cast {
    private static final int UNKNOWN = -1;
    private static final PeerId ANYBODY = PeerId.of(new byte[PeerId.BYTES]);

    private static int members(@Nullable Seats seats) {
        if (seats instanceof Seats.Drawn drawn) {
            return drawn.count();
        }
        if (seats instanceof Seats.Fixed fixed) {
            return fixed.nodes() instanceof NodeSelector.Ids ids
                    ? ids.ids().size()
                    : fixed.nodes() instanceof NodeSelector.Count count ? count.count() : UNKNOWN;
        }
        return 0;
    }

    @Override
    public @Nullable PeerId member(String name) {
        int bracket = name.indexOf('[');
        String role = bracket < 0 ? name : name.substring(0, bracket);
        int members = members(roles.get(role));
        if (bracket < 0) {
            return members == 1 || members == UNKNOWN ? ANYBODY : null;
        }
        int place = Integer.parseInt(name.substring(bracket + 1, name.length() - 1));
        return place >= 1 && (members == UNKNOWN || place <= members) ? ANYBODY : null;
    }

    @Override
    public List<String> members() {
        List<String> names = new ArrayList<>();
        roles.forEach((role, seats) -> {
            int members = members(seats);
            if (members != 0) {
                names.add(
                        members == 1
                                ? role
                                : role + "[1]" + (members == UNKNOWN ? " ..." : " to " + role + "[" + members + "]"));
            }
        });
        return names;
    }

    @Override
    public @Nullable List<PeerId> role(String name) {
        for (MachineSpec machine : transaction.machines()) {
            if (machine.model().name().equals(name)) {
                return List.of(ANYBODY);
            }
        }
        return null;
    }

    @Override
    public @Nullable Value usual(String name, Type type) {
        return type == Type.Scalar.HASH ? Hash.of(new byte[Hash.BYTES]) : null;
    }

    @Override
    public @Nullable Value word(String word, Type type) {
        return type instanceof Type.Scalar scalar && scalar.isInteger() && words.contains(word)
                ? new Value.Int(0)
                : null;
    }
}
