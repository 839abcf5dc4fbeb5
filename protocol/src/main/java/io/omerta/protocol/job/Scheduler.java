package io.omerta.protocol.job;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Makes all decisions of one batch job. The same settings, saved states, events and times give the same actions. For one thread.
 *
 * <p>This class passes events to the rules: {@link Renting} and {@link Extensions} spend money, {@link Placement} and {@link Dealing}
 * give out tasks, {@link Rerouting}, {@link Losses} and {@link Stragglers} cope with bad providers, {@link Notices} gives VMs
 * back, and {@link Outcomes} and {@link Verification} judge results.
 */
public final class Scheduler {
    private final Board board;
    private final Availability availability;
    private final Rerouting rerouting;
    private final Stragglers stragglers;
    private final Outcomes outcomes;
    private final Losses losses;
    private final Notices notices;
    private final Renting renting;
    private final Extensions extensions;
    private final Dealing dealing;
    private final Placement placement;
    private final List<TaskState> saved;
    private boolean isOpen;
    private boolean isOver;

    /** @param saved the last {@link JobAction.Save} of each task that has one */
    public Scheduler(JobSettings settings, Collection<TaskState> saved) {
        this.saved = new ArrayList<>(saved);
        this.saved.sort(Comparator.comparingInt(TaskState::task));
        this.board = new Board(settings);
        this.availability = new Availability(board);
        this.rerouting = new Rerouting(board, availability);
        this.stragglers = new Stragglers(board, rerouting);
        this.outcomes = new Outcomes(board, rerouting, new Verification(board), stragglers);
        this.losses = new Losses(board, availability, rerouting, outcomes);
        this.notices = new Notices(board, outcomes, losses);
        this.renting = new Renting(board, availability, rerouting, stragglers);
        this.extensions = new Extensions(board);
        this.dealing = new Dealing(board, rerouting);
        this.placement = new Placement(board, rerouting, stragglers, renting, extensions, dealing, notices);
    }

    /**
     * Takes one step.
     *
     * @param nowMillis on the clock of {@link JobEvent.Term}; not negative
     * @throws IllegalStateException unless the first event, and no other, is {@link JobEvent.Opened}
     */
    public List<JobAction> on(long nowMillis, JobEvent event) {
        if (isOpen == event instanceof JobEvent.Opened) {
            throw new IllegalStateException("a job is opened once, by its first event; got " + event);
        }
        board.nowMillis = nowMillis;
        if (event instanceof JobEvent.Rented rented) {
            rented(rented);
        } else if (event instanceof JobEvent.NotRented refusal) {
            renting.notRented(refusal, wantsVms());
        } else if (!isOver) {
            onJob(event);
        }
        if (!isOver) {
            advance();
        }
        return board.drain();
    }

    private void onJob(JobEvent event) {
        if (event instanceof JobEvent.Opened opened) {
            open(opened.vms());
        } else if (event instanceof JobEvent.Tick tick) {
            board.spentMicros = tick.spentMicros();
            extensions.tick();
            renting.tick();
        } else if (event instanceof JobEvent.Offers offers) {
            offered(offers);
        } else if (event instanceof JobEvent.Resized resized) {
            resize(resized);
        } else if (event instanceof JobEvent.Cancelled) {
            end();
        } else {
            onVm(event);
        }
    }

    private void onVm(JobEvent event) {
        if (event instanceof JobEvent.Term term) {
            vm(term.vm()).ifPresent(vm -> {
                vm.endMillis = term.endMillis();
                vm.microsPerHour = term.microsPerHour();
            });
        } else if (event instanceof JobEvent.PriceRose rise) {
            vm(rise.vm()).ifPresent(vm -> extensions.priceRose(vm, rise));
        } else if (event instanceof JobEvent.Extended extended) {
            vm(extended.vm()).ifPresent(vm -> extensions.answered(vm, extended.problem()));
        } else if (event instanceof JobEvent.Silent silent) {
            vm(silent.vm()).ifPresent(vm -> vm.isSilent = silent.isSilent());
        } else if (event instanceof JobEvent.Lost lost) {
            vm(lost.vm()).ifPresent(vm -> lose(vm, lost.why()));
        } else if (event instanceof JobEvent.Noticed notice) {
            vm(notice.vm()).ifPresent(vm -> notices.noticed(vm, notice));
        } else if (event instanceof JobEvent.NoticeWithdrawn withdrawal) {
            vm(withdrawal.vm()).ifPresent(notices::withdrawn);
        } else if (event instanceof JobEvent.Interrupted answer) {
            attempt(answer.vm(), answer.task(), answer.attempt())
                    .ifPresent(attempt -> notices.interrupted(attempt, answer));
        } else if (event instanceof JobEvent.Checkpointed step) {
            attempt(step.vm(), step.task(), step.attempt()).ifPresent(this::checkpointed);
        } else if (event instanceof JobEvent.Ended end) {
            attempt(end.vm(), end.task(), end.attempt()).ifPresent(attempt -> {
                extensions.took(end.millis());
                outcomes.ended(attempt, end);
            });
        } else if (event instanceof JobEvent.Withdrawn answer) {
            attempt(answer.vm(), answer.task(), answer.attempt()).ifPresent(attempt -> {
                dealing.answered(attempt, answer.isWithdrawn());
                outcomes.review(attempt.task);
            });
        }
    }

