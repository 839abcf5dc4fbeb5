package io.omerta.node.devnet;

import io.omerta.node.identity.NetworkKey;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Map;

/** What peers without a node around them begin with. The first is the steward. */
record FoundedChains(List<Chain> chains, NetworkTerms terms) {
    private static final long GRANT_MICROS = 1_000_000_000;

    /** @param parameters of the transactions, by name */
    static FoundedChains of(List<Signer> members, Map<String, Value> parameters) {
        return new FoundedChains(
                members.stream()
                        .map(member -> Chain.begin(System.currentTimeMillis(), member, new Sha256Hasher()))
                        .toList(),
                NetworkTerms.created(
                        appointment(members.get(0).peerId()), GRANT_MICROS, GracePeriod.DEFAULT, parameters));
    }

    private static Appointment appointment(PeerId steward) {
        return new Appointment(steward, new NetworkKey(new byte[NetworkKey.BYTES]).networkId());
    }

    /** Has the steward admit all, and waits until each knows every grant and the witnesses. */
    static void admit(List<Member> members) throws InterruptedException, StepFailedException {
        Member steward = members.get(0);
        members.forEach(member -> member.peer().command(new MemberCommand.Follow(appointment(steward.id())).toInput()));
        steward.peer().command(new MemberCommand.SetGrant(GRANT_MICROS).toInput());
        steward.peer()
                .command(
                        new MemberCommand.Admit(members.stream().map(Member::id).toList()).toInput());
        Owners owners = new Owners(members, 120_000);
        for (Member member : members) {
            owners.await(member.name() + " knows all members", () -> new LiveLedger(member.peer())
                    .read(own -> own.node().history().members().witnesses().size() > 1
                            && members.stream()
                                    .allMatch(each -> own.node()
                                                    .history()
                                                    .ledger()
                                                    .account(each.id())
                                                    .grantMicros()
                                            > 0)));
        }
    }
}
