/** The built-in money supplies: grants, a fixed supply, and two that Sybil identities can exploit. Imports {@code nodes.api}. */
@NullMarked
package io.omerta.sim.economics.nodes.supply;

import org.jspecify.annotations.NullMarked;
