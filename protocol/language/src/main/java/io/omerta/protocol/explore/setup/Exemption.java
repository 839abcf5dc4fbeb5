package io.omerta.protocol.explore.setup;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.Builtin;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.language.model.Term;
import io.omerta.protocol.language.model.Terms;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.language.tree.BinaryOperator;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.wire.Value;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The machines of a role of which an invariant asks nothing, such as those in other states where it says {@code ALL(Consumer, c =>
 * c.state != Consumer.LOCKED or ...)}. An invariant that held still holds after such a machine has joined, or a machine has become such
 * a one. What is not recognised exempts nobody. Not for use by several threads.
 */
public final class Exemption {
    // A reason has a bit for each of the first 63 variables whose being null is enough, or all bits if nothing is
    // needed.
    private static final long ALWAYS = -1;
    private static final long NEVER = 0;
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final ActorModel role;

    private final Term invariant;

    /** By state; found when a machine is first in it, since most runs see few of the states. */
    private final long[] reasons;

    public Exemption(Term invariant, ActorModel role) {
        this.role = role;
        this.invariant = invariant;
        this.reasons = new long[role.states().size()];
        Arrays.fill(reasons, UNKNOWN);
    }

    public boolean covers(MachineView machine) {
        long reason = reasons[machine.stateNumber()];
        if (reason == UNKNOWN) {
            reason = staysTrue(invariant, machine.state());
            reasons[machine.stateNumber()] = reason;
        }
        boolean isCovered = reason == ALWAYS;
        for (long left = reason; !isCovered && left != 0; left &= left - 1) {
            isCovered = machine.variable(Long.numberOfTrailingZeros(left)) instanceof Value.Absent;
        }
        return isCovered;
    }

    /** Why a term that was true wherever it was reached is still so, with one machine of the role in that state. */
    private long staysTrue(Term term, StateModel state) {
        if (!namesRole(term)) {
            return ALWAYS;
        }
        if (term instanceof Term.Binary binary) {
            return switch (binary.operator()) {
                case AND -> staysTrue(binary.left(), state) & staysTrue(binary.right(), state);
                case OR -> namesRole(binary.left()) ? NEVER : staysTrue(binary.right(), state);
                default -> NEVER;
            };
        }
        Term.Lambda each = ofAllInstances(term);
        if (each == null) {
            return NEVER;
        }
        boolean isOverRole = namesRole(Terms.parts(term).get(0));
        return staysTrue(each.body(), state) & (isOverRole ? isTrue(each.body(), each.parameter(), state) : ALWAYS);
    }

    /** Why a term is true and has no fault, whatever the other machines are, if a local is a machine in that state. */
    private static long isTrue(Term term, int local, StateModel state) {
        if (term instanceof Term.Binary binary) {
            long left = isTrue(binary.left(), local, state);
            long right = isTrue(binary.right(), local, state);
            return switch (binary.operator()) {
                case AND -> left & right;
                case OR -> hasNoFault(binary.left()) ? left | right : left;
                case EQUAL, NOT_EQUAL -> compares(binary, local, state);
                default -> NEVER;
            };
        }
        Term.Lambda each = ofAllInstances(term);
        return each == null ? NEVER : isTrue(each.body(), local, state);
    }

    private static long compares(Term.Binary comparison, int local, StateModel state) {
        if (!(comparison.left() instanceof Term.FieldOf field
                && field.target() instanceof Term.Local machine
                && machine.index() == local
                && comparison.right() instanceof Term.Constant constant)) {
            return NEVER;
        }
        boolean asksEqual = comparison.operator() == BinaryOperator.EQUAL;
        if (field.field() == PropertyScope.STATE_FIELD && constant.value() instanceof Value.EnumMember member) {
            return member.name().equals(state.name()) == asksEqual ? ALWAYS : NEVER;
        }
        int variable = field.field() - ActorModel.FIRST_VARIABLE;
        boolean hasBit = variable >= 0 && variable < Long.SIZE - 1 && isOptional(field);
        return hasBit && asksEqual && constant.value() instanceof Value.Absent ? 1L << variable : NEVER;
    }

    /** Of the fields of a view, only variables can be null. */
    private static boolean isOptional(Term.FieldOf field) {
        return field.target().type() instanceof Type.RecordOf view
                && view.record().fields().get(field.field()).optional();
    }

    /** The locals of the terms that are looked at here are machines, and have all their fields. */
    private static boolean hasNoFault(Term term) {
        return term instanceof Term.Binary binary
                && switch (binary.operator()) {
                    case AND, OR -> hasNoFault(binary.left()) && hasNoFault(binary.right());
                    case EQUAL, NOT_EQUAL -> binary.left() instanceof Term.FieldOf field
                            && field.target() instanceof Term.Local
                            && binary.right() instanceof Term.Constant constant
                            && (field.field() == PropertyScope.STATE_FIELD || constant.value() instanceof Value.Absent);
                    default -> false;
                };
    }

    /** What {@code ALL} says of each machine of some role, or null if the term is another. */
    private static Term.@Nullable Lambda ofAllInstances(Term term) {
        return term instanceof Term.CallBuiltin call
                        && call.builtin() == Builtin.ALL
                        && call.arguments().get(0) instanceof Term.Instances
                        && call.arguments().get(1) instanceof Term.Lambda each
                ? each
                : null;
    }

    private boolean namesRole(Term term) {
        return term instanceof Term.Instances instances
                ? instances.actor().name().equals(role.name())
                : Terms.parts(term).stream().anyMatch(this::namesRole);
    }
}
