package io.omerta.sim.network.world;

import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** Ties go to the lower id, and a signer can choose an id by dating its statement back. */
public final class IdSearch {

    /** Enough to win or lose a tie against a few rivals all but always. */
    public static final int TRIES_MAX = 4_096;

    private IdSearch() {}

    /** The latest statement up to a time whose id is fit, or else the last that was tried. */
    public static Statement sign(LongFunction<Statement> dated, long latestMillis, Predicate<Hash> isFit) {
        Statement statement = dated.apply(latestMillis);
        for (int tries = 1; tries < TRIES_MAX && !isFit.test(statement.id()); tries++) {
            statement = dated.apply(latestMillis - tries);
        }
        return statement;
    }
}
