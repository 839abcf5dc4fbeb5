package io.omerta.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Journals of simulated clubs, against what the running ledger of protocol v2 had when each was stored. */
class StoredClubsTest {
    @ParameterizedTest
    @CsvFileSource(resources = "clubs/balances.csv", numLinesToSkip = 1)
    void theChainAndAllBalancesAreThoseOfTheRunningNode(String name, String head, Long ownMicros, String balances)
            throws IOException {
        Member member = read(name);
        Importer importer = member.importer();
        BaseDocument base = importer.base(Membership.NONE, Map.of()).document();
        Carried.OldBalance own = importer.carried(base, false).old();

        assertEquals(head, importer.result().chain().headHash().toHex().substring(0, 16));
        assertEquals(ownMicros, own == null ? null : own.micros());
        assertEquals(balances, member.balances(base));
    }

    /** The steward heard a closing too late, so its lock still holds 3.016041 credits. A jury has then added them to the payee's balance. */
    @Test
    void whatAJuryHasAddedForALockIsNotPaidAgain() throws IOException {
        Member steward = read("8672558196535422570-0-27215");

        BaseDocument base = steward.importer().base(Membership.NONE, Map.of()).document();

        assertEquals("89236668 1179999 483333 5600000 3500000", steward.balances(base));
        assertEquals(List.of(), base.locks());
    }

    private record Member(Importer importer, List<Signer> club) {
        String balances(BaseDocument base) {
            return club.stream().map(member -> balance(base, member.peerId())).collect(Collectors.joining(" "));
        }
    }

    private static Member read(String name) throws IOException {
        try (DataInputStream file = new DataInputStream(new BufferedInputStream(
                new GZIPInputStream(StoredClubsTest.class.getResourceAsStream("clubs/" + name + ".gz"))))) {
            long seed = file.readLong();
            SimulatedIdentities identities = new SimulatedIdentities(seed);
            int size = file.readInt();
            // The identities of VMs follow those of the members.
            List<Signer> signers =
                    IntStream.range(0, 2 * size).mapToObj(identities::signer).toList();
            int node = file.readInt();
            Hasher hasher = new SimulatedHasher();
            Hash secret = hasher.hash(
                    HashDomain.of("omerta.simulation.secret"), ValueList.of(new Value.Int(seed), new Value.Int(node)));
            NodeIdentity self = new NodeIdentity(
                    signers.get(node), hasher, identities.verifier(), ByteString.of(secret.toByteArray()));
            Chain first = Chain.begin(file.readLong(), self.signer(), hasher);
            byte[] terms = file.readNBytes(file.readInt());
            List<byte[]> journal = new ArrayList<>();
            for (int left = file.readInt(); left > 0; left--) {
                journal.add(file.readNBytes(file.readInt()));
            }
            return new Member(Importer.read(self, first, terms, journal), signers.subList(0, size));
        }
    }

    private static String balance(BaseDocument base, PeerId member) {
        return Long.toString(base.accounts().stream()
                .filter(row -> row.account().equals(member))
                .mapToLong(BaseDocument.Row::balanceMicros)
                .sum());
    }
}
