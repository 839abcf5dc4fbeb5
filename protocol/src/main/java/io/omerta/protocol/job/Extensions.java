package io.omerta.protocol.job;

import io.omerta.protocol.rental.LockFees;

/** Extends the rentals of busy VMs within the spending limit, and knows when a VM has too little time for another task. */
final class Extensions {
    /** A provider may need two hours to accept the lock of a stranger. */
    private static final long LEAD_MILLIS_MAX = 3 * 3_600_000;

    private static final long AGAIN_MILLIS = 20_000;
    private static final long STEP_SECONDS_MIN = 60;

    private final Board board;
    private final boolean isOn;
    private long longestTaskMillis;

    Extensions(Board board) {
        this.board = board;
        this.isOn = board.settings.has(JobSettings.Option.EXTEND);
    }

    void tick() {
        long leadMillis = Math.min(board.settings.vmSeconds() * 1_000 / 2, LEAD_MILLIS_MAX);
        for (Vm vm : board.vms.values()) {
            if (!vm.isIdle()
                    && !vm.isExtending
                    && !vm.isClosing
                    && board.nowMillis >= vm.extendAtMillis
                    && vm.endMillis - board.nowMillis < leadMillis) {
                extend(vm);
            }
        }
    }

    private void extend(Vm vm) {
        vm.firstAskedMillis = Math.min(vm.firstAskedMillis, board.nowMillis);
        long microsPerSecond = (vm.microsPerHour + 3_599) / 3_600;
        long wantedSeconds = Math.max(board.settings.vmSeconds(), STEP_SECONDS_MIN);
        long feeMicros = board.settings.feeMicros();
        long feesMicros = microsPerSecond == 0 ? 0 : feeMicros + LockFees.ofRenewals(feeMicros, wantedSeconds);
        // Only a VM's first lock bounds its cost. After a renewal the provider may also take what is paid ahead.
        long aheadSeconds = board.settings.aheadSeconds();
        long seconds = microsPerSecond == 0
                ? wantedSeconds
                : Math.min(wantedSeconds, (board.freeMicros() - feesMicros) / microsPerSecond - aheadSeconds);
        if (!isOn) {
            answered(
                    vm,
                    "the job has neither --sum nor --task-time; to add time: omerta machine extend " + vm.id
                            + " --time 1h");
        } else if (seconds < STEP_SECONDS_MIN) {
            answered(vm, "more time would exceed --sum");
        } else {
            vm.isExtending = true;
            vm.extensionMicros = seconds * microsPerSecond + feesMicros;
            board.act(new JobAction.Extend(vm.id, seconds));
        }
    }

    void answered(Vm vm, String problem) {
        board.spentMicros += vm.extensionMicros;
        vm.extensionMicros = 0;
        vm.isExtending = false;
        if (problem.isEmpty()) {
            vm.firstAskedMillis = Long.MAX_VALUE;
            board.say("the VM " + vm.id + " is renewed");
        } else {
            vm.extendAtMillis = board.nowMillis + AGAIN_MILLIS;
            if (!vm.cannotExtend) {
                board.say("the VM " + vm.id + " is not renewed past its --time: " + problem);
            }
        }
        vm.cannotExtend = !problem.isEmpty();
    }

    void priceRose(Vm vm, JobEvent.PriceRose rise) {
        if (vm.isExtending || rise.microsPerHour() <= vm.microsPerHour) {
            return;
        }
        if (rise.extraMicros() <= board.freeMicros()) {
            board.spentMicros += rise.extraMicros();
            vm.microsPerHour = rise.microsPerHour();
            board.act(new JobAction.AcceptPrice(vm.id, rise.microsPerHour()));
            board.say("the price of the VM " + vm.id + " has risen, and is accepted within the job's limits");
        } else if (!vm.cannotExtend) {
            vm.cannotExtend = true;
            board.say("the VM " + vm.id + " is not renewed: its new price would exceed --sum");
        }
    }

    void took(long taskMillis) {
        longestTaskMillis = Math.max(longestTaskMillis, taskMillis);
    }

    /** A new VM is never too short: the next one would be no longer. */
    boolean isTooShort(Vm vm) {
        return vm.tasksEnded > 0 && (!isOn || vm.cannotExtend) && vm.endMillis - board.nowMillis < longestTaskMillis;
    }
}
