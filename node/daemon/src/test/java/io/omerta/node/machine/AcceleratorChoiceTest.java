package io.omerta.node.machine;

import static io.omerta.node.machine.Accelerator.KVM;
import static io.omerta.node.machine.Accelerator.TCG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.platform.Architecture;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class AcceleratorChoiceTest {
    private Accelerator present = KVM;
    private boolean works = true;
    private boolean boots = true;
    private long minute;
    private int trials;
    private final AcceleratorChoice choice =
            new AcceleratorChoice(() -> present, this::trial, () -> TimeUnit.MINUTES.toNanos(minute));

    private AcceleratorChoice.Verdict trial(Accelerator tried) {
        trials++;
        return new AcceleratorChoice.Verdict(works ? tried : TCG, boots);
    }

    @Test
    void oneTrialServesAllRentals() {
        assertEquals(Optional.empty(), choice.current());
        assertEquals(KVM, choice.await(() -> true));
        minute = 10_000;
        assertEquals(KVM, choice.await(() -> true));
        assertEquals(1, trials);
    }

    @Test
    void imagesThatFailCostOneTrialAMinuteAndNotTheAccelerator() {
        for (int rental = 0; rental < 30; rental++) {
            minute = rental / 10;
            assertEquals(KVM, choice.await(() -> true));
            choice.doubt();
        }
        assertEquals(3, trials);
    }

    @Test
    void anAcceleratorThatStopsWorkingIsLeftAndTriedEverMoreRarely() {
        choice.await(() -> true);
        works = false;
        choice.doubt();
        for (minute = 1; minute < 31; minute++) {
            assertEquals(TCG, choice.await(() -> true));
        }
        assertEquals(5, trials, "in minutes 0, 1, 3, 7 and 15");
        works = true;
        assertEquals(KVM, choice.await(() -> true));
    }

    @Test
    void aVmWaitsForTheFirstTrialButNotForALaterOne() {
        assertEquals(KVM, choice.forVm(() -> true));
        works = false;
        minute = 1;
        choice.doubt();
        assertEquals(KVM, choice.forVm(() -> true));
        assertEquals(TCG, choice.await(() -> true));
        works = true;
        choice.forget();
        assertEquals(KVM, choice.forVm(() -> true));
    }

    @Test
    void aTrialInWhichNoGuestComesUpDoesNotOverturnOneInWhichEmulationWon() {
        works = false;
        assertEquals(TCG, choice.await(() -> true));
        works = true;
        boots = false;
        minute = 2;
        assertEquals(TCG, choice.await(() -> true));
        assertEquals(2, trials);
        boots = true;
        minute = 6;
        assertEquals(KVM, choice.await(() -> true));
    }

    @Test
    void onlyAGuestProvesAnAcceleratorAndOnlyUntilItsDeviceGoes() {
        boots = false;
        assertEquals(KVM, choice.await(() -> true));
        assertFalse(choice.isProven(KVM));
        boots = true;
        choice.forget();
        choice.await(() -> true);
        assertTrue(choice.isProven(KVM));
        present = TCG;
        choice.await(() -> true);
        assertFalse(choice.isProven(KVM));
    }

    @Test
    void withoutAnImageAnAcceleratorIsUsedAgainOnceItRunsInstructions() {
        boots = false;
        works = false;
        assertEquals(TCG, choice.await(() -> true));
        works = true;
        minute = 2;
        assertEquals(KVM, choice.await(() -> true));
    }

    @Test
    void anOfferClaimsOnlyWhatHasBootedAGuest() {
        boots = false;
        assertEquals(KVM, choice.await(() -> true));
        assertEquals(Optional.empty(), choice.claimed(), "a few instructions");
        choice.served(TCG);
        assertEquals(Optional.empty(), choice.claimed(), "a VM that has fallen back");
        choice.served(KVM);
        assertEquals(Optional.of(KVM), choice.claimed());

        works = false;
        boots = true;
        choice.forget();
        choice.await(() -> true);
        assertEquals(Optional.of(TCG), choice.claimed());
    }

    @Test
    @Timeout(60)
    void aVmThatIsTakenBackDoesNotWaitForTheTrial() {
        CompletableFuture<AcceleratorChoice.Verdict> verdict = new CompletableFuture<>();
        AcceleratorChoice slow = new AcceleratorChoice(() -> KVM, tried -> verdict.join(), () -> 0);
        AtomicInteger looks = new AtomicInteger();

        slow.forVm(() -> looks.incrementAndGet() < 3);

        assertEquals(3, looks.get());
        assertEquals(Optional.empty(), slow.claimed());
        verdict.complete(new AcceleratorChoice.Verdict(KVM, true));
        assertEquals(KVM, slow.forVm(() -> true));
        assertEquals(Optional.of(KVM), slow.claimed());
    }

    @Test
    void theDeviceMayComeAndGo() {
        for (Accelerator each : List.of(TCG, KVM, TCG)) {
            present = each;
            assertEquals(each, choice.await(() -> true));
        }
        assertEquals(1, trials);
    }

    @Test
    void rentersGetNoNestedVirtualisation() {
        assertEquals(List.of("-accel", "kvm", "-cpu", "host,svm=off,vmx=off"), KVM.options(Architecture.AMD64));
        assertEquals(List.of("-accel", "kvm", "-cpu", "host"), KVM.options(Architecture.ARM64));
    }

    @Test
    void eachCauseOfEmulationHasItsRemedy() {
        Architecture own = Architecture.host();
        Architecture foreign = own == Architecture.AMD64 ? Architecture.ARM64 : Architecture.AMD64;
        assertTrue(Emulation.of(own, TCG, true, "omerta").remedy().contains("usermod -aG kvm omerta"));
        assertTrue(Emulation.of(own, TCG, false, "").remedy().contains("firmware"));
        assertTrue(Emulation.of(own, KVM, true, "").remedy().contains("other hypervisors"));
        assertTrue(Emulation.of(foreign, TCG, true, "").remedy().contains("machines.architecture"));
    }
}
