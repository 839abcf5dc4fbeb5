package io.omerta.protocol.job;

import io.omerta.protocol.rental.Notice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a host tells the {@link Scheduler}. Events about a released VM or a stopped attempt are ignored. */
public sealed interface JobEvent {
    /** The event for a change in what a VM's provider has said; null if its notice was withdrawn. */
    static JobEvent ofNotice(String vm, @Nullable Notice notice) {
        return notice == null
                ? new NoticeWithdrawn(vm)
                : new Noticed(
                        vm,
                        notice.endMillis(),
                        notice.isUrgent(),
                        notice.reason().meaning());
    }

    /** The first event, with the job's VMs that still run. */
    record Opened(List<Rented> vms) implements JobEvent {}

    /**
     * Time has passed.
     *
     * @param spentMicros what all VMs have cost or may still cost, including every rental and extension reported so far
     */
    record Tick(long spentMicros) implements JobEvent {}

    /**
     * Answers {@link JobAction.AskOffers}; empty if the question failed. Ties go to the earlier offer.
     *
     * @param failedMembers as for {@link ProviderOrder#rank}
     */
    record Offers(List<VmOffer> offers, ProviderOrder order, long failedMembers) implements JobEvent {
        public Offers(List<VmOffer> offers) {
            this(offers, ProviderOrder.CHEAPEST, 0);
        }
    }

    /**
     * A provider renews a VM only at a higher price, which is within the price limit. Repeated until {@link JobAction.AcceptPrice}.
     *
     * @param extraMicros by which accepting it raises {@link Tick#spentMicros}
     */
    record PriceRose(String vm, long microsPerHour, long extraMicros) implements JobEvent {}

    /** Answers {@link JobAction.Rent}: the VM has booted. */
    record Rented(String vm, String provider) implements JobEvent {}

    /** Answers {@link JobAction.Rent}. */
    record NotRented(String provider, boolean lacksMoney, String why) implements JobEvent {}

    /** The end of a rental has become known or has changed. */
    record Term(String vm, long endMillis, long microsPerHour) implements JobEvent {}

    /** Answers {@link JobAction.Extend}, after the new {@link Term}. The problem is empty on success. */
    record Extended(String vm, String problem) implements JobEvent {}

    /** A VM has stopped answering, or answers again. */
    record Silent(String vm, boolean isSilent) implements JobEvent {}

    /** A VM cannot be used any more. */
    record Lost(String vm, String why) implements JobEvent {}

    /**
     * A provider wants a VM back. Replaces an earlier notice. A host that knows of one reports it before {@link Lost}.
     *
     * @param isUrgent false if the running task may finish, as when another member waits for its turn
     */
    record Noticed(String vm, long endMillis, boolean isUrgent, String why) implements JobEvent {}

    /** The provider no longer wants the VM back. */
    record NoticeWithdrawn(String vm) implements JobEvent {}

    /**
     * Answers {@link JobAction.Interrupt}, after any {@link Checkpointed}: the attempt is over, and has no result.
     *
     * @param problem what went wrong with the signal or the checkpoint; may be empty
     */
    record Interrupted(String vm, int task, int attempt, boolean hasBegun, String problem) implements JobEvent {}

    /** The host has stored a checkpoint that differs from the task's previous one. */
    record Checkpointed(String vm, int task, int attempt) implements JobEvent {}

    /**
     * An attempt has ended, and the host has stored its files apart from those of other attempts.
     *
     * @param millis its running time
     * @param digest of its standard output and output files; needed only for verification
     * @param problem why it has failed apart from its exit code; may be empty
     */
    record Ended(
            String vm,
            int task,
            int attempt,
            TaskResult.Kind kind,
            int exitCode,
            long millis,
            String digest,
            String problem)
            implements JobEvent {}

    /** Answers {@link JobAction.Withdraw}: either the attempt will never begin, or it stays on its VM. */
    record Withdrawn(String vm, int task, int attempt, boolean isWithdrawn) implements JobEvent {}

    /** The job is to have so many VMs. Those to keep are released last. */
    record Resized(int vms, List<String> keep) implements JobEvent {}

    /** The owner ends the job. */
    record Cancelled() implements JobEvent {}
}
