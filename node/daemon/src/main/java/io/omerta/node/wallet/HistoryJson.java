package io.omerta.node.wallet;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.peer.v3.StoredHistory;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes all statements and both ledgers as one JSON object, in the form that members.md describes and the Python checker reads. Ids
 * are hexadecimal, so they sort as in the node. Only one statement at a time is in the heap.
 */
public final class HistoryJson {
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            // A failure must not leave a shorter history that looks whole.
            .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
            .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
            .build();

    private HistoryJson() {}

    /** @param progress is called after each statement */
    public static void write(StoredHistory stored, OutputStream out, Runnable progress) throws IOException {
        History history = stored.history();
        try (JsonGenerator json = JSON.createGenerator(out)) {
            json.writeStartObject();
            json.writeNumberField("fee", history.terms().feeMicros());
            json.writePOJOField("base", base(history.terms().base()));
            json.writePOJOField("members", members(history.members()));
            json.writePOJOField(
                    "terms",
                    history.offices().path().stream().map(HistoryJson::term).toList());
            json.writePOJOField("ledger", ledger(history.ledger()));
            json.writePOJOField("firm", ledger(history.firm()));
            json.writeArrayFieldStart("statements");
            stored.forEach((kind, fact) -> {
                try {
                    json.writeRaw('\n');
                    json.writeTree(statement(kind, fact));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                progress.run();
            });
            json.writeEndArray();
            json.writeEndObject();
            json.writeRaw('\n');
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static @Nullable ObjectNode base(@Nullable Base base) {
        if (base == null) {
            return null;
        }
        ObjectNode json = JSON.createObjectNode();
        ArrayNode accounts = json.putArray("accounts");
        base.accounts()
                .forEach(opening -> accounts.addObject()
                        .put("account", opening.account().toHex())
                        .put("balance", opening.balanceMicros())
                        .put("grant_had", opening.grantHadMicros()));
        ArrayNode locks = json.putArray("locks");
        base.locks()
                .forEach(open -> locks.addObject()
                        .put("id", open.lock().id().toHex())
                        .put("account", open.lock().account().toHex())
                        .put("payee", open.lock().payee().toHex())
                        .put("amount", open.lock().amountMicros())
                        .put("paid", open.paidMicros()));
        return json;
    }

    private static ObjectNode members(Members members) {
        ObjectNode json =
                JSON.createObjectNode().put("steward", members.steward().toHex());
        members.witnesses().stream().map(PeerId::toHex).sorted().forEach(json.putArray("witnesses")::add);
        return json.put("max_grant", members.grantMicros()).set("pinned", ids(members.pinned()));
    }

    /** The stored figures. Nothing is added up from the statements, since that is the checker's work. */
    private static ObjectNode ledger(Ledger ledger) {
        ObjectNode json = JSON.createObjectNode();
        ObjectNode balances = json.putObject("balances");
        ObjectNode heads = json.putObject("heads");
        ObjectNode counted = json.putObject("counted");
        BigInteger created = BigInteger.ZERO;
        BigInteger free = BigInteger.ZERO;
        for (Map.Entry<PeerId, Account> row : new TreeMap<>(ledger.accounts()).entrySet()) {
            String id = row.getKey().toHex();
            Account account = row.getValue();
            if (account.balanceMicros() != 0) {
                balances.put(id, account.balanceMicros());
            }
            if (account.head() != null) {
                heads.put(id, hex(account.head()));
                counted.put(id, account.counted());
            }
            created = created.add(BigInteger.valueOf(account.grantMicros() + account.carriedMicros()));
            free = free.add(BigInteger.valueOf(account.balanceMicros()));
        }
        return json.put("locks_and_fees", created.subtract(free)).put("grants", created);
    }

    private static ObjectNode statement(Kind kind, Fact fact) {
        return switch (fact) {
            case Fact.Entry entry -> begin("entry", fact).setAll(entry(entry));
            case Fact.Outcome outcome ->
                begin("outcome", fact)
                        .put("kind", kind == Kind.RELEASE ? "release" : "closing")
                        .put("total", outcome.totalMicros())
                        .set("lock", entry(outcome.lock()));
            case Fact.Testimony testimony ->
                begin("testimony", fact)
                        .put("witness", testimony.witness().toHex())
                        .put("term", hex(testimony.term()))
                        .set("ids", ids(testimony.ids()));
            case Fact.Admission admission -> admission(admission);
            case Fact.Addition addition ->
                act("addition", addition)
                        .put("member", addition.member().toHex())
                        .put("total", addition.totalMicros());
            case Fact.Removal removal ->
                act("removal", removal).put("member", removal.member().toHex()).put("expels", removal.isExpulsion());
            case Fact.KeyChange change ->
                act("key-change", change).put("key", change.key().id());
            case Fact.Seal seal -> act("seal", seal).set("ids", ids(seal.ids()));
            case Fact.Roster list ->
                begin("member-list", fact).put("number", list.number()).set("members", peers(list.listed()));
            case Fact.Term term ->
                needing("term", term).put("signer", term.signer().toHex()).setAll(term(term));
            case Fact.SignOff off ->
                needing("sign-off", off)
                        .put("witness", off.witness().toHex())
                        .put("term", hex(off.successor()))
                        .put("whole", off.isWhole())
                        .set("ids", ids(off.ids()));
            case Fact.Opening opening ->
                needing("opening", opening)
                        .put("steward", opening.steward().toHex())
                        .put("term", hex(opening.term()))
                        .set("pinned", ids(opening.pinned()));
            case Fact.Batch batch ->
                needing("batch", batch).put("signer", batch.signer().toHex()).set("pinned", ids(batch.pinned()));
            case Fact.Follow follow ->
                begin("follow", fact)
                        .put("member", follow.member().toHex())
                        .put("term", hex(follow.term()))
                        .put("chosen", follow.chosenMillis());
        };
    }

    private static ObjectNode term(Fact.Term term) {
        return JSON.createObjectNode()
                .put("id", hex(term.id()))
                .put("prev", hex(term.previous()))
                .put("steward", term.steward().toHex())
                .put("forced", term.isForced())
                .set("witnesses", peers(term.witnesses()));
    }

    private static ObjectNode needing(String type, Fact.OfOffice fact) {
        return begin(type, fact)
                .set(
                        "needs",
                        ids(Stream.concat(fact.needs().offices().stream(), fact.needs().money().stream())
                                .toList()));
    }

    private static ArrayNode peers(List<PeerId> peers) {
        ArrayNode json = JSON.createArrayNode();
        peers.forEach(peer -> json.add(peer.toHex()));
        return json;
    }

    private static ObjectNode entry(Fact.Entry entry) {
        ObjectNode json = JSON.createObjectNode()
                .put("id", entry.id().toHex())
                .put("account", entry.account().toHex())
                .put("prev", hex(entry.previous()))
                .put("kind", "")
                .put("payee", "")
                .put("amount", 0)
                .put("due", 0)
                .put("lock", "")
                .putNull("repeats")
                .put("request", entry instanceof Fact.Payment payment ? hex(payment.request()) : null);
        if (entry instanceof Fact.Payment payment) {
            return json.put("kind", "pay").put("payee", payment.payee().toHex()).put("amount", payment.amountMicros());
        } else if (entry instanceof Fact.Lock lock) {
            return json.put("kind", "lock")
                    .put("payee", lock.payee().toHex())
                    .put("amount", lock.amountMicros())
                    .put("due", lock.dueSeconds());
        } else if (entry instanceof Fact.TopUp topUp) {
            return json.put("kind", "top-up").put("amount", topUp.totalMicros()).put("lock", hex(topUp.lock()));
        }
        return json.put("kind", "repeat").set("repeats", entry(entry.origin()));
    }

    private static ObjectNode admission(Fact.Admission admission) {
        ObjectNode json = act("admission", admission)
                .put("member", admission.member().toHex())
                .put("grant", admission.grantMicros());
        PolicyNote note = admission.note();
        if (note != null) {
            json.putObject("policy")
                    .put("day", note.day())
                    .put("raises", note.isRaise())
                    .put("cause", note.cause().name().toLowerCase(Locale.ROOT))
                    .put("median", note.medianMicros());
        }
        return json;
    }

    private static ObjectNode act(String type, Fact.StewardAct act) {
        return begin(type, act)
                .put("steward", act.steward().toHex())
                .put("prev", hex(act.previous()))
                .put("witnessed", act.isWitnessed());
    }

    private static ObjectNode begin(String type, Fact fact) {
        return JSON.createObjectNode().put("type", type).put("id", fact.id().toHex());
    }

    private static ArrayNode ids(List<Hash> ids) {
        ArrayNode json = JSON.createArrayNode();
        ids.forEach(id -> json.add(id.toHex()));
        return json;
    }

    private static @Nullable String hex(@Nullable Hash id) {
        return id == null ? null : id.toHex();
    }
}
