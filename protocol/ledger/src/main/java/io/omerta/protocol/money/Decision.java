package io.omerta.protocol.money;

import org.jspecify.annotations.Nullable;

/**
 * A provider's answer to a lock. A VM that is already running continues unless the lock is refused.
 *
 * @param isRelied whether the provider can rely on the lock, and so needs neither trust in the consumer nor its allowance
 * @param refusal null unless the beginning is {@link Beginning#NEVER}
 */
public record Decision(Beginning beginning, boolean isRelied, @Nullable Decline refusal) {
    public static Decision refuse(Decline reason) {
        return new Decision(Beginning.NEVER, false, reason);
    }

    public boolean isRefused() {
        return refusal != null;
    }
}
