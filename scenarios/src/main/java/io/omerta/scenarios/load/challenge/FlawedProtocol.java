package io.omerta.scenarios.load.challenge;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.transaction.ChangedTransactions;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.scenarios.load.session.ProtocolChanges;
import io.omerta.scenarios.load.session.ProtocolParameters;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Flaw;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The transactions with a scenario's changes and parameters, and with planted flaws. */
record FlawedProtocol(ChangedTransactions base, Map<String, ProtocolParameters.Given> parameters)
        implements Challenge.Protocol {
    static final FlawedProtocol SHIPPED = new FlawedProtocol(ChangedTransactions.NONE, Map.of());

    private record Version(
            ChangedTransactions base, Map<String, ProtocolParameters.Given> parameters, List<Flaw.Patch> patches) {}

    private static final Map<Version, List<TransactionSpec>> COMPILED =
            Collections.synchronizedMap(new RecentlyUsed<>(16));

    @Override
    public List<TransactionSpec> with(List<Flaw> planted) {
        Version version = new Version(
                base,
                parameters,
                planted.stream()
                        .distinct()
                        .flatMap(flaw -> flaw.patch().stream())
                        .toList());
        return COMPILED.computeIfAbsent(version, FlawedProtocol::compile);
    }

    @Override
    public Challenge.Protocol unchanged() {
        return new FlawedProtocol(ChangedTransactions.NONE, parameters);
    }

    private static List<TransactionSpec> compile(Version version) {
        ChangedTransactions changed;
        try {
            changed = patched(version.base(), version.patches());
        } catch (IllegalArgumentException rewritten) {
            // The scenario has changed the very text of the defence. Its control is then that of the built-in protocol.
            changed = patched(ChangedTransactions.NONE, version.patches());
        }
        return ProtocolParameters.compile(
                        ProtocolChanges.checked(changed), version.parameters(), ShippedTransactions.values().length)
                .known();
    }

    private static ChangedTransactions patched(ChangedTransactions base, List<Flaw.Patch> patches) {
        ChangedTransactions changed = base;
        for (Flaw.Patch patch : patches) {
            changed = changed.with(patch.transaction(), patch.text(), patch.other());
        }
        return changed;
    }
}
