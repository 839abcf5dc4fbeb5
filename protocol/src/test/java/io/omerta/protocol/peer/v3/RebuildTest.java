package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.BALANCE;
import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A new store from the statements and notes of an old one. */
class RebuildTest {
    /** Returns the new store, which must agree with the old one. */
    static ByteStore rebuilt(Town town, Resident owner) {
        ByteStore store = ((ByteStore) owner.backup().store()).copyOf(Rebuild.NOTES);
        assertEquals(Optional.empty(), rebuild(town, owner, store).differenceFrom(owner.node()));
        return store;
    }

    private static Rebuild rebuild(Town town, Resident owner, ByteStore store) {
        Rebuild rebuild = new Rebuild(
                LedgerSetup.of(town.reader, store, town.get(0).id, Town.RATE), owner.identity, town.nowMillis);
        List<Statement> statements = new ArrayList<>();
        owner.node().archive().forEach(statements::add);
        rebuild.take(statements.stream()
                .sorted(Comparator.comparingInt(
                        statement -> owner.node().archive().rank(statement.id())))
                .map(Statement::bytes)
                .toList());
        rebuild.finish();
        return rebuild;
    }

    private static Town withChanges(Town town) {
        town.follow(() -> new ByteStore(new ByteStore.Use()));
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, 5)));
        town.run(MINUTE);
        town.assertPaymentsBecomeFirm(town.get(1), town.get(2));
        town.get(0).order(new MemberCommand.HandOver(town.get(1).id));
        town.run(2 * DAY);
        town.get(2).order(new MemberCommand.Appoint("second", false));
        town.residents.forEach(each -> each.follow(town.get(2)));
        town.run(MINUTE);
        assertEquals(Optional.of(town.get(2).id), town.get(3).members().steward());
        town.assertPaymentsBecomeFirm(town.get(3), town.get(2));
        return town;
    }

    @Test
    void aRebuiltPeerFollowsTheSameStewardBeforeItHearsOfAnybody() {
        Town town = withChanges(new Town(5, LedgerTerms.STANDARD));
        Resident owner = town.get(3);
        Membership before = owner.members();
        town.split(owner);

        owner.rollBack(new Resident.Backup(rebuilt(town, owner), owner.journal));
        town.run(5);

        assertEquals(before, owner.members());
        town.heal();
        town.assertPaymentsBecomeFirm(owner, town.get(4));
    }

    @Test
    void aRebuiltStoreHasTheMoneyOfTheBase() {
        PeerId absent = PeerId.of(Hash.ofWords(9, 9, 9, 9).toByteArray());
        Base base = new Base(List.of(new Base.Opening(absent, Hash.ofWords(1, 1, 1, 1), 7 * CREDIT, 0)), List.of());
        Town town = withChanges(new Town(5, LedgerTerms.STANDARD.on(base)));
        Resident owner = town.get(3);

        owner.rollBack(new Resident.Backup(rebuilt(town, owner), owner.journal));

        assertEquals(7 * CREDIT, owner.ledger().firm().freeMicros(absent));
    }

    @Test
    void aStoreThatHasLostWhomItFollowsDiffersFromItsStatements() {
        Town town = withChanges(new Town(5, LedgerTerms.STANDARD));
        Resident owner = town.get(3);
        Resident.Backup damaged = owner.backup();
        damaged.store()
                .summary("follows.own", Codec.HASH, Codec.of(Fact.Follow.class))
                .clear();
        town.split(owner);
        owner.rollBack(damaged);

        Rebuild rebuild = rebuild(town, owner, ((ByteStore) damaged.store()).copyOf(Rebuild.NOTES));

        assertEquals(Optional.of("the stored terms differ"), rebuild.differenceFrom(owner.node()));
    }
}
