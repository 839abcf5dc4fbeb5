package io.omerta.sim.economics.nodes.supply;

import io.omerta.protocol.supply.Admitted;
import io.omerta.protocol.supply.Grant;
import io.omerta.sim.economics.nodes.api.Account;
import io.omerta.sim.economics.nodes.api.Issuer;
import io.omerta.sim.economics.nodes.api.Supply;
import io.omerta.sim.economics.nodes.api.SupplySpec;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stewards that pay each admitted member the {@link Grant} of live nodes. Whoever pays a member's first portion pays the rest. */
final class Grants implements Supply {
    /** @param reserveMicros of all stewards together; null for the default */
    record Spec(long grantMicros, int stewards, @Nullable Long reserveMicros) implements SupplySpec {
        @Override
        public Supply create(Issuer issuer) {
            return new Grants(this, issuer);
        }
    }

    private static final class Entry {
        final Account member;
        long receivedMicros;
        long paidSeconds = Admitted.NEVER;

        @Nullable
        Account steward;

        Entry(Account member) {
            this.member = member;
            this.receivedMicros = member.isFounder() ? member.holdingMicros() : 0;
        }
    }

    private final Grant grant;
    private final Issuer issuer;
    private final List<Account> stewards;

    /** Admitted members that have not had their whole grant. Founders are here before admission, since their first balance counts. */
    private final List<Entry> owed = new ArrayList<>();

    private Grants(Spec spec, Issuer issuer) {
        this.grant = new Grant(spec.grantMicros());
        this.issuer = issuer;
        this.stewards = Reserve.appoint(issuer, spec.stewards(), spec.reserveMicros());
    }

    @Override
    public boolean admits() {
        return stewards.stream().anyMatch(Account::isOnline);
    }

    @Override
    public void joined(Account account) {
        if (account.isAdmitted() || account.isFounder()) {
            owed.add(new Entry(account));
        }
    }

    @Override
    public void admitted(Account account) {
        if (!account.isFounder()) {
            owed.add(new Entry(account));
        }
    }

    @Override
    public void day() {
        owed.removeIf(entry -> !entry.member.isOnline() || grant.owedMicros(entry.receivedMicros) == 0);
        for (Account steward : stewards) {
            if (steward.isOnline() && !owed.isEmpty()) {
                pay(steward);
            }
        }
        Collections.rotate(stewards, 1);
    }

    @Override
    public List<Notice> notices() {
        boolean isEmpty = admits()
                && stewards.stream()
                        .filter(Account::isOnline)
                        .allMatch(steward -> steward.holdingMicros() < Grant.PORTION_MICROS + issuer.depositMicros());
        return isEmpty
                        && owed.stream()
                                .anyMatch(entry ->
                                        entry.member.isAdmitted() && grant.owedMicros(entry.receivedMicros) > 0)
                ? List.of(Notice.warning(
                        WarningId.MARKET_SHORTAGE,
                        "economy.supply.reserve",
                        "the reserve ran out before every admitted member had its grant; raise economy.supply.reserve"))
                : List.of();
    }

    private void pay(Account steward) {
        long now = issuer.nowSeconds();
        long reserve = issuer.spendableMicros(steward);
        for (Entry entry : owed) {
            if (!entry.member.isAdmitted()
                    || !entry.member.isConnected()
                    || (entry.steward != null && !entry.steward.equals(steward))) {
                continue;
            }
            long micros = grant.dueMicros(entry.receivedMicros, entry.paidSeconds, reserve, now);
            if (micros > 0 && issuer.give(steward, entry.member, micros)) {
                reserve -= micros + issuer.depositMicros();
                entry.receivedMicros += micros;
                entry.paidSeconds = now;
                entry.steward = steward;
            }
        }
    }
}
