package io.omerta.protocol.job;

import java.util.function.IntPredicate;

/** A provider in a {@link FakeHost}; a good one unless a field is changed. */
final class FakeProvider {
    final String id;
    int slots = 1;
    long microsPerSecond = 10;
    long bootMillis = 20_000;
    double slowdown = 1;
    boolean isAccelerated;
    boolean failsBoot;
    boolean failsSetup;
    IntPredicate fails = task -> false;
    IntPredicate lies = task -> false;

    /** 0 if its VMs last. */
    long lifeMillis;

    /** Null unless it gives notices or has other consumers; then it takes the place of {@link #slots}. */
    FakePlaces places;

    /** So long after its boot it gives each VM notice; 0 for never. */
    long noticeAfterMillis;

    /** Its tasks make no progress. */
    boolean idles;

    /** It answers a signal with a changed checkpoint, but without progress. */
    boolean fakesCheckpoints;

    long paidMicros;
    long offersFromMillis;
    long fullUntilMillis;
    ProviderRecord record = ProviderRecord.NONE;
    int rentals;

    FakeProvider(String id) {
        this.id = id;
    }
}
