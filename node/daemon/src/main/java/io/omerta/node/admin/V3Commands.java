package io.omerta.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.account.Earnings;
import io.omerta.node.account.V3Payments;
import io.omerta.node.account.V3Wallet;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.api.Request;
import io.omerta.node.membership.V3Supply;
import io.omerta.node.membership.V3Witnesses;
import io.omerta.node.migration.V3Migration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;

/** The owner's requests that the ledger answers. */
final class V3Commands {
    private static final Map<Class<? extends Request>, BiFunction<AdministeredNode, Request, JsonNode>> ANSWERS =
            Map.ofEntries(
                    on(LedgerRequests.Pay.class, (node, request) -> new V3Payments(node).pay(request)),
                    on(
                            LedgerRequests.Payment.class,
                            (node, request) -> new V3Payments(node).payment(request.session())),
                    on(LedgerRequests.Payments.class, (node, request) -> new V3Wallet(node).payments(request.from())),
                    on(LedgerRequests.Earned.class, (node, request) -> Earnings.of(node)),
                    on(LedgerRequests.Wallet.class, (node, request) -> new V3Wallet(node).answer()),
                    on(LedgerRequests.Witnesses.class, (node, request) -> new V3Witnesses(node).answer(request)),
                    on(LedgerRequests.Supply.class, (node, request) -> new V3Supply(node).supply(request)),
                    on(LedgerRequests.Audit.class, (node, request) -> new V3Supply(node).audit(request)),
                    on(LedgerRequests.ForceRisk.class, (node, request) -> new V3Witnesses(node).risk(request)),
                    on(LedgerRequests.Migrate.class, V3Migration::answer));

    private V3Commands() {}

    private static <R extends Request> Map.Entry<Class<R>, BiFunction<AdministeredNode, Request, JsonNode>> on(
            Class<R> type, BiFunction<AdministeredNode, R, JsonNode> answer) {
        return Map.entry(type, (node, request) -> answer.apply(node, type.cast(request)));
    }

    static Set<Class<? extends Request>> requests() {
        return ANSWERS.keySet();
    }

    static JsonNode answer(AdministeredNode node, Request request) {
        return Objects.requireNonNull(ANSWERS.get(request.getClass())).apply(node, request);
    }
}
