package io.omerta.protocol.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Rents VMs for the waiting tasks within the spending limit, spreads them over providers, and backs off from those that fail. */
final class Renting {
    private static final int ASK_TICKS = 6;

    /** The other rules need to know who else is there, even while no VM is wanted. */
    private static final int REFRESH_TICKS = 120;

    private static final int BACKOFF_TICKS = 30;
    private static final int DOUBLINGS_MAX = 5;

    /** Two minutes, in which open bills may leave something of the limit. */
    private static final int PENNILESS_TICKS = 240;

    /** Two minutes, for which a job that has learnt something about its providers stays loaded without a usable offer. */
    private static final int DORMANT_TICKS = 240;

    private final Board board;
    private final Availability availability;
    private final Rerouting rerouting;
    private final Stragglers stragglers;
    private boolean isAsking;
    private long answeredMillis;
    private boolean foundNone;
    private String lackOfMoney = "";
    private String waitingFor = "";
    private long pennilessSinceMillis = Provider.NEVER;
    private long unservedSinceMillis = Provider.NEVER;
    private boolean wasRefused;

    Renting(Board board, Availability availability, Rerouting rerouting, Stragglers stragglers) {
        this.board = board;
        this.availability = availability;
        this.rerouting = rerouting;
        this.stragglers = stragglers;
    }

    private boolean wantsMore() {
        return board.hasRoom() && board.waiting() > board.renting();
    }

    void tick() {
        long pauseTicks = !wantsMore() ? REFRESH_TICKS : foundNone ? ASK_TICKS : 0;
        // The clock of a live node may be set back.
        if (!isAsking
                && (!availability.hasAsked()
                        || Math.abs(board.nowMillis - answeredMillis) >= board.ticks(pauseTicks))) {
            isAsking = true;
            board.act(new JobAction.AskOffers());
        }
    }

    void offered(JobEvent.Offers offers) {
        Ranking<VmOffer> ranking =
                offers.order().rank(offers.offers(), VmOffer.VIEW, board.nowMillis, offers.failedMembers());
        isAsking = false;
        answeredMillis = board.nowMillis;
        List<Provider> coming = new ArrayList<>();
        board.providers.values().forEach(provider -> provider.renting.forEach(price -> coming.add(provider)));
        int before = coming.size();
        boolean isTooDear = false;
        waitingFor = "";
        for (Constraint constraint : board.constraints()) {
            int wanted = board.queue(constraint).size();
            for (Provider provider : List.copyOf(coming)) {
                if (wanted > 0 && rerouting.allows(constraint, provider)) {
                    coming.remove(provider);
                    wanted--;
                }
            }
            if (!rent(constraint, wanted, ranking)) {
                isTooDear |= candidates(constraint).findAny().isPresent();
                waitingFor = isTooDear ? "the rest of the spending limit pays for no further VM" : whyNone(constraint);
            }
        }
        foundNone = board.renting() == before;
        pennilessSinceMillis =
                isTooDear && isPenniless() ? Math.min(pennilessSinceMillis, board.nowMillis) : Provider.NEVER;
        unservedSinceMillis = isUnserved() ? Math.min(unservedSinceMillis, board.nowMillis) : Provider.NEVER;
    }

    /** Whether the job has no VM, and no free one is of use to it now or after a pause. */
    private boolean isUnserved() {
        return board.vms.isEmpty()
                && board.renting() == 0
                && availability.offering().stream()
                        .noneMatch(provider -> provider.offer.free() > 0
                                && !isUseless(provider)
                                && (provider.offer.leastMicros() <= board.freeMicros() || !waitsForCheaper()));
    }

    boolean isUseless(Provider provider) {
        return provider.isOutvoted || board.constraints().stream().noneMatch(constraint -> constraint.admits(provider));
    }

    /** @param hasDeadline whether a waiting task will fail if no provider comes for it */
    JobQueue.Stage stage(boolean hasDeadline) {
        if (!board.vms.isEmpty() || board.renting() > 0) {
            return JobQueue.Stage.RUNNING;
        }
        boolean isPausing =
                board.providers.values().stream().anyMatch(provider -> provider.backoffUntilMillis > board.nowMillis);
        if (isPausing || (availability.hasAsked() && unservedSinceMillis == Provider.NEVER)) {
            return wasRefused || availability.offering().stream().anyMatch(this::isPaused)
                    ? JobQueue.Stage.REFUSED
                    : JobQueue.Stage.STALLED;
        }
        boolean hasLearnt = board.providers.values().stream().anyMatch(Provider::isTried);
        return !hasDeadline && unservedSinceMillis <= answeredMillis - (hasLearnt ? board.ticks(DORMANT_TICKS) : 0)
                ? JobQueue.Stage.DORMANT
                : JobQueue.Stage.SEEKING;
    }

    /** False if there are too few offers. */
    private boolean rent(Constraint constraint, int wanted, Ranking<VmOffer> ranking) {
        for (int i = 0; i < wanted && board.hasRoom(); i++) {
            Provider best = candidates(constraint)
                    .filter(affordable())
                    .min(preference(ranking))
                    .orElse(null);
            if (best == null) {
                return false;
            }
            long micros = Math.min(best.offer.micros(), board.freeMicros());
            best.renting.add(micros);
            board.act(new JobAction.Rent(best.id, micros));
        }
        return true;
    }

    /**
     * A job without a VM takes one for as long as the rest of its limit pays. Further VMs need their whole time: shared among many, a
     * limit could end every task before its result.
     */
    private Predicate<Provider> affordable() {
        long freeMicros = board.freeMicros();
        boolean isFirst = board.vms.isEmpty() && board.renting() == 0;
        return provider -> (isFirst ? provider.offer.leastMicros() : provider.offer.micros()) <= freeMicros;
    }

