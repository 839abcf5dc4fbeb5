package io.omerta.sim.network.session.check;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.explore.setup.Exemption;
import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.machine.Execution;
import io.omerta.protocol.machine.PropertyEvaluator;
import io.omerta.protocol.machine.PropertySpec;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The invariants that protocol files declare, over all honest machines of a session, after every step of one of them that
 * touches what they look at. They verify many signatures: at scale only some of the sessions may be looked at, chosen by
 * their ids.
 */
public final class DeclaredProperties implements SessionCheck {
    private record Invariant(PropertySpec property, Sight sight, Exemption exemption) {}

    /**
     * @param sight of all invariants together
     * @param visible the variables that they read, of each role of the transaction
     */
    private record Role(Sight sight, List<Invariant> invariants, int[][] visible) {}

    /** By transaction and name. */
    private final Map<String, Map<String, Role>> roles = new LinkedHashMap<>();

    private final PropertyEvaluator evaluator;
    private final int oneIn;
    private final boolean remembers;
    private final Findings findings = new Findings();

    /** @param oneIn of how many sessions one is looked at, at least 1 */
    public DeclaredProperties(List<TransactionSpec> transactions, Hasher hasher, Verifier verifier, int oneIn) {
        this(transactions, hasher, verifier, oneIn, Execution.ADAPTIVE);
    }

    public DeclaredProperties(
            List<TransactionSpec> transactions, Hasher hasher, Verifier verifier, int oneIn, Execution execution) {
        transactions.forEach(transaction -> roles.put(transaction.model().id().intern(), rolesOf(transaction)));
        this.evaluator = new PropertyEvaluator(hasher, verifier, execution);
        this.oneIn = oneIn;
        this.remembers = execution != Execution.INTERPRETED;
    }

    private static Map<String, Role> rolesOf(TransactionSpec transaction) {
        List<ActorModel> actors = transaction.model().actors();
        List<PropertySpec> invariants = transaction.properties().stream()
                .filter(property -> property.model().deadline() == null)
                .toList();
        List<Sight> together = Sight.of(invariants, actors);
        int[][] visible = together.stream().map(sight -> sight.variables).toArray(int[][]::new);
        List<List<Sight>> sights = invariants.stream()
                .map(invariant -> Sight.of(List.of(invariant), actors))
                .toList();
        Map<String, Role> byName = new LinkedHashMap<>();
        for (int role = 0; role < actors.size(); role++) {
            List<Invariant> ofRole = new ArrayList<>();
            for (int i = 0; i < invariants.size(); i++) {
                PropertySpec invariant = invariants.get(i);
                ofRole.add(new Invariant(
                        invariant,
                        sights.get(i).get(role),
                        new Exemption(invariant.model().condition(), actors.get(role))));
            }
            byName.put(actors.get(role).name().intern(), new Role(together.get(role), ofRole, visible));
        }
        return byName;
    }

    @Override
    public String id() {
        return "declared-invariants";
    }

    @Override
    public String statement() {
        return "every invariant of the protocol files holds after every step"
                + (oneIn == 1 ? "" : ", in one of " + oneIn + " sessions");
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public boolean applies() {
        return oneIn > 1 || findings.checked() > 0;
    }

    @Override
    public String idle() {
        return findings.checked() == 0 ? "no session was sampled" : "";
    }

    @Override
    public Interest interest(String transaction, ActorModel actor) {
        Role role = role(transaction, actor.name());
        return role == null ? Interest.NONE : role.sight.interest();
    }

    private @Nullable Role role(String transaction, String name) {
        return roles.getOrDefault(transaction, Collections.emptyMap()).get(name);
    }

    @Override
    public void stepped(SessionStep step) {
        Role role = role(step.key().transaction(), step.key().role());
        if (role == null || !isLookedAt(step.key().session())) {
            return;
        }
        boolean isFirst = true;
        for (int i = 0; i < role.invariants.size(); i++) {
            Invariant invariant = role.invariants.get(i);
            if (!invariant.sight.isTouchedBy(step)) {
                continue;
            }
            if (heldBefore(step) && invariant.exemption.covers(step.machine())) {
                findings.held(1);
                continue;
            }
            PropertySpec.Verdict verdict = isFirst
                    ? evaluator.evaluate(invariant.property, step.session().get(), role.visible)
                    : evaluator.evaluateAlso(invariant.property);
            isFirst = false;
            if (verdict instanceof PropertySpec.Verdict.Holds) {
                findings.held(1);
            } else {
                findings.expect(
                        false,
                        step.timeNanos(),
                        () -> invariant.property.model().name() + " after " + step);
            }
        }
    }

    /** Whether all invariants are known to have held before a step. The interpreter takes nothing for known. */
    private boolean heldBefore(SessionStep step) {
        return remembers
                && findings.violations() == 0
                && step.session() instanceof SessionBook.Group group
                && group.hasOnlyGrown();
    }

    private boolean isLookedAt(Hash session) {
        if (oneIn == 1) {
            return true;
        }
        byte[] bytes = session.toByteArray();
        int word = (bytes[0] & 0xff) << 16 | (bytes[1] & 0xff) << 8 | bytes[2] & 0xff;
        return word % oneIn == 0;
    }
}
