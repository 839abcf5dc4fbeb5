package io.omerta.node.swarm;

import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.job.ProviderOrder;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.risk.ComplaintList;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The risks of a node on protocol v3. It is identity 0 and the steward, so it is listed. */
public final class TestRisks {
    private TestRisks() {}

    public static ProviderRisks open(Path folder, LongSupplier nowMillis, Consumer<String> warn) {
        SimulatedIdentities identities = new SimulatedIdentities(1);
        byte[] zeros = new byte[Hash.BYTES];
        NodeIdentity self =
                new NodeIdentity(identities.signer(0), new Sha256Hasher(), identities.verifier(), ByteString.of(zeros));
        ProviderRisks risks = new ProviderRisks(
                RuleSet.STANDARD, folder, self.peerId(), ComplaintList.Keys.of(self, Hash.of(zeros)), nowMillis, warn);
        risks.follow(Membership.under(Choice.of(new Appointment(self.peerId(), "key"))));
        return risks;
    }

    public static Preference preference(ProviderRisks risks) {
        return new Preference(ProviderOrder.BY_RISK, any -> true, BalancePrice.START, risks);
    }

    /** How far a provider has been blamed. */
    public static Blame blame(ProviderRisks risks, PeerId provider) {
        if (!risks.about(provider).isEmpty()) {
            return Blame.PUBLIC;
        }
        return failuresPermille(risks, provider) > 0 ? Blame.PRIVATE : Blame.NONE;
    }

    public static int failuresPermille(ProviderRisks risks, PeerId provider) {
        return risks.risks().apply(provider).failuresPermille();
    }
}
