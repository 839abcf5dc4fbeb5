package io.omerta.sim.network.disk;

import io.omerta.sim.network.disk.DiskEvent.Kind;
import io.omerta.sim.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * What a crash does to the writes that no flush has covered. File systems do all of these (Pillai et al., "All file systems are not
 * created equal", OSDI 2014).
 */
@API(status = API.Status.STABLE)
public enum Unflushed {
    /** Half of all crashes are {@link #LOSE}; the others {@link #PREFIX}, {@link #REORDER} or {@link #TEAR}. */
    ANY,
    LOSE,
    KEEP,
    /** The writes up to a random one are kept. */
    PREFIX,
    /** Each write is kept with probability one half, so a later one may survive without an earlier one. */
    REORDER,
    /** One write that is not atomic is torn, and those before it are kept; {@link #PREFIX} if all are atomic. */
    TEAR;

    private static final List<Unflushed> DRAWN = List.of(LOSE, LOSE, LOSE, PREFIX, REORDER, TEAR);

    /** The fate of each write, in their order. */
    Kind[] fates(List<Write> writes, RandomStream stream) {
        Kind[] fates = new Kind[writes.size()];
        Arrays.fill(fates, Kind.LOST);
        switch (this) {
            case ANY -> {
                return DRAWN.get(stream.nextInt(DRAWN.size())).fates(writes, stream);
            }
            case LOSE -> {}
            case KEEP -> Arrays.fill(fates, Kind.KEPT);
            case PREFIX -> Arrays.fill(fates, 0, stream.nextInt(fates.length + 1), Kind.KEPT);
            case REORDER -> Arrays.setAll(fates, any -> stream.nextBoolean() ? Kind.KEPT : Kind.LOST);
            case TEAR -> {
                int[] tearable = IntStream.range(0, fates.length)
                        .filter(i -> writes.get(i).mayTear())
                        .toArray();
                if (tearable.length == 0) {
                    return PREFIX.fates(writes, stream);
                }
                int torn = tearable[stream.nextInt(tearable.length)];
                Arrays.fill(fates, 0, torn, Kind.KEPT);
                fates[torn] = Kind.TORN;
            }
        }
        return fates;
    }
}
