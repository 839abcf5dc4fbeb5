package io.omerta.node.swarm;

import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.rental.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Turns changes in a VM's rental and connection into events. Guarded by its {@link Job}. */
final class VmWatch {
    private final Fleet.Machine machine;
    private final Silences silences;
    private volatile Fleet.Term term = new Fleet.Term(Long.MAX_VALUE, 0);
    private boolean wasSilent;
    private boolean wasHeldUp;
    private Optional<Notice> notice = Optional.empty();
    private @Nullable CompletableFuture<String> extension;

    VmWatch(Fleet.Machine machine, Silences silences) {
        this.machine = machine;
        this.silences = silences;
    }

    /** For any thread. */
    long endMillis() {
        return term.endMillis();
    }

    void extend(long seconds) {
        extension = machine.extend(seconds).exceptionally(Throwable::toString);
    }

    /** What has changed since the last call. A VM in trouble counts as silent until its worker reports the loss. */
    List<JobEvent> changes() {
        List<JobEvent> events = new ArrayList<>();
        boolean isSilent = machine.isSilent() || !silences.trouble(machine).isEmpty();
        if (isSilent != wasSilent) {
            wasSilent = isSilent;
            events.add(new JobEvent.Silent(machine.id(), isSilent));
        }
        Optional<Notice> latest = machine.notice();
        if (!latest.equals(notice)) {
            notice = latest;
            events.add(JobEvent.ofNotice(machine.id(), latest.orElse(null)));
        }
        String problem = extension == null ? null : extension.getNow(null); // first, so that the term includes it
        Fleet.Term now = machine.term().orElse(term);
        if (!now.equals(term)) {
            term = now;
            events.add(new JobEvent.Term(machine.id(), now.endMillis(), now.microsPerHour()));
        }
        if (problem != null) {
            extension = null;
            events.add(new JobEvent.Extended(machine.id(), problem));
        }
        if (machine instanceof Repriced repriced) {
            repriced.rise().ifPresent(events::add);
        }
        return events;
    }

    /** A line for the job's owner if the provider has paused the VM since the last call. */
    Optional<String> news() {
        String why = machine.holdUp();
        boolean isNew = !wasHeldUp && !why.isEmpty();
        wasHeldUp = !why.isEmpty();
        return isNew ? Optional.of("the VM " + machine.id() + " is paused: " + why) : Optional.empty();
    }

    void acceptPrice(long microsPerHour) {
        if (machine instanceof Repriced repriced) {
            repriced.acceptPrice(microsPerHour);
        }
    }
}
