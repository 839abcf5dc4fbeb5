package io.omerta.protocol.machine;

/**
 * A timer of an actor, with the effects that concern it.
 *
 * @param delayMillis the shortest delay, at least 0
 * @param longestMillis the same unless the timeout is randomised
 */
record Timer(long delayMillis, long longestMillis, MachineEffect.ArmTimer shortest, MachineEffect.CancelTimer cancel) {
    static Timer of(int number, long delayMillis, long longestMillis) {
        return new Timer(
                delayMillis,
                longestMillis,
                new MachineEffect.ArmTimer(number, delayMillis),
                new MachineEffect.CancelTimer(number));
    }

    MachineEffect.ArmTimer arm(Surroundings surroundings) {
        return longestMillis == delayMillis
                ? shortest
                : new MachineEffect.ArmTimer(
                        shortest.timer(), surroundings.timeoutMillis(shortest.timer(), delayMillis, longestMillis));
    }
}
