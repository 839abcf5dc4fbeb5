package io.omerta.scenarios.campaign;

import java.util.List;
import java.util.stream.IntStream;

/** Records which mutants' instructions the unchanged code reaches. */
public final class MutantProbes {
    static final int MUTANTS_MAX = 10_000;

    private static final boolean[] REACHED = new boolean[MUTANTS_MAX];

    /** A class is initialised once, but its constants serve all later checks. */
    private static final boolean[] IN_INITIALISER = new boolean[MUTANTS_MAX];

    private MutantProbes() {}

    /** Called by the classes of {@link MutantSample#writeProbed}. */
    public static void hit(int mutant) {
        if (!REACHED[mutant]) {
            REACHED[mutant] = true;
            IN_INITIALISER[mutant] = StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getMethodName().equals("<clinit>")));
        }
    }

    /** Those reached since the last call. */
    static List<Integer> take() {
        List<Integer> reached = IntStream.range(0, MUTANTS_MAX)
                .filter(mutant -> REACHED[mutant])
                .boxed()
                .toList();
        System.arraycopy(IN_INITIALISER, 0, REACHED, 0, MUTANTS_MAX);
        return reached;
    }
}
