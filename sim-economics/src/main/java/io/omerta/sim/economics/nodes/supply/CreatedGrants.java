package io.omerta.sim.economics.nodes.supply;

import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.economics.nodes.api.Account;
import io.omerta.sim.economics.nodes.api.Issuer;
import io.omerta.sim.economics.nodes.api.Supply;
import io.omerta.sim.economics.nodes.api.SupplySpec;
import java.util.LinkedHashMap;
import java.util.Map;

/** The supply of live nodes: an admission creates the member's grant, at once. */
public record CreatedGrants(long grantMicros) implements SupplySpec {
    @Override
    public Supply create(Issuer issuer) {
        Map<PeerId, Long> firstBalances = new LinkedHashMap<>();
        return new Supply() {
            @Override
            public void joined(Account account) {
                if (account.isFounder()) {
                    firstBalances.put(account.id(), account.holdingMicros());
                }
                if (account.isAdmitted()) {
                    admitted(account);
                }
            }

            @Override
            public void admitted(Account account) {
                issuer.mint(account, Math.max(0, grantMicros - firstBalances.getOrDefault(account.id(), 0L)));
            }
        };
    }
}
