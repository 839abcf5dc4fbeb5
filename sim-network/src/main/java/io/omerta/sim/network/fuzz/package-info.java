/** A history of the ledger fuzzer as a workload, so that it can be minimised, reported and played back. May import {@code plan}. */
@NullMarked
package io.omerta.sim.network.fuzz;

import org.jspecify.annotations.NullMarked;
