package io.omerta.protocol.peer.v3;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.KeptList;
import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A simulated network that exists from the start: every peer begins with the steward's admissions and its first member list. */
public final class Founding {
    private static final String KEY_ID = "founding";

    private final Reader reader;
    private final Membership members;
    private final HeapStore template;

    private Founding(Reader reader, Membership members, HeapStore template) {
        this.reader = reader;
        this.members = members;
        this.template = template;
    }

    /**
     * @param witnesses the steward first
     * @param balancesMicros may name peers that are not listed. The highest becomes the list's grant.
     * @throws IllegalArgumentException if a list cannot hold the members or the witnesses
     */
    public static Founding of(
            Reader reader,
            NodeIdentity steward,
            Collection<PeerId> listed,
            List<PeerId> witnesses,
            Map<PeerId, Long> balancesMicros) {
        long grantMicros = balancesMicros.values().stream().reduce(0L, Math::max);
        Members first = new Members(steward.peerId(), witnesses, grantMicros, List.of());
        HeapStore store = new HeapStore();
        Archive archive = new Archive(store, reader);
        History history = new History(store, reader.network().ledger(), first, History.Observer.NONE);
        Author author = new Author(reader, steward.signer());
        Hash head = null;
        for (Map.Entry<PeerId, Long> balance : new TreeMap<>(balancesMicros).entrySet()) {
            if (balance.getValue() != 0) {
                Statement admission = author.firstAdmission(head, balance.getKey(), balance.getValue());
                archive.add(admission);
                history.add(requireNonNull(admission.fact(history::fact)));
                head = admission.id();
            }
        }
        LedgerList list = new LedgerList(first, history.heads(steward.peerId()), 1);
        MemberList signed = MemberList.first(
                steward.signer(),
                steward.hasher(),
                KEY_ID,
                listed,
                List.of(),
                grantMicros,
                list.extension(reader.network()));
        Statement statement =
                reader.read(MemberList.CODEC.toStruct(signed), refusal -> {}).orElseThrow();
        archive.add(statement);
        history.add(requireNonNull(statement.fact(history::fact)));
        history.follow(LedgerList.origin(signed.appointment(), reader.hasher()));
        return new Founding(reader, new KeptList(signed.appointment(), signed).membership(), store);
    }

    /** The store of one peer. All share their equal rows, and so belong to one thread. */
    public HeapStore newStore() {
        return template.copy();
    }

    public Reader reader() {
        return reader;
    }

    public Membership members() {
        return members;
    }

    /** What a peer that joins later has to follow. */
    public Appointment appointment() {
        return members.appointment().orElseThrow();
    }
}