    private void lose(Vm vm, String why) {
        if (vm.isClosing) {
            notices.ended(vm);
            return;
        }
        if (!vm.isGone) {
            renting.backOff(vm.provider);
        }
        losses.lost(vm, why);
    }

    private Optional<Vm> vm(String id) {
        return Optional.ofNullable(board.vms.get(id));
    }

    private Optional<Attempt> attempt(String vm, int task, int number) {
        return vm(vm).map(found -> found.queue.get(task)).filter(attempt -> attempt.number == number);
    }

    private void open(List<JobEvent.Rented> present) {
        isOpen = true;
        present.forEach(vm -> board.say("resuming with the VM " + vm.vm()));
        board.restore(saved, present);
        if (!present.isEmpty() || saved.stream().anyMatch(state -> state.end() == null && state.begun() > 0)) {
            availability.restarted();
        }
        saved.clear();
        outcomes.reviewAll();
    }

    private void offered(JobEvent.Offers answer) {
        List<VmOffer> offers = answer.offers();
        availability.offered(offers);
        for (Vm vm : List.copyOf(board.vms.values())) {
            if (vm.isGone) { // only now is it known whether the loss costs a try
                lose(vm, "it is over");
            }
        }
        placement.place();
        renting.offered(answer);
    }

    private void rented(JobEvent.Rented rented) {
        boolean isWanted = wantsVms();
        Vm vm = renting.rented(rented);
        if (isWanted) {
            board.say(vm.provider.name() + ": the VM " + vm.id + " is ready");
        } else {
            board.release(vm);
        }
    }

    private void checkpointed(Attempt attempt) {
        attempt.vm.keptUntilMillis = board.nowMillis;
        if (!attempt.hasAdvanced) {
            attempt.hasAdvanced = true;
            if (!attempt.task.checkpointBy.contains(attempt.vm.provider.id)) {
                attempt.task.checkpointBy.add(attempt.vm.provider.id);
            }
            board.save(attempt.task);
        }
    }

    private void resize(JobEvent.Resized resized) {
        board.vmsMax = resized.vms();
        board.vms.values().stream()
                .sorted(Comparator.comparing(vm -> !resized.keep().contains(vm.id)))
                .skip(resized.vms())
                .toList()
                .forEach(losses::dismiss);
    }

    private void advance() {
        notices.advance();
        if (outcomes.isExhausted()) {
            end();
        } else if (renting.isOutOfMoney()) {
            end();
            if (board.finished() < board.tasks.size()) {
                board.act(new JobAction.OutOfMoney());
            }
        } else if (availability.hasAsked()) {
            placement.place();
        }
    }

    private void end() {
        isOver = true;
        List.copyOf(board.vms.values()).forEach(placement::release);
        outcomes.publish();
        rerouting.rate();
        stragglers.rate();
    }

    private boolean wantsVms() {
        return !isOver && board.vms.size() < board.vmsMax;
    }

    public JobStatus status() {
        return new JobStatus(
                board.waiting(),
                board.running(),
                outcomes.held(),
                board.finished(),
                board.vms.size(),
                board.renting(),
                isOver ? "" : waitingFor(),
                wantsVms(),
                isOver);
    }

    private String waitingFor() {
        boolean lacksSecond = board.vms.isEmpty()
                && board.waiting() > 0
                && board.constraints().stream().allMatch(outcomes::awaitsSecondProvider)
                && availability.offering().stream().allMatch(renting::isUseless);
        return lacksSecond ? JobQueue.SECOND_PROVIDER : renting.waitingFor();
    }

    /** For the {@link JobQueue}, while the job is not over. */
    public JobQueue.Stage stage() {
        return renting.stage(board.vms.isEmpty()
                && board.constraints().stream()
                        .anyMatch(constraint ->
                                !constraint.excluded().isEmpty() && !outcomes.awaitsSecondProvider(constraint)));
    }

    /** The known providers that can take none of the waiting tasks. */
    public List<String> useless() {
        return board.providers.values().stream()
                .filter(renting::isUseless)
                .map(provider -> provider.id)
                .toList();
    }

    /** The providers without a free VM that the host should tell, at least every 30 seconds, that the job waits for its turn. */
    public List<String> awaited() {
        return isOver ? List.of() : renting.awaited();
    }

    /** Whether the end of a VM now would count as a loss: the job still has it, and no notice explains it. */
    public boolean isLoss(String vm) {
        return vm(vm).filter(known -> !known.isClosing).isPresent();
    }

    /** A VM for each task that is running or queued on one. */
    public Map<Integer, String> placement() {
        Map<Integer, String> vms = new TreeMap<>();
        board.vms.values().forEach(vm -> vm.queue.keySet().forEach(task -> vms.putIfAbsent(task, vm.id)));
        return vms;
    }
}
