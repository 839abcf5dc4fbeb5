package io.omerta.sim.network.protocol;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.explore.setup.PropertyScope;
import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.PropertyModel;
import io.omerta.protocol.machine.Fault;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.PropertySpec;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.sim.network.session.check.DeclaredProperties;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What must hold of the machines that keep to the protocol: the properties that the file declares, and that no step fails.
 */
final class Properties {
    /** An invariant, after every step that touches what it looks at. */
    private record Always(PropertySpec property, DeclaredProperties steps) {}

    /** What must hold once some time of a session has passed, and ever after. */
    private static final class Eventually {
        private final PropertySpec property;
        private long checked;
        private long violations;
        private String first = "";

        Eventually(PropertySpec property) {
            this.property = property;
        }
    }

    private final Hasher hasher;
    private final Verifier verifier;
    private final boolean[] lies;
    private final List<Always> always = new ArrayList<>();
    private final List<Eventually> eventually = new ArrayList<>();
    private final boolean readsUp;
    private long steps;
    private long faults;

    /** The sessions of the first fault and of each invariant's first violation. */
    private final List<Session> blamed = new ArrayList<>();

    private String firstFault = "";

    /** @param lies which nodes do not keep to the protocol */
    Properties(TransactionSpec transaction, Hasher hasher, Verifier verifier, boolean[] lies) {
        this.hasher = hasher;
        this.verifier = verifier;
        this.lies = lies;
        this.readsUp = readsUp(transaction);
        for (PropertySpec property : transaction.properties()) {
            if (property.model().deadline() != null) {
                eventually.add(new Eventually(property));
            } else {
                TransactionSpec alone =
                        transaction.withProperties(List.of(property.model().name()));
                always.add(new Always(property, new DeclaredProperties(List.of(alone), hasher, verifier, 1)));
            }
        }
    }

    private static boolean readsUp(TransactionSpec transaction) {
        List<ActorModel> actors = transaction.model().actors();
        PropertyScope scope = new PropertyScope(actors);
        transaction.properties().forEach(property -> scope.add(property.model().condition()));
        return actors.stream()
                .anyMatch(actor -> scope.of(actor.name()).isOfEverything()
                        || scope.of(actor.name())
                                .fields()
                                .contains(ActorModel.FIRST_VARIABLE
                                        + actor.variables().size()));
    }

    /** A member has gone down or come up, which can violate a property without a step. */
    void upChanged(Member member, long nowNanos) {
        if (!readsUp) {
            return;
        }
        for (Always each : always) {
            each.steps()
                    .findings()
                    .expect(
                            holds(each.property(), member.session),
                            nowNanos,
                            () -> each.property().model().name() + " after node " + member.node
                                    + (member.up ? " restarted" : " crashed") + " in session " + member.session.number);
        }
        passed(member.session, nowNanos, false);
    }

    /** Names a session by its number where the description of a step has its hash. */
    private String numbered(String text) {
        String result = text;
        for (Session session : blamed) {
            result = result.replace(session.id.toString(), "in session " + session.number);
        }
        return result;
    }

    /** How long after the beginning of a session something must hold, nanoseconds; each time once. */
    List<Long> deadlinesNanos() {
        return eventually.stream()
                .map(each -> each.property.deadlineMillis() * 1_000_000)
                .distinct()
                .toList();
    }

    /** A machine that keeps to the protocol took an input. */
    void stepped(Session session, SessionStep step) {
        steps++;
        for (MachineEffect effect : step.effects()) {
            if (effect instanceof MachineEffect.Faulted faulted) {
                fault(session, step, faulted.fault());
            }
        }
        for (Always each : always) {
            boolean held = each.steps().findings().violations() == 0;
            each.steps().stepped(step);
            if (held && each.steps().findings().violations() > 0) {
                blamed.add(session);
            }
        }
        passed(session, step.timeNanos(), false);
    }

    /**
     * Machines have taken up a session, or one has anew: an invariant may be false though no step has touched it. That it is true
     * here is no check, so that one that nothing ever touches is not said to have held.
     */
    void begun(Session session, long nowNanos) {
        for (Always each : always) {
            if (!holds(each.property(), session)) {
                each.steps()
                        .findings()
                        .expect(
                                false,
                                nowNanos,
                                () -> each.property().model().name() + " when state machines start session "
                                        + session.number);
            }
        }
    }

    private boolean holds(PropertySpec property, Session session) {
        return property.evaluate(session.honest(lies), hasher, verifier) instanceof PropertySpec.Verdict.Holds;
    }

    private void fault(Session session, SessionStep step, Fault fault) {
        if (faults++ == 0) {
            blamed.add(session);
            firstFault = at(step.timeNanos()) + step + ": " + fault;
        }
    }

    /**
     * Looks at what must hold by now.
     *
     * @param isLast whether the session stays as it is for ever
     */
    void passed(Session session, long nowNanos, boolean isLast) {
        for (Eventually each : eventually) {
            if (isLast || nowNanos - session.begunNanos > each.property.deadlineMillis() * 1_000_000) {
                each.checked++;
                if (!holds(each.property, session) && each.violations++ == 0) {
                    each.first = at(nowNanos) + "session " + session.number;
                }
            }
        }
    }

    private static String at(long nanos) {
        return String.format(Locale.ROOT, "at %.3f s: ", nanos / 1e9);
    }

    List<Check> checks() {
        List<Check> checks = new ArrayList<>();
        for (Always each : always) {
            var findings = each.steps().findings();
            checks.add(check(
                    each.property().model(), findings.checked(), findings.violations(), numbered(findings.first())));
        }
        for (Eventually each : eventually) {
            checks.add(check(each.property.model(), each.checked, each.violations, each.first));
        }
        checks.add(new Check(
                "protocol.no-fault",
                "no state machine fails in a step",
                faults == 0,
                faults == 0
                        ? steps + " steps"
                        : faults + " errors in " + steps + " steps; first " + numbered(firstFault),
                steps > 0));
        return checks;
    }

    private static Check check(PropertyModel model, long checked, long violations, String first) {
        String statement = model.description().isEmpty() ? model.name() : model.name() + ": " + model.description();
        return new Check(
                "protocol." + model.name(),
                statement,
                violations == 0,
                violations == 0 ? checksText(model, checked) : Findings.text(violations, checked, first),
                checked > 0);
    }

    private static String checksText(PropertyModel model, long checked) {
        return checked == 0 && model.deadline() == null
                ? "0 checks, since no honest step touched a state or variable that it reads; add a call that leads to one"
                : checked + " checks";
    }
}
