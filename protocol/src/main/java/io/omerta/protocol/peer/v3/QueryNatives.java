package io.omerta.protocol.peer.v3;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Item;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The native functions of transactions 03 and 04, whose files state their contracts. */
record QueryNatives(Reader reader, LedgerNode node, InputTime clock) {
    /** A page is full at so many bytes. Testimony that does not fit with its first entry is left to the exchange. */
    private static final int PAGE_BYTES = 128 << 10;

    /** Slots at the end of a chain in which a fork is looked for. */
    private static final int SLOTS_MAX = 1_024;

    private static final HashDomain DIGEST = HashDomain.of("omerta.v3.audit");
    private static final StructShape ACCOUNT_STATE = StructShape.of("AccountState", "balance", "firm", "last_firm");
    private static final StructShape PAGE = StructShape.of("EntryPage", "last", "statements");
    private static final StructShape LEDGER_DIGEST =
            StructShape.of("LedgerDigest", "members", "statements", "balances");
    private static final StructShape PROOFS = StructShape.of("Proofs", "fork", "double_testimony");

    NativeLibrary added(NativeLibrary library) {
        String money = LedgerNatives.MONEY;
        return library.with(money, "account_state", (at, in) -> accountState((PeerId) in.get(0)))
                .with(money, "entries_after", (at, in) -> page((PeerId) in.get(0), (Hash) in.get(1), number(in.get(2))))
                .with(
                        money,
                        "hear_statements",
                        (at, in) -> hear((PeerId) in.get(0), (ValueList) in.get(1), number(in.get(2))))
                .with(money, "ledger_digest", (at, in) -> digest())
                .with(money, "proofs_against", (at, in) -> proofs((PeerId) in.get(0)))
                .with(money, "statements_against", (at, in) -> encoded(statementsAgainst((PeerId) in.get(0))));
    }

    private Struct accountState(PeerId account) {
        History history = node.history();
        Hash lastFirm = history.firm().head(account);
        return Struct.of(
                ACCOUNT_STATE,
                new Value.Int(history.ledger().balanceMicros(account)),
                new Value.Int(history.firm().balanceMicros(account)),
                lastFirm == null ? reader.beginning(account) : lastFirm);
    }

    private Struct page(PeerId account, Hash after, long entriesMax) {
        Slots slots = node.history().slots();
        Set<Hash> ids = new LinkedHashSet<>();
        Hash last = after;
        Fact.Candidate entry =
                slots.winner(Slot.after(account, after.equals(reader.beginning(account)) ? null : after));
        int bytes = 0;
        for (int entries = 0; entry != null && entries < entriesMax && bytes < PAGE_BYTES; entries++) {
            for (Hash id : withOutcomeAndTestimony(entry)) {
                if (bytes < 2 * PAGE_BYTES && ids.add(id)) {
                    bytes += node.archive().statement(id).bytes().length();
                }
            }
            last = entry.id();
            entry = slots.winner(Slot.after(account, last));
        }
        return Struct.of(PAGE, last, encoded(List.copyOf(ids)));
    }

    private List<Hash> withOutcomeAndTestimony(Fact.Candidate entry) {
        Slots slots = node.history().slots();
        Fact.Candidate outcome = entry instanceof Fact.Lock lock ? slots.winner(Slot.outcomeOf(lock)) : null;
        List<Fact.Candidate> winners = outcome == null ? List.of(entry) : List.of(entry, outcome);
        return Stream.concat(
                        winners.stream().map(Fact::id),
                        winners.stream().flatMap(each -> slots.testimonyIds(each).stream()))
                .toList();
    }

    private Value hear(PeerId from, ValueList statements, long most) {
        boolean areFew = statements.size() <= most;
        if (areFew) {
            node.links().receive(from, statements.elements(ByteString.class), clock.millis());
        }
        return LedgerNatives.truth(areFew);
    }

    private Struct digest() {
        History history = node.history();
        Members members = history.members();
        Value list = ValueList.of(
                members.steward(),
                ValueList.of(members.witnesses()),
                new Value.Int(members.grantMicros()),
                ValueList.of(members.pinned()));
        return Struct.of(
                LEDGER_DIGEST,
                reader.hasher().hash(DIGEST, list),
                node.archive().digest(),
                reader.hasher().hash(DIGEST, ValueList.of(balances(history.ledger()), balances(history.firm()))));
    }

    /** Which empty accounts a ledger keeps depends on its past. */
    private static ValueList balances(Ledger ledger) {
        return ValueList.of(new TreeMap<>(ledger.accounts())
                .entrySet().stream()
                        .filter(row -> row.getValue().balanceMicros() != 0)
                        .map(row -> ValueList.of(
                                row.getKey(), new Value.Int(row.getValue().balanceMicros())))
                        .toList());
    }

    private Struct proofs(PeerId account) {
        Slots.DoubleTestimony proof = node.history().slots().doubleTestimonies().get(account);
        return Struct.of(
                PROOFS,
                ValueList.of(fork(account)),
                proof == null ? ValueList.EMPTY : ValueList.of(proof.testimony(), proof.otherTestimony()));
    }

    private List<Hash> statementsAgainst(PeerId account) {
        List<Hash> ids = new ArrayList<>(fork(account));
        Slots.DoubleTestimony proof = node.history().slots().doubleTestimonies().get(account);
        if (proof != null) {
            ids.addAll(List.of(proof.candidate(), proof.rival(), proof.testimony(), proof.otherTestimony()));
        }
        return ids;
    }

    /** Two rivals of the account's newest contested slot. */
    private List<Hash> fork(PeerId account) {
        for (Item item : node.history().ledger().chain(account, SLOTS_MAX)) {
            List<Fact.Candidate> rivals =
                    node.history().slots().candidates(item.entry().slot());
            if (rivals.size() > 1) {
                return List.of(rivals.get(0).id(), rivals.get(1).id());
            }
        }
        return List.of();
    }

    private ValueList encoded(List<Hash> ids) {
        return ValueList.of(ids, id -> node.archive().statement(id).bytes());
    }

    private static long number(Value value) {
        return ((Value.Int) value).value();
    }
}
