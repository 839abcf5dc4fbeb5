package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Payment;
import io.omerta.protocol.v3.ledger.Fact.Repeat;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A line of the reference model's vectors: a history, and its expected ledger and firm ledger. */
record Vector(long seed, LedgerTerms terms, Members members, List<Fact> facts, Expected ledger, Expected firm) {
    /** Balances omit zeros. */
    record Expected(Map<PeerId, Long> balances, Map<PeerId, Hash> heads, Map<PeerId, Long> counted, Audit sums) {
        static Expected of(Ledger ledger, LedgerTerms terms) {
            Expected found = new Expected(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), Audit.of(ledger, terms));
            ledger.accounts().forEach((id, account) -> {
                if (account.balanceMicros() != 0) {
                    found.balances.put(id, account.balanceMicros());
                }
                if (account.head() != null) {
                    found.heads.put(id, account.head());
                    found.counted.put(id, account.counted());
                }
            });
            return found;
        }
    }

    static Vector of(Json json) {
        Json list = json.get("members");
        List<Fact> facts = json.get("statements").list(Vector::fact);
        return new Vector(
                json.get("seed").number(),
                new LedgerTerms(
                        json.get("fee").number(), List.of(), base(json.fields().get("base"))),
                new Members(
                        list.get("steward").peer(),
                        list.get("witnesses").list(Json::peer),
                        list.get("max_grant").number(),
                        list.get("pinned").list(Json::id)),
                facts,
                expected(json.get("ledger")),
                expected(json.get("firm")));
    }

    static PeerId peer(String name) {
        return PeerId.of(Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), 32));
    }

    /** The model's base names neither last locks nor previous ones, so an id stands in that no statement has. */
    private static @Nullable Base base(@Nullable Json json) {
        Hash unknown = Hash.ofWords(1, 1, 1, 1);
        return json == null
                ? null
                : new Base(
                        json.get("accounts")
                                .list(row -> new Base.Opening(
                                        row.get("account").peer(),
                                        unknown,
                                        row.get("balance").number(),
                                        row.get("grant_had").number())),
                        json.get("locks")
                                .list(row -> new Base.OpenLock(
                                        new Lock(
                                                row.get("id").id(),
                                                row.get("account").peer(),
                                                unknown,
                                                row.get("payee").peer(),
                                                row.get("amount").number(),
                                                0),
                                        row.get("paid").number())));
    }

    static Expected expected(Json json) {
        return new Expected(
                json.get("balances").byPeer(Json::number),
                json.get("heads").byPeer(Json::id),
                json.get("counted").byPeer(Json::number),
                new Audit(
                        new BigInteger(json.get("grants").text()),
                        new BigInteger(json.get("locks_and_fees").text())));
    }

    static Fact fact(Json json) {
        Hash id = json.get("id").id();
        return switch (json.get("type").text()) {
            case "admission" ->
                new Admission(
                        id,
                        json.get("steward").peer(),
                        json.previous(),
                        json.get("member").peer(),
                        json.get("grant").number());
            case "addition" ->
                new Fact.Addition(
                        id,
                        json.get("steward").peer(),
                        json.previous(),
                        json.get("member").peer(),
                        json.get("total").number());
            case "seal" ->
                new Seal(
                        id,
                        json.get("steward").peer(),
                        json.previous(),
                        json.get("ids").list(Json::id));
            case "testimony" ->
                new Testimony(id, json.get("witness").peer(), json.get("ids").list(Json::id));
            case "outcome" ->
                new Outcome(
                        id, (Lock) entry(json.get("lock")), json.get("total").number());
            default -> entry(json);
        };
    }

    private static Entry entry(Json json) {
        Hash id = json.get("id").id();
        PeerId account = json.get("account").peer();
        long amount = json.get("amount").number();
        return switch (json.get("kind").text()) {
            case "pay" ->
                new Payment(id, account, json.previous(), json.get("payee").peer(), amount, request(json));
            case "lock" ->
                new Lock(id, account, json.previous(), json.get("payee").peer(), amount, 0);
            case "repeat" -> new Repeat(id, account, json.previous(), entry(json.get("repeats")));
            default -> new TopUp(id, account, json.previous(), json.get("lock").id(), amount);
        };
    }

    private static @Nullable Hash request(Json payment) {
        Json request = payment.fields().get("request");
        return request == null || request.text().isEmpty() ? null : request.id();
    }
}
