package io.omerta.protocol.peer;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.risk.Audit;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;

/**
 * What a peer with money of version 2 begins by itself: every hour it asks its witnesses whether they are there, before it needs
 * them, and gathers what others hold of one peer that it believes, before it relies on him. After a nap it asks those that it
 * believes about what it has missed.
 */
final class V2Checkups {
    private static final long HOUR_MILLIS = 3_600_000;

    private static final HashDomain SALT = HashDomain.of("omerta.peer.checkup");

    private final NodeIdentity identity;
    private final boolean checksHealth;
    private final boolean audits;
    private final boolean asks;
    private final boolean isQuiet;
    private long lastHour;

    /** @param isQuiet whether an audit that finds nothing leaves the chain as it is */
    V2Checkups(NodeIdentity identity, List<TransactionSpec> transactions, boolean isQuiet) {
        this.isQuiet = isQuiet;
        this.identity = identity;
        this.checksHealth = transactions.stream().anyMatch(ShippedTransactions.WITNESS_HEALTH::is);
        this.audits = transactions.stream().anyMatch(ShippedTransactions.EVIDENCE::is);
        this.asks = transactions.stream().anyMatch(ShippedTransactions.WORDS::is);
    }

    /** What is to begin now; what was due once is due again only later. */
    List<SessionCommand> due(long nowMillis, MoneyNode money) {
        List<SessionCommand> due = new ArrayList<>(questions(nowMillis, money));
        long hour = nowMillis / HOUR_MILLIS;
        if (hour == lastHour) {
            return due;
        }
        boolean isFirst = lastHour == 0;
        lastHour = hour;
        if (isFirst) {
            return due;
        }
        List<PeerId> witnesses = money.witnesses();
        if (checksHealth && !witnesses.isEmpty()) {
            due.add(begin(ShippedTransactions.WITNESS_HEALTH, "Owner", "check", hour, ValueList.of(witnesses)));
        }
        if (audits) {
            money.nextAudit().ifPresent(audit -> due.addAll(audit(audit, hour)));
        }
        return due;
    }

    private List<SessionCommand> audit(Audit audit, long hour) {
        SessionCommand.Trigger start = begin(
                ShippedTransactions.EVIDENCE,
                "Auditor",
                "audit",
                hour,
                audit.subject(),
                ValueList.of(audit.witnesses()),
                ValueList.of(audit.counterparties()));
        return isQuiet
                ? List.of(start, new SessionCommand.Trigger(start.session(), "routine", List.of()))
                : List.of(start);
    }

    private List<SessionCommand> questions(long nowMillis, MoneyNode money) {
        if (!asks) {
            return List.of();
        }

        return money.question()
                .map(question -> begin(
                        ShippedTransactions.WORDS,
                        "Requester",
                        "query",
                        nowMillis,
                        ValueList.of(question.witnesses()),
                        ValueList.of(question.locks()),
                        ValueList.of(question.accounts())))
                .map(List::<SessionCommand>of)
                .orElse(List.of());
    }

    private SessionCommand.Trigger begin(
            ShippedTransactions transaction, String role, String trigger, long hour, Value... arguments) {
        byte[] salt = identity.hasher()
                .hash(SALT, ValueList.of(identity.secret(), new Text(transaction.id()), new Value.Int(hour)))
                .toByteArray();
        List<Value> all = new ArrayList<>(List.of(ByteString.of(salt)));
        all.addAll(List.of(arguments));
        SessionKey session = new SessionKey(
                transaction.id(), SessionId.of(identity.peerId(), ByteString.of(salt), identity.hasher()), role);
        return new SessionCommand.Trigger(session, trigger, all);
    }
}
