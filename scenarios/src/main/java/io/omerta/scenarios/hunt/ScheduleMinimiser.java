package io.omerta.scenarios.hunt;

import io.omerta.scenarios.hunt.Strikes.Naming;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.FaultTimes;
import io.omerta.sim.history.HistoryTable;
import io.omerta.sim.network.client.ClientsSchema;
import io.omerta.sim.network.client.ClientsSpec;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Minimises a failure down to single messages, steps and operations.
 *
 * <p>Removing an early fault from a long run changes all that follows, so delta debugging alone leaves many that only keep the run on
 * its course. This first looks for the same failure in ever shorter runs, with the same kinds of fault and other seeds. Then it lists
 * what the faults struck and what the clients called, and removes entries from those lists.
 */
final class ScheduleMinimiser {
    static final String CLIENTS = "workload.clients";
    static final String OPERATIONS = CLIENTS + ".operations";

    /** The search for a shorter run ends after so many misses in a row. */
    private static final int MISSES_MAX = 60;

    /** So few strikes and operations need no shorter run. */
    private static final int FEW = 4;

    private static final int HALVINGS = 5;
    private static final Pattern NAMING_KEY = Pattern.compile("faults\\[\\d+]\\.(from|to|messages|names)");

    /** The failure that is being minimised. */
    interface Subject {
        ScenarioDraft least();

        /** Runs a draft, which becomes the least if it fails alike. Null if it does not. */
        @Nullable
        Trial attempt(ScenarioDraft draft, Strikes watch);

        boolean isSpent();
    }

    @FunctionalInterface
    private interface Removal {
        boolean attempt(int from, int to);
    }

    private final Subject subject;
    private final FaultModel model;
    private final boolean mayAddDelays;
    private final RandomStream stream = new RandomStreams(0).stream("minimise.shorter");

    /** Of the least draft's run. */
    private Strikes strikes = new Strikes(false);

    private List<HistoryTable.Row> history = List.of();

    /** The fewest operations for which {@link #findWithFewerOperations} has been tried. */
    private int operationsSearched = Integer.MAX_VALUE;

    /** @param isModelStated if not, only the failure's own faults tell what its protocol should tolerate */
    ScheduleMinimiser(Subject subject, FaultModel model, boolean isModelStated) {
        this.subject = subject;
        this.model = model;
        this.mayAddDelays = model.widened().isUnlimited()
                && (isModelStated
                        || faults().stream()
                                .anyMatch(fault ->
                                        fault instanceof ChosenFault.DelayMessage || fault instanceof Fault.Reorder));
    }

    /** Whether a key says which message or step is struck. Without it a fault may do the same, but tells a reader less. */
    static boolean namesStrike(ScenarioDraft draft, String place) {
        return NAMING_KEY.matcher(place).matches()
                && String.valueOf(draft.value(place.replaceFirst("\\w+$", "type")))
                        .matches(".*-message|crash-after");
    }

    private Scenario scenario() {
        return Objects.requireNonNull(subject.least().load(), "it has been run");
    }

    private List<Fault> faults() {
        return scenario().mesh().faults();
    }

    private @Nullable ClientsSpec clients() {
        return ClientsSpec.of(scenario().mesh().workload());
    }

    private boolean attempt(ScenarioDraft draft) {
        Strikes watch = new Strikes(false);
        Trial trial = subject.attempt(draft, watch);
        if (trial != null) {
            strikes = watch;
            history = HistoryTable.rows(trial.tables());
        }
        return trial != null;
    }

    private boolean hasLists() {
        return clients() != null || faults().stream().anyMatch(ChosenFault.class::isInstance);
    }

    /** Whether it has faults that strike messages without naming them, and the model allows naming them instead. */
    private boolean mayReplace() {
        return model.widened().isUnlimited() && faults().stream().anyMatch(ShorterRuns::isOfNodesMessages);
    }

