package io.omerta.protocol.money.books;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an account has without all locks that the books still hold: with this and those locks they are the same again.
 *
 * @param last the account's last lock that is forgotten, or null if none is
 * @param ownMicros by what counts after an hour
 * @param firmMicros by what counts after two
 * @param isEnded whether a contested lock is forgotten, so that none will ever count again
 * @param isFirmEnded whether a lock is forgotten that never was firm
 * @param ownStampDays for each stamp that a forgotten lock still holds, the day on which it is free
 * @param firmStampDays the same for locks that are firm
 */
public record Opening(
        PeerId name,
        @Nullable Hash last,
        long ownMicros,
        long firmMicros,
        boolean isEnded,
        boolean isFirmEnded,
        List<Long> ownStampDays,
        List<Long> firmStampDays) {
    public Opening {
        ownStampDays = List.copyOf(ownStampDays);
        firmStampDays = List.copyOf(firmStampDays);
    }
}