    private Stream<Provider> candidates(Constraint constraint) {
        return availability.offering().stream()
                .filter(provider -> provider.offer.free() > provider.renting.size() && isWelcome(constraint, provider));
    }

    private boolean isWelcome(Constraint constraint, Provider provider) {
        return provider.backoffUntilMillis <= board.nowMillis
                && !isPaused(provider)
                && rerouting.allows(constraint, provider);
    }

    private boolean isPaused(Provider provider) {
        return provider.offer.record().isPaused(board.nowMillis);
    }

    /** The full providers at which the job would rent a VM now. */
    List<String> awaited() {
        Predicate<Provider> affordable = affordable();
        List<Constraint> constraints = wantsMore() ? board.constraints() : List.of();
        return availability.offering().stream()
                .filter(provider -> provider.offer.free() == 0
                        && affordable.test(provider)
                        && constraints.stream().anyMatch(constraint -> isWelcome(constraint, provider)))
                .map(provider -> provider.id)
                .toList();
    }

    private Comparator<Provider> preference(Ranking<VmOffer> ranking) {
        return Comparator.comparing(
                provider -> provider.offer, ranking.spread(offer -> use(board.provider(offer.provider()))));
    }

    private Ranking.Use use(Provider provider) {
        return new Ranking.Use(provider.load(), provider.losses + provider.refusalsInARow, isSuspect(provider));
    }

    private boolean isSuspect(Provider provider) {
        return provider.losses > provider.successes
                || stragglers.isSlow(provider)
                || provider.offer.record().isSuspect(board.nowMillis);
    }

    /** Whether only the limit on VMs keeps the job from a promising provider for the tasks that it would rent for next. */
    boolean hasReplacement() {
        return !board.hasRoom()
                && board.waiting() > board.renting()
                && candidates(board.constraints().get(0))
                        .filter(affordable())
                        .anyMatch(provider -> !isSuspect(provider));
    }

    private String whyNone(Constraint constraint) {
        List<Provider> free = availability.offering().stream()
                .filter(provider -> provider.offer.free() > provider.renting.size())
                .toList();
        if (availability.offering().isEmpty()) {
            return "no reachable peer offers suitable VMs";
        } else if (!lackOfMoney.isEmpty()) {
            return "waiting for money: " + lackOfMoney;
        } else if (free.isEmpty()) {
            return "all suitable VMs are taken";
        } else if (free.stream().allMatch(this::isPaused)) {
            return whyPaused(Collections.min(
                    free,
                    Comparator.comparingLong(each -> each.offer.record().waste().pausedUntilMillis())));
        }
        return free.stream().anyMatch(provider -> rerouting.allows(constraint, provider))
                ? "a provider whose VM was lost is asked again in a while"
                : "waiting for another provider: those with a free VM have failed, or have already run these tasks";
    }

    private static String whyPaused(Provider provider) {
        Waste waste = provider.offer.record().waste();
        return provider.name() + " has ended VMs " + waste.notices()
                + " times before their work could be kept, so it is not asked until "
                + Instant.ofEpochSecond(waste.pausedUntilMillis() / 1_000)
                + "; a --checkpoint or shorter tasks avoid that, and you can clear its record in rented/providers";
    }

    /** A queued job that has spent nothing waits for a cheaper offer. */
    private boolean waitsForCheaper() {
        return board.settings.has(JobSettings.Option.QUEUE) && board.spentMicros == 0;
    }

    private boolean isPenniless() {
        long freeMicros = board.freeMicros();
        return board.vms.isEmpty()
                && board.renting() == 0
                && !waitsForCheaper()
                && !availability.anyUsable(provider -> provider.offer.leastMicros() <= freeMicros
                        && board.constraints().stream().anyMatch(constraint -> rerouting.suits(constraint, provider)));
    }

    boolean isOutOfMoney() {
        return pennilessSinceMillis < answeredMillis - board.ticks(PENNILESS_TICKS);
    }

    Vm rented(JobEvent.Rented rented) {
        Provider provider = answered(rented.provider());
        provider.refusalsInARow = 0;
        provider.rentalsAtRefusal = 0;
        lackOfMoney = "";
        wasRefused = false;
        return board.add(rented.vm(), rented.provider());
    }

    void notRented(JobEvent.NotRented refusal, boolean isWanted) {
        Provider provider = answered(refusal.provider());
        if (!isWanted) {
            return;
        }
        wasRefused = true;
        lackOfMoney = refusal.lacksMoney() ? refusal.why() : "";
        if (refusal.lacksMoney()) {
            provider.backoffs = 0; // not its fault, so the pause does not grow
        } else if (provider.rentalsAtRefusal > 0) {
            provider.rentalsAtRefusal--;
        } else {
            provider.refusalsInARow++;
            provider.rentalsAtRefusal = provider.renting.size();
        }
        backOff(provider);
        board.say(provider.name() + ": no VM: " + refusal.why());
    }

    /** Answers do not say which rental they are for, so both sums assume the worst. */
    private Provider answered(String id) {
        Provider provider = board.provider(id);
        if (!provider.renting.isEmpty()) {
            board.spentMicros += Collections.max(provider.renting);
            provider.renting.remove(Collections.min(provider.renting));
        }
        return provider;
    }

    void backOff(Provider provider) {
        provider.backoffUntilMillis =
                board.nowMillis + (board.ticks(BACKOFF_TICKS) << Math.min(provider.backoffs++, DOUBLINGS_MAX));
        foundNone = false;
    }

    /** Whether the job has all the VMs that it can get for now. */
    boolean isSettled() {
        return board.renting() == 0 && (foundNone || !board.hasRoom());
    }

    String waitingFor() {
        return wantsMore() ? waitingFor : "";
    }
}
