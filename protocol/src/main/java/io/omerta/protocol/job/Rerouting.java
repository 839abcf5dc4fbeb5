package io.omerta.protocol.job;

/** Keeps tasks away from providers that fail where others work. If all fail, the fault is the job's, and nobody is avoided. */
final class Rerouting {
    private static final int FAILURES_MIN = 3;

    /** A run of failures counts only if it is less likely than this at the failure rate of the other providers. */
    private static final double CHANCE_MAX = 0.001;

    private final Board board;
    private final Availability availability;
    private final boolean isOn;

    Rerouting(Board board, Availability availability) {
        this.board = board;
        this.availability = availability;
        this.isOn = board.settings.has(JobSettings.Option.REROUTE);
    }

    void ended(Vm vm, TaskResult.Kind kind) {
        Provider provider = vm.provider;
        provider.failsSetup = kind == TaskResult.Kind.SETUP_FAILED;
        if (kind == TaskResult.Kind.SUCCEEDED) {
            provider.successes++;
            provider.failuresInARow = 0;
            vm.failuresInARow = 0;
        } else if (kind == TaskResult.Kind.FAILED) {
            provider.failures++;
            provider.failuresInARow++;
            vm.failuresInARow++;
        }
    }

    boolean avoidsSetupAt(Provider provider) {
        return isOn && provider.failsSetup && availability.anyUsable(other -> !other.failsSetup);
    }

    boolean avoids(Provider provider) {
        return provider.isOutvoted || avoidsSetupAt(provider) || keepsFailing(provider, provider.failuresInARow);
    }

    boolean avoids(Vm vm) {
        return avoids(vm.provider) || keepsFailing(vm.provider, vm.failuresInARow);
    }

    /** A provider whose first task still runs counts as working: a VM that fails at once would empty the queue meanwhile. */
    private boolean keepsFailing(Provider provider, int inARow) {
        return isOn
                && isUnlikely(provider, inARow)
                && availability.anySoon(other -> !other.equals(provider)
                        && !other.failsSetup
                        && other.failuresInARow < FAILURES_MIN
                        && (other.successes > 0 || other.load() > 0));
    }

    private boolean isUnlikely(Provider provider, int inARow) {
        if (inARow < FAILURES_MIN) {
            return false;
        }
        double failures = 0;
        double all = 0;
        for (Provider other : board.providers.values()) {
            if (!other.equals(provider) && other.successes > 0) {
                failures += other.failures;
                all += other.failures + other.successes;
            }
        }
        return StrictMath.pow(failures / Math.max(1, all), inARow) < CHANCE_MAX;
    }

    /** Whether a task may go to a provider now. Of those that will soon have a VM, it goes to one that has lost it least often. */
    boolean allows(Constraint constraint, Provider provider) {
        int losses = constraint.losses(provider);
        return suits(constraint, provider)
                && (losses == 0
                        || !isOn
                        || !availability.anySoon(
                                other -> constraint.losses(other) < losses && suits(constraint, other)));
    }

    boolean suits(Constraint constraint, Provider provider) {
        return constraint.admits(provider) && !avoids(provider);
    }

    boolean canPlace(Constraint constraint) {
        return constraint.excluded().isEmpty() || availability.anyUsable(provider -> suits(constraint, provider));
    }

    /** At the end of the job, when it is known whether the tasks work anywhere. */
    void rate() {
        for (Provider provider : board.providers.values()) {
            if (isOn
                    && (provider.failsSetup || isUnlikely(provider, provider.failuresInARow))
                    && board.providers.values().stream()
                            .anyMatch(other -> !other.equals(provider) && other.successes > 0)) {
                board.rate(provider, ProviderRecord.failure(board.nowMillis));
            }
        }
    }
}