    /** @param mayShorten false if the failure is that too little has happened */
    void begin(boolean mayShorten) {
        if (!(hasLists() || (mayShorten && mayReplace())) || !attempt(subject.least())) {
            return;
        }
        if (mayShorten) {
            cut();
            findShorter();
            listReordered();
            for (int i = 0; i < MISSES_MAX && mayReplace() && !subject.isSpent(); i++) {
                attempt(new ShorterRuns(subject.least(), scenario()).replaced(stream));
            }
        }
        ClientsSpec clients = clients();
        // A lack of progress shows only in a last phase.
        if (clients != null && clients.operations() == null && !list(ClientsSchema.listing(clients, history))) {
            list(ClientsSchema.listing(history, false));
        }
        if (strikes.isComplete()) {
            attempt(with(entries(Naming.BY_ORDER)));
        }
    }

    private boolean list(Map<String, String> keysOfClients) {
        ScenarioDraft listed = subject.least();
        try {
            for (Map.Entry<String, String> key : keysOfClients.entrySet()) {
                listed = listed.with(CLIENTS + "." + key.getKey(), key.getValue());
            }
        } catch (InvalidInputException tooLongForAFile) {
            return false;
        }
        return attempt(listed);
    }

    /** Makes the same run, with a delay for each message in the place of the faults that have reordered it. */
    private void listReordered() {
        Strikes watch = new Strikes(true);
        if (mayReplace()
                && faults().stream().anyMatch(Fault.Reorder.class::isInstance)
                && subject.attempt(subject.least(), watch) != null
                && watch.isComplete()) {
            attempt(with(entries(watch, Naming.BY_ORDER)));
        }
    }

    /** Removes operations and faults until none can go. */
    void takeAway() {
        if (!hasLists() || !attempt(subject.least())) {
            return;
        }
        ScenarioDraft before = subject.least();
        boolean isSmaller = true;
        while (!subject.isSpent() && (isSmaller || findWithFewerOperations())) {
            isSmaller = remove(() -> subject.least().length(OPERATIONS), this::withoutOperations);
            isSmaller |= strikes.isComplete()
                    && remove(() -> entries(Naming.BY_ORDER).size(), this::withoutFaults);
        }
        // A reader counts messages more easily than milliseconds.
        if (strikes.isComplete() && !subject.least().equals(before)) {
            attempt(with(entries(Naming.BY_ORDER)));
        }
    }

    /**
     * An operation may be needed only because it lets one message overtake another, which a delay can do as well. So this keeps the
     * operations that conflict and few others, and tries short delays at random.
     */
    private boolean findWithFewerOperations() {
        ClientsSpec clients = clients();
        List<ClientsSpec.Planned> listed = clients == null ? null : clients.operations();
        List<Long> conflicting = history.stream()
                .filter(HistoryTable.Row::conflicts)
                .map(HistoryTable.Row::id)
                .toList();
        if (listed == null
                || listed.size() <= Math.max(FEW, conflicting.size())
                || listed.size() >= operationsSearched
                || !strikes.isComplete()
                || !mayAddDelays) {
            return false;
        }
        operationsSearched = listed.size();
        long lastNanos =
                history.stream().mapToLong(HistoryTable.Row::endedNanos).max().orElse(1);
        long quickestNanos = history.stream()
                .mapToLong(row -> row.endedNanos() - row.calledNanos())
                .filter(nanos -> nanos > 0)
                .min()
                .orElse(1);
        for (int i = 0; i < 2 * MISSES_MAX && !subject.isSpent(); i++) {
            List<String> faults = entries(Naming.BY_TIME);
            faults.add("{type: delay-message, probability: 0." + (10 + stream.nextInt(40)) + ", max_delay: "
                    + FaultDraws.rounded(quickestNanos * (0.2 + stream.nextDouble())) + " ns, duration: "
                    + Math.max(1, lastNanos) + " ns}");
            ScenarioDraft draft = with(faults);
            double kept = 0.6 * stream.nextDouble();
            for (int place = listed.size() - 1; place >= 0; place--) {
                if (!conflicting.contains(listed.get(place).request().id()) && !stream.nextBernoulli(kept)) {
                    draft = draft.without(OPERATIONS, place, place + 1);
                }
            }
            if (draft.length(OPERATIONS) < listed.size() && attempt(draft)) {
                attempt(with(entries(Naming.BY_ORDER)));
                return true;
            }
        }
        return false;
    }

