/**
 * The ledger fuzzer: real nodes in drawn histories, judged by checks that keep records of their own. Begin with {@link
 * io.omerta.protocol.v3.fuzz.Fuzzer}.
 *
 * <p>A {@code Club} of {@code Member}s is the smallest host of nodes, and the tests of this module use it too. A {@code World} draws what
 * happens to it, in the moves of a {@code Script}. Each {@code Claim} has one check, which also decides whether the claim's conditions hold. Imports all other packages,
 * and none of them imports it.
 */
@NullMarked
package io.omerta.protocol.v3.fuzz;

import org.jspecify.annotations.NullMarked;
