package io.omerta.protocol.v3.fuzz;

/** Ends a history in which a claim is broken although its conditions hold. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Claim claim;

    Violation(Claim claim, String what) {
        super(what);
        this.claim = claim;
    }

    public Claim claim() {
        return claim;
    }
}
