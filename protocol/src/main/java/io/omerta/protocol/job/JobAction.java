package io.omerta.protocol.job;

/** What the {@link Scheduler} has its host do, in order. */
public sealed interface JobAction {
    /** Store this before any later action. The last state of each task is what a scheduler needs after a crash. */
    record Save(TaskState state) implements JobAction {}

    /** Answer with {@link JobEvent.Offers}. */
    record AskOffers() implements JobAction {}

    /** Rent a VM for the job's time, or for as long as the amount pays. Answer with {@link JobEvent.Rented} or {@link JobEvent.NotRented}. */
    record Rent(String provider, long microsMax) implements JobAction {}

    /** Answer with {@link JobEvent.Extended}. */
    record Extend(String vm, long seconds) implements JobAction {}

    /** Let the VM be renewed at this price. There is no answer. */
    record AcceptPrice(String vm, long microsPerHour) implements JobAction {}

    /** Give a VM back, with whatever runs on it. */
    record Release(String vm) implements JobAction {}

    /**
     * Run an attempt after those that the VM already has; only a detached job gives it several. After a crash this action is repeated,
     * and an attempt that the VM already knows must not run again.
     */
    record Start(String vm, int task, int attempt, Checkpoint checkpoint) implements JobAction {}

    /** What an attempt does with its task's checkpoint. */
    enum Checkpoint {
        /** Restores it if there is one, and saves new ones. */
        RESUME,
        /** Deletes it first, and saves new ones: the attempt must not depend on earlier ones. */
        DISCARD,
        /** Restores it and saves none, because another attempt does. */
        READ_ONLY
    }

    /** Kill an attempt whose result is no longer needed. There is no answer. */
    record Stop(String vm, int task, int attempt) implements JobAction {}

    /**
     * Send an attempt SIGTERM, kill it after the grace, and fetch its checkpoint; its VM begins no other. Answer with
     * {@link JobEvent.Interrupted} whatever its exit status, or with {@link JobEvent.Ended} if it ended before the signal.
     */
    record Interrupt(String vm, int task, int attempt, long graceMillis) implements JobAction {}

    /** For the job's report: a VM has ended after a notice. */
    record GaveBack(String provider) implements JobAction {}

    /** Take an attempt out of a VM's queue unless it has begun. Answer with {@link JobEvent.Withdrawn}. */
    record Withdraw(String vm, int task, int attempt) implements JobAction {}

    /** Publish the files of the result's attempt as the task's. This is final; with verification it comes after the job's last check. */
    record Finish(int task, TaskResult result) implements JobAction {}

    /** Add this to the provider's stored record with {@link ProviderRecord#plus}. */
    record Rate(String provider, ProviderRecord change) implements JobAction {}

    /** A line for the job's owner. */
    record Say(String line) implements JobAction {}

    /** The job has ended, because the rest of its spending limit pays for no VM. */
    record OutOfMoney() implements JobAction {}
}
