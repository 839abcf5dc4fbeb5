package io.omerta.protocol.machine;

import io.omerta.protocol.wire.Value;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The instances of each role as a value, made when a property asks for that role. Used again for the next property. */
@SuppressWarnings("NullAway.Init") // asked only after it was turned to a property
final class RoleViews extends AbstractList<Value> {
    private List<MachineSpec> machines;
    private Node at;
    private Map<String, List<Instance>> instances;
    private int @Nullable [][] visible;
    private @Nullable Value[] made = {};

    /** See {@link PropertyEvaluator#evaluate}. */
    RoleViews of(List<MachineSpec> roles, Map<String, List<Instance>> byRole, int @Nullable [][] read) {
        machines = roles;

        instances = byRole;
        visible = read;
        if (made.length < roles.size()) {
            made = new Value[roles.size()];
        }
        Arrays.fill(made, null);
        return this;
    }

    /** @param condition what a view that is too large for a value is a fault of */
    RoleViews in(Node condition) {
        at = condition;
        return this;
    }

    @Override
    public Value get(int role) {
        Value list = made[role];
        if (list == null) {
            MachineSpec machine = machines.get(role);
            List<Instance> ofRole = instances.getOrDefault(machine.model().name(), List.of());
            Value[] views = new Value[ofRole.size()];
            for (int i = 0; i < views.length; i++) {
                views[i] = ofRole.get(i).view(machine, visible == null ? null : visible[role], at);
            }
            list = CompositeNode.list(at, views);
            made[role] = list;
        }
        return list;
    }

    @Override
    public int size() {
        return machines.size();
    }
}
