package io.omerta.protocol.members;

import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.List;

/** Signs member lists as release 0.5 did: one for each change. */
final class StoredLists {
    private StoredLists() {}

    /** @param witnesses the next steward first */
    static MemberList after(
            MemberList before, Identity signer, List<PeerId> witnesses, List<PeerId> members, Club club) {
        LedgerList part = new LedgerList(
                new Members(witnesses.getFirst(), witnesses, Club.GRANT, List.of()),
                List.of(Hash.ofWords(4, 0, 4, 0)),
                before.number() + 1);
        ByteString details = new ListDetails(
                        Club.GRANT, List.of(), List.of(), before.history().changes(), part.extension())
                .encode();
        List<PeerId> sorted = members.stream().sorted().toList();
        Appointment next = new Appointment(witnesses.getFirst(), Club.KEY.id());
        Hash content = MemberList.contentHash(sorted, details, club.hasher);
        return of(
                ListHeader.sign(before.appointment(), before.number() + 1, next, content, signer.signer, club.hasher),
                sorted,
                details);
    }

    static MemberList of(ListHeader header, List<PeerId> members, ByteString details) {
        return MemberList.CODEC.fromStruct(struct(header, members, details));
    }

    static Struct struct(ListHeader header, List<PeerId> members, ByteString details) {
        return Struct.of(
                MemberList.CODEC.type().shape(), ListHeader.CODEC.toStruct(header), ValueList.of(members), details);
    }
}
