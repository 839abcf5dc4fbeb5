package io.omerta.protocol.money.node;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BYTES;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.INT;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Arrays;
import java.util.List;

/**
 * One thing that happened to the money of a peer. Taken again in order, they give the same books, belief and promises.
 *
 * @param statement encoded, or the bytes of a hash; empty if the kind has none
 */
record MoneyEntry(Kind kind, long seconds, ByteString statement, long micros, List<PeerId> names) {
    /** What happened. */
    enum Kind {
        /** The books heard a statement; 1 if money behind a lock was firm then, 2 if not, 0 if that is to be settled. */
        HEARD,
        /** This peer keeps a claim that is not passed on yet. */
        KEPT,
        /** This peer has signed a lock of its own, which its witnesses have not yet. */
        BEGUN,
        /** This peer has signed a lock as a witness. */
        WITNESSED,
        /** This peer has signed a closing. */
        CLOSED,
        /** This peer is awake from then on. */
        AWAKE,
        /** This peer was still awake. */
        ALIVE,
        /** A payment between this peer and another counts. */
        DEALT,
        /** Something is at risk because of a lock. */
        RISKED,
        /** Some of it, or nothing, stays at risk. */
        SETTLED,
        /** Somebody is not believed any more. */
        EXCLUDED,
        /** Others hold a statement that this peer has signed, perhaps in a life that it has forgotten. */
        RECALLED,
        /** An account as it is without the locks that are still known. */
        OPENED,
        /** All that was dealt with a peer. */
        BELIEVED,
        /** How much of a lock has been dealt. */
        NOTED,
        /** All that is at risk because of a lock: with names, and of the allowance. */
        AT_RISK,
        /** What this peer has paid on a day. */
        SPENT,
        /** This peer was not awake after that time. */
        ASLEEP,
        /** What others have found of a lock: its hash and its cap, and what is paid. */
        ADOPTED,
        /** By how much others have found a balance to be higher. */
        CORRECTED,
        /** What is added to an account for its sessions of version 1. */
        CARRIED,
        /** How much of that is in the account as it is opened. */
        WAS_CARRIED,
        /** A lock of or for this peer belongs to a session: the bytes of both hashes. */
        BOUND,
        /** The lock of this hash was not covered when the checkpoint was made: 1 after one hour, 2 after two, or their sum. */
        UNCOVERED,
        /** The ledger was settled up to then. 0 ends a checkpoint with such locks; 1 says that expired locks were forgotten. */
        RESUMED,
        /** The owner has named a peer as one to believe: 1; or has taken that back: 0. */
        NAMED,
        /** How long an anchor was silent. Older journals hold it; it is ignored. */
        SILENT,
        /** A lock before the one with which its account was opened, or a claim on it: held for gossip only. */
        ANCESTOR,
        /** What stays at risk with a consumer for service that it never paid, in a checkpoint. */
        LOST,
        /** The income from a lock that is disputed, with its payer and then the disputing jurors. */
        DISPUTED,
        /** The owner allows the disputed income from a lock to be spent. */
        SPENDABLE,
        /** This node has confirmed one of the conflicting locks of an account. */
        SIDED,
        /** Too few jurors have answered since then: 1; or enough have answered again: 0. */
        UNANSWERED,
        /** The node returned then with a stale ledger, and reports no balances before the second that the amount names. */
        STALE,
        /** The node was restored at that time; its earlier blocks are no later than the amount, in milliseconds. */
        RESTORED,
        /** The restore at that time has not recovered all that the node had signed. */
        GAP,
        /** A restored node has to ask these peers for its last lock: 0; or they have answered: 1. */
        ASKED,
        /** A restored node waits for no more answers: 1 if its owner has decided so. */
        RELEASED,
        /** A lock of this node's own account that others hold and its ledger lacks. */
        MISSING
    }

    static final ByteString NOTHING = ByteString.of(new byte[0]);

    static final RecordCodec<MoneyEntry> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    StructShape.of("MoneyEntry", "kind", "seconds", "statement", "micros", "names"),
                    List.of(
                            new TypeDescriptor.EnumOf(
                                    "MoneyEntryKind",
                                    Arrays.stream(Kind.values()).map(Kind::name).toList()),
                            INT,
                            BYTES,
                            INT,
                            new TypeDescriptor.ListOf(PEER_ID))),
            1 << 20,
            MoneyEntry::toStruct,
            MoneyEntry::read);

    MoneyEntry {
        names = List.copyOf(names);
    }

    static MoneyEntry of(Kind kind, long seconds, ByteString statement) {
        return new MoneyEntry(kind, seconds, statement, 0, List.of());
    }

    private Struct toStruct() {
        return Struct.of(
                CODEC.type().shape(),
                new Value.EnumMember(kind.name()),
                new Value.Int(seconds),
                statement,
                new Value.Int(micros),
                ValueList.of(names));
    }

    private static MoneyEntry read(List<Value> values) {
        return new MoneyEntry(
                Kind.valueOf(((Value.EnumMember) values.get(0)).name()),
                ((Value.Int) values.get(1)).value(),
                (ByteString) values.get(2),
                ((Value.Int) values.get(3)).value(),
                ((ValueList) values.get(4)).elements(PeerId.class));
    }
}
