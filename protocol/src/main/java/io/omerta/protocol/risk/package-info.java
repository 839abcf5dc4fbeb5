/**
 * How a consumer on a network of protocol v3 judges providers, without I/O, for live and simulated nodes alike. {@link
 * io.omerta.protocol.risk.RiskBudget} holds its own experience, and {@link io.omerta.protocol.risk.Complaints} that of other members.
 * Together they give each offer a {@link io.omerta.protocol.risk.Risk}, which {@code job.Ranking} orders. No balance depends on any of it.
 *
 * <p>Imports {@code members}, {@code money}, {@code session} and what they rest on.
 */
@NullMarked
package io.omerta.protocol.risk;

import org.jspecify.annotations.NullMarked;
