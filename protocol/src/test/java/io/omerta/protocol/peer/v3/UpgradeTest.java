package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.HOUR;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Networks whose changes are member lists are upgraded one {@link StoredPeer} at a time. In each story peer 0 is the founder, and peer 1 has
 * paid peer 2 under an id.
 *
 * <ul>
 *   <li>handovers: to peer 1 and then to peer 2, who raises the grant. The last payment lacks a quorum.
 *   <li>appointment: of peer 2. The founder knows nothing of it, and peer 4 has no list of it yet.
 *   <li>expulsions: of peer 5 and of the witness 3. Peer 4 is removed and admitted again.
 *   <li>restore: peer 1 and the sole witness are restored, and wait for peer 2.
 *   <li>lost-heads: the newest list names an admission that its restored steward has lost, so the steward does not follow it.
 * </ul>
 */
class UpgradeTest {
    private static final Hash ID = Hash.ofWords(7, 7, 7, 7);

    private final Town town = new Town(6, LedgerTerms.STANDARD);
    private final List<Resident> upgraded = new ArrayList<>();

    private List<StoredPeer> read(String story) throws IOException {
        List<StoredPeer> stored = StoredPeer.read(story);
        town.nowMillis = stored.getLast().millis();
        return stored;
    }

    private void connect(Resident resident) {
        upgraded.forEach(other -> town.link(resident, other));
        upgraded.add(resident);
        town.run(2 * DAY);
    }

    private static String part(String view, String from, String to) {
        return view.substring(view.indexOf(from), to.isEmpty() ? view.length() : view.indexOf(to));
    }

    @ParameterizedTest
    @ValueSource(strings = {"handovers", "appointment", "expulsions", "restore", "lost-heads"})
    void aPeerThatIsUpgradedAloneHasTheSameBalancesFirmPaymentsAndMembers(String story) throws IOException {
        List<StoredPeer> stored = read(story);
        for (StoredPeer peer : stored) {
            Resident resident = peer.upgrade(town);
            assertEquals(peer.view(), StoredPeer.view(town, resident), "peer " + peer.index() + " when it only reads");
            RebuildTest.rebuilt(town, resident);

            town.run(2 * DAY);

            // A list no longer waits for its heads.
            String view = (story.equals("lost-heads") ? stored.getLast() : peer).view();
            assertEquals(view, StoredPeer.view(town, resident), "peer " + peer.index());
            resident.compact();
            resident.restart();
            assertEquals(view, StoredPeer.view(town, resident), "peer " + peer.index() + " after a restart");
            RebuildTest.rebuilt(town, resident);
        }
    }

    @ParameterizedTest
    @CsvSource({"handovers, 2", "appointment, 2", "expulsions, 0", "restore, 0", "lost-heads, 0"})
    void peersThatAreUpgradedInAnyOrderAgreeAndCanChangeTheirWitnesses(String story, int steward) throws IOException {
        for (int seed = 0; seed < 3; seed++) {
            new UpgradeTest().upgradeAll(story, steward, seed);
        }
    }

    private void upgradeAll(String story, int ofSteward, int seed) throws IOException {
        List<StoredPeer> stored = read(story);
        String last = stored.getLast().view();
        if (seed > 0) {
            Collections.shuffle(stored, new Random(seed));
        }
        Map<Hash, Long> firm = new TreeMap<>();
        for (StoredPeer peer : stored) {
            Resident resident = peer.upgrade(town);
            StoredPeer.firmPayments(resident).forEach((payment, micros) -> firm.merge(payment, micros, Math::max));
            connect(resident);
        }
        Resident steward = town.get(ofSteward);
        if (story.equals("appointment")) {
            assertEquals(Optional.of(town.get(0).id), town.get(0).members().steward());
            town.get(0).follow(steward);
            town.run(HOUR);
        }

        for (Resident resident : town.residents) {
            String view = StoredPeer.view(town, resident);
            assertEquals(part(last, "balances", " firm"), part(view, "balances", " firm"));
            assertEquals(part(last, "witnesses", ""), part(view, "witnesses", ""));
            firm.forEach((payment, micros) -> assertTrue(resident.firmMicros(payment) >= micros));
        }

        // Nobody takes an old list from a former steward that is not listed.
        steward.order(new MemberCommand.Admit(town.ids(0, 1)));
        town.run(HOUR);
        town.assertSettled();

        steward.order(new MemberCommand.SetWitnesses(town.ids(1, 2)));
        town.run(MINUTE);
        steward.order(new MemberCommand.HandOver(town.get(1).id));
        town.run(MINUTE);
        town.get(1).order(new MemberCommand.Admit(town.ids(5, 6)));
        town.assertPaymentsBecomeFirm(town.get(2), town.get(5));
        town.assertSettled();
        town.residents.forEach(resident -> assertEquals(List.of(), resident.refusals));
        assertEquals(town.get(1).id, town.get(4).node().history().members().steward());
        assertTrue(town.get(4).members().isListed(town.get(5).id));
        firm.forEach((payment, micros) -> assertTrue(town.get(4).firmMicros(payment) >= micros));
    }

    @Test
    void aSoleWitnessThatWasWaitingAfterARestoreWaitsOn() throws IOException {
        List<StoredPeer> stored = read("restore");
        stored.stream().filter(peer -> peer.index() != 2).forEach(peer -> connect(peer.upgrade(town)));

        assertEquals(town.ids(2, 3), town.get(0).node().office().unheardPeers());
        assertEquals(1, town.get(0).ledger().readings().finality(town.nowMillis).undecided());
    }

    @Test
    void aTermWaitsForTheWitnessesThatAreNotUpgradedYet() throws IOException {
        List<StoredPeer> stored = read("handovers");
        Map<Boolean, List<StoredPeer>> byLateness =
                stored.stream().collect(Collectors.partitioningBy(peer -> peer.index() < 2));
        requireNonNull(byLateness.get(false)).forEach(peer -> connect(peer.upgrade(town)));
        town.get(2).order(new MemberCommand.SetWitnesses(town.ids(2, 6)));
        town.run(60 * DAY);
        assertEquals(Set.copyOf(town.ids(0, 4)), Set.copyOf(town.get(5).witnesses()));

        requireNonNull(byLateness.get(true)).forEach(peer -> connect(peer.upgrade(town)));

        town.assertSettled();
        assertEquals(town.ids(2, 6), town.get(1).witnesses());
    }

    @Test
    void anIdThatOnlyTheStoreKnowsIsNotPaidAgainAlsoAfterARebuild() throws IOException {
        read("handovers").forEach(peer -> connect(peer.upgrade(town)));
        Resident payer = town.get(1);
        long balance = payer.balanceOf(payer);

        payer.order(new LedgerCommand.Pay(town.get(2).id, 10 * CREDIT, ID));
        town.run(MINUTE);
        payer.rollBack(new Resident.Backup(RebuildTest.rebuilt(town, payer), payer.journal));
        payer.order(new LedgerCommand.Pay(town.get(3).id, 20 * CREDIT, ID));
        town.run(MINUTE);

        Transfer paid = payer.ledger().readings().payment(ID).orElseThrow();
        assertEquals(List.of(paid.id(), paid.id()), payer.payments);
        assertEquals(10 * CREDIT, paid.firmMicros());
        assertEquals(balance, payer.balanceOf(payer));
    }
}
