package io.omerta.node.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.job.ProviderRecord;
import io.omerta.protocol.job.Waste;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.risk.Risk;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProviderRisksTest {
    private static final long NOW_MILLIS = 1_800_000_000_000L;

    @TempDir
    Path folder;

    private final SimulatedIdentities identities = new SimulatedIdentities(1);
    private final List<String> warnings = new ArrayList<>();
    private ProviderRisks risks;
    private ProviderRecords records;

    private PeerId id(int member) {
        return identities.signer(member).peerId();
    }

    private void start() {
        risks = TestRisks.open(folder, () -> NOW_MILLIS, warnings::add);
        records = new ProviderRecords(folder.resolve("providers"), warnings::add);
        records.follow(() -> TestRisks.preference(risks));
    }

    private Risk risk(int provider) {
        return records.offer(new Fleet.Place(id(provider), 1, 1, false)).risk();
    }

    /** As a job does, after it has seen an offer. */
    private void rate(int provider, ProviderRecord change) {
        risk(provider);
        records.add(ProviderRecords.id(id(provider)), change, Blame.PUBLIC, NOW_MILLIS);
    }

    @Test
    void whatJobsReportSpendsTheBudgetAndIsPublishedAndBothSurviveARestart() {
        start();
        rate(1, ProviderRecord.failure(NOW_MILLIS));
        rate(2, ProviderRecord.failure(NOW_MILLIS));
        rate(3, ProviderRecord.COMPLETED);

        start();

        assertEquals(new Risk(1_000, false, 0, Risk.Caution.UNPROVEN), risk(1));
        assertEquals(Risk.Caution.PROVEN, risk(3).caution());
        assertEquals(Risk.Caution.PROVEN, risk(0).caution());
        assertEquals(List.of(new ProviderRisks.Shown(id(0), NOW_MILLIS / 1_000, 0, true)), risks.about(id(2)));
        assertEquals(List.of(), warnings);

        for (int i = 0; i < 4; i++) {
            rate(2, ProviderRecord.COMPLETED);
        }
        start();
        assertEquals(List.of(), risks.about(id(2)));
    }

    @Test
    void aNoticeAndAFailureOfTheOwnVmAreNoRisk() {
        start();
        rate(1, new ProviderRecord(0, 0, 0, 0, 0, new Waste(1, 60_000, NOW_MILLIS, 60_000)));
        rate(0, ProviderRecord.failure(NOW_MILLIS));
        rate(2, ProviderRecord.failure(NOW_MILLIS));

        assertEquals(Risk.NONE, risk(1));
        assertEquals(List.of(), risks.about(id(1)));
    }

    @Test
    void aFailureThatIsNotPublishedDoesNotHideTheNextOfTheSameOutage() {
        start();
        records.add(id(1), ProviderRecord.failure(NOW_MILLIS), Blame.PRIVATE, NOW_MILLIS);
        assertEquals(List.of(), risks.about(id(1)));
        Risk once = risk(1);

        records.add(id(1), ProviderRecord.failure(NOW_MILLIS), Blame.PUBLIC, NOW_MILLIS);

        assertEquals(1, risks.about(id(1)).size());
        assertEquals(once, risk(1));
    }

    @Test
    void anOutageBringsOneComplaintAlsoAcrossARestart() {
        AtomicLong millis = new AtomicLong(NOW_MILLIS);
        TestRisks.open(folder, millis::get, warnings::add).failed(id(1), Blame.PRIVATE);
        risks = TestRisks.open(folder, millis::get, warnings::add);

        long complainedAt = millis.addAndGet(60_000) / 1_000;
        risks.failed(id(1), Blame.PUBLIC);
        millis.addAndGet(60_000);
        risks.failed(id(1), Blame.PUBLIC);
        assertEquals(List.of(new ProviderRisks.Shown(id(0), complainedAt, 0, true)), risks.about(id(1)));

        long nextOutageAt = millis.addAndGet(3_600_000) / 1_000;
        risks.failed(id(1), Blame.PRIVATE);
        risks.failed(id(1), Blame.PUBLIC);
        assertEquals(List.of(new ProviderRisks.Shown(id(0), nextOutageAt, 0, true)), risks.about(id(1)));
    }

    @Test
    void aFailureIsPublishedIfTheNextCopyOfTheMemberListHasThisNode() {
        start();
        risks.follow(Membership.NONE);
        records.add(id(1), ProviderRecord.failure(NOW_MILLIS), Blame.PUBLIC, NOW_MILLIS);
        risks.follow(Membership.NONE);
        records.add(id(2), ProviderRecord.failure(NOW_MILLIS), Blame.PUBLIC, NOW_MILLIS);
        assertEquals(List.of(), risks.about(id(2)));

        risks.follow(Membership.under(Choice.of(new Appointment(id(0), "key"))));

        assertEquals(1, risks.about(id(2)).size());
        assertEquals(List.of(), risks.about(id(1)), "it failed before this node was admitted");
        records.add(id(1), ProviderRecord.failure(NOW_MILLIS), Blame.PUBLIC, NOW_MILLIS);
        assertEquals(1, risks.about(id(1)).size());
    }

    @Test
    void aRestartedNodeBlamesNobodyForWhatBeganBefore() {
        start();
        records.add(id(1), ProviderRecord.failure(NOW_MILLIS), Blame.PUBLIC, NOW_MILLIS - 1);

        assertEquals(Blame.NONE, TestRisks.blame(risks, id(1)));
    }

    @Test
    void whatCannotBeWrittenIsReportedOnceAndWrittenAsSoonAsItCan() throws IOException {
        start();
        for (String name : List.of("risk", "complaints")) {
            Files.createDirectories(folder.resolve(name).resolve("in the way"));
        }
        rate(1, ProviderRecord.failure(NOW_MILLIS));
        risks.save();
        assertEquals(2, warnings.size(), warnings::toString);

        for (String name : List.of("risk", "complaints")) {
            JobFolder.delete(folder.resolve(name));
        }
        risks.save();
        start();

        assertEquals(1_000, risk(1).failuresPermille());
        assertEquals(1, risks.about(id(1)).size());
    }

    @Test
    void damagedFilesAreNamedAndWhatIsSoundIsKept() throws IOException {
        start();
        rate(1, ProviderRecord.failure(NOW_MILLIS));
        Path complaints = folder.resolve("complaints");
        Files.writeString(complaints, "é\r\n00\r\n" + Files.readString(complaints));

        for (String damaged : List.of(
                "",
                "{",
                "{\"version\": 2}",
                "{\"version\": 1, \"providers\": {\"x\": {}}}",
                "{\"version\": 1, \"providers\": {}}",
                "{\"version\": 1, \"left_permille\": \"full\", \"providers\": {}}",
                "{\"version\": 1, \"left_permille\": 0, \"providers\": []}")) {
            Files.writeString(folder.resolve("risk"), damaged);
            warnings.clear();
            start();

            assertEquals(Risk.NONE, risk(1));
            assertEquals(1, risks.about(id(1)).size());
            assertTrue(warnings.get(0).contains("risk cannot be read"), warnings::toString);
            assertTrue(warnings.get(1).contains("2 of 3 lines are damaged"), warnings::toString);
        }
    }
}
