/**
 * Proof-of-work miners with shares of power, honest or selfish, and what each of them earns.
 *
 * <p>Selfish miners follow Eyal and Sirer, "Majority is not enough: Bitcoin mining is vulnerable" (Financial Cryptography 2014).
 */
@NullMarked
package io.omerta.sim.network.mining;

import org.jspecify.annotations.NullMarked;
