/**
 * Transactions that wait for a block and bid for a place in it, as Huberman, Leshno and Moallemi model them ("Monopoly without a
 * monopolist: an economic analysis of the Bitcoin payment system", Review of Economic Studies 2021).
 */
@NullMarked
package io.omerta.sim.network.mempool;

import org.jspecify.annotations.NullMarked;
