package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.service.JournalClub.Member;
import io.omerta.protocol.money.node.LedgerProgress;
import io.omerta.protocol.peer.ProtocolV2;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LedgerStatusIT {
    private static V2Status status(Member member) {
        return V2Status.of(ProtocolV2.money(member.peer).orElseThrow(), peer -> "ann");
    }

    @Test
    void aLongWaitAndADisagreementAreWarningsEvenIfNoLockWaits() {
        LedgerProgress silent = new LedgerProgress(3, 3, 0, true, false);
        assertTrue(
                new V2Status(silent, 3_600, List.of("ann"), 1_700_000_000, List.of(), 0, 0, List.of(), Optional.empty())
                        .warning()
                        .orElseThrow()
                        .endsWith("itself until 2023-11-14T22:13:20Z"));

        V2Status differing = new V2Status(
                new LedgerProgress(3, 0, 0, true, true),
                60,
                List.of("ann"),
                0,
                List.of("7 here and 0 at ann"),
                0,
                0,
                List.of(),
                Optional.empty());
        assertEquals("incomplete; balances that differ at trusted peers: 1", differing.summary());
        assertTrue(differing.warning().orElseThrow().contains("7 here and 0 at ann"));
    }

    @Test
    void aLoweredBalanceExcessMoneyAndBlockedMembersAreWarnings() {
        LedgerProgress progress = new LedgerProgress(3, 0, 1, true, true);
        String warning = new V2Status(
                        progress,
                        9_000,
                        List.of("ann"),
                        0,
                        List.of(),
                        7_000_000,
                        3_000_000,
                        List.of("bob"),
                        Optional.empty())
                .warning()
                .orElseThrow();

        assertTrue(warning.contains("payments by bob") && warning.contains("lowered by 7"), warning);
        assertTrue(warning.contains("3 credits more than the money supply"), warning);
        assertEquals(
                Optional.empty(),
                new V2Status(progress, 60, List.of("ann"), 0, List.of(), 0, 3_000_000, List.of("bob"), Optional.empty())
                        .warning());
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 70})
    void aReturnedMemberWarnsWhileItWaitsForBalances(int days, @TempDir Path folder) throws IOException {
        JournalClub club = new JournalClub(folder, 3, 1, Long.MAX_VALUE);
        Member traveller = club.members.get(1);
        club.members.forEach(Member::start);
        club.pass(Duration.ofHours(3));
        for (Member member : club.members) {
            member.stop();
        }
        club.pass(Duration.ofDays(days));
        traveller.isAnswered = false;
        club.members.subList(0, 2).forEach(Member::start);
        club.pass(Duration.ofHours(30));

        assertTrue(status(traveller).warning().orElseThrow().contains("was away for long"));
        for (Member member : club.members.subList(0, 2)) {
            member.stop();
        }
    }

    @Test
    void aLateMemberSaysWhatItLacksUntilItHasCaughtUp(@TempDir Path folder) throws IOException {
        JournalClub club = new JournalClub(folder, 3, 1, Long.MAX_VALUE);
        Member payer = club.members.get(0);
        Member late = club.members.get(2);
        club.members.subList(0, 2).forEach(Member::start);
        for (int hours : new int[] {1, 1, 100}) {
            club.pass(Duration.ofHours(hours));
            payer.pay(club.members.get(1), JournalClub.CREDIT);
        }
        club.pass(Duration.ofHours(3));
        late.start();
        assertEquals("unverified; the node is offline", status(late).summary());

        late.isAnswered = false;
        club.pass(Duration.ofHours(1));
        assertTrue(
                status(late)
                        .summary()
                        .matches("incomplete; .*earlier payments: [12]; no trusted peer has reported balances yet"),
                status(late)::summary);
        assertTrue(status(late).warning().orElseThrow().contains("at ann"));

        late.isAnswered = true;
        club.pass(Duration.ofHours(6));
        for (Member member : club.members) {
            assertEquals("no known gaps", status(member).summary());
            assertEquals(Optional.empty(), status(member).warning());
            member.stop();
        }
    }
}
