package io.omerta.sim.economics.trust;

/** What becomes of a loss that is larger than the trust of who has to bear it. */
public enum Liability {
    /**
     * Trust ends at 0 and the rest is forgiven; while an identity is young it is derated as its credit is. Bad work is then
     * best done under a name that has nothing to lose.
     */
    FORGIVEN,
    /**
     * Losses count in full at any age, and what trust does not cover is paid from a surety, at the price at which trust is
     * earned. Each sale then changes what its provider has in trust and surety together by the same under any name.
     *
     * <p>So splitting an identity does not pay. Let s be trust and u the fines paid, in units of trust. A sale changes s - u
     * equally under any identity, except that younger ones are derated. Split identities pay at least as much and as early in
     * fines, which do not decay as lost trust does, so splitting never raises the sum of s - u. This also holds in coins while a
     * unit of trust is worth no more than {@code money.trust_price} plus its minted income. Without fines, no formula for a single
     * identity prevents that gain.
     */
    COVERED
}
