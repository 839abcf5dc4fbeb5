package io.omerta.sim.network.session;

import io.omerta.protocol.money.Decline;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.session.check.Absences;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.network.session.check.Variables;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds out why a rental failed. A consumer only sees silence or a refusal; the simulator also knows the network and the provider. */
final class RentalFailures {

    private record Declined(PeerId consumer, Decline reason, long atNanos) {}

    private final Network network;
    private final SessionPopulation population;
    private final Absences absences;

    /** By provider, those of the last minute. */
    private final Map<Integer, List<Declined>> declined = new LinkedHashMap<>();

    private String wrongClock = "";

    RentalFailures(Network network, SessionPopulation population, Absences absences) {

        this.network = network;
        this.population = population;
        this.absences = absences;
    }

    void declined(int provider, PeerId consumer, Decline reason) {
        List<Declined> recent = declined.computeIfAbsent(provider, node -> new ArrayList<>());
        recent.removeIf(old -> old.consumer.equals(consumer) || !isRecent(old));
        recent.add(new Declined(consumer, reason, network.kernel().now()));
    }

    private boolean isRecent(Declined one) {
        return network.kernel().now() - one.atNanos < VirtualTime.MINUTE;
    }

    /** Why a consumer gives up its lock in this step. */
    String ofLock(SessionStep step) {
        String said = step.lockFailure();

        int provider = step.isOf("00@2") && Variables.of(step.machine(), "provider") instanceof PeerId peer
                ? population.addressOr(peer, -1)
                : -1;
        if (provider < 0 || !said.startsWith("the provider")) {
            return said;
        }
        if (absences.isAbsent(provider)) {
            return "the provider is offline";
        }
        if (!network.getsThrough(step.node(), provider) || !network.getsThrough(provider, step.node())) {
            return "a network fault separates consumer and provider";
        }
        return ofProvider(provider, step.peer()).orElse(said);
    }

    /** Why a provider has just refused a consumer, if that is known. */
    Optional<String> ofProvider(int provider, PeerId consumer) {
        int other = population.addressOr(consumer, provider);
        Optional<String> reason = declined.getOrDefault(provider, List.of()).stream()
                .filter(one -> one.consumer.equals(consumer) && isRecent(one))
                .map(one -> one.reason.text())
                .findFirst();
        // Clocks that differ can end a short rental before it begins.
        if (Math.abs(errorNanos(provider) - errorNanos(other)) >= VirtualTime.MINUTE && reason.isEmpty()) {
            int node = Math.abs(errorNanos(provider)) > Math.abs(errorNanos(other)) ? provider : other;
            wrongClock = "the clock of " + network.population().id(node) + " is "
                    + Math.round(Math.abs(errorNanos(node)) / 1e9) + " s " + (errorNanos(node) > 0 ? "fast" : "slow");
            return Optional.of(wrongClock);
        }
        return reason;
    }

    private long errorNanos(int node) {
        return network.clockNanos(node) - network.kernel().now();
    }

    List<Notice> notices() {
        return wrongClock.isEmpty()
                ? List.of()
                : List.of(Notice.warning(
                        WarningId.CLOCK_SKEW,
                        "clocks",
                        "rentals failed because " + wrongClock
                                + "; clocks must agree within a rental's length, and within a day"));
    }
}