    private void cut() {
        long tooShort = 0;
        for (int i = 0; i < HALVINGS; i++) {
            ShorterRuns runs = new ShorterRuns(subject.least(), scenario());
            long nanos = FaultDraws.rounded((tooShort + runs.lengthNanos()) / 2.0);
            if (nanos <= tooShort || nanos >= runs.lengthNanos()) {
                return;
            }
            tooShort = attempt(runs.cut(nanos)) ? tooShort : nanos;
        }
    }

    private void findShorter() {
        boolean isShorter = true;
        while (isShorter && (strikes.count() > FEW || history.size() > FEW || mayReplace())) {
            ShorterRuns runs = new ShorterRuns(subject.least(), scenario());
            boolean mayReplace = mayReplace();
            isShorter = false;
            for (int i = 0; i < MISSES_MAX && !isShorter && runs.lengthNanos() > 1 && !subject.isSpent(); i++) {
                isShorter = attempt(runs.similar(stream, mayReplace));
            }
            if (isShorter) {
                cut();
            }
        }
    }

    private List<String> entries(Naming naming) {
        return entries(strikes, naming);
    }

    /** The faults of the least draft, with one for each strike in the place of those that choose. */
    private List<String> entries(Strikes struck, Naming naming) {
        List<Fault> faults = faults();
        List<String> entries = new ArrayList<>();
        long untilNanos = 0;
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            if (fault instanceof ChosenFault) {
                untilNanos = Math.max(untilNanos, FaultTimes.end(fault));
            } else if (fault instanceof Fault.Reorder && struck.listsReordered()) {
                untilNanos = Math.max(untilNanos, fault.quietAt());
            } else {
                entries.add(String.valueOf(subject.least().yaml("faults[" + i + "]")));
            }
        }
        entries.addAll(struck.faults(naming, untilNanos, model.healedNanos()));
        return entries;
    }

    private ScenarioDraft with(List<String> faults) {
        return subject.least().with("faults", faults.toString());
    }

    private boolean withoutFaults(int from, int to) {
        List<String> byOrder = entries(Naming.BY_ORDER);
        List<String> byTime = entries(Naming.BY_TIME);
        byOrder.subList(from, to).clear();
        byTime.subList(from, to).clear();
        return attempt(with(byOrder)) || (!byTime.equals(byOrder) && attempt(with(byTime)));
    }

    private boolean withoutOperations(int from, int to) {
        if (!strikes.isComplete()) {
            return attempt(subject.least().without(OPERATIONS, from, to));
        }
        List<String> byOrder = entries(Naming.BY_ORDER);
        List<String> byTime = entries(Naming.BY_TIME);
        // Only for the last operations: a reader learns more from a crash that names its step.
        List<String> byClock = subject.least().length(OPERATIONS) <= 2 ? entries(Naming.BY_CLOCK) : byTime;
        return Stream.of(byTime, byOrder, byClock)
                .distinct()
                .anyMatch(faults -> attempt(with(faults).without(OPERATIONS, from, to)));
    }

    /** Tries to remove each half of a list, then each quarter, and so on; later entries first, since earlier ones do not need them. */
    private boolean remove(IntSupplier length, Removal removal) {
        boolean isSmaller = false;
        for (int size = (length.getAsInt() + 1) / 2; size > 0; size = size == 1 ? 0 : (size + 1) / 2) {
            for (int end = length.getAsInt(); end > 0 && !subject.isSpent(); ) {
                int from = Math.max(0, end - size);
                isSmaller |= removal.attempt(from, end);
                end = Math.min(from, length.getAsInt());
            }
        }
        return isSmaller;
    }
}
