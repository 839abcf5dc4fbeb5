/**
 * What {@code hunt} and {@code redteam} share. A {@link io.omerta.scenarios.campaign.Proposer} makes attempts against a
 * {@link io.omerta.scenarios.campaign.Target}; a {@link io.omerta.scenarios.campaign.Campaign} stores and resumes them, keeps each
 * finding, and writes one report for one world or a series.
 */
@NullMarked
package io.omerta.scenarios.campaign;

import org.jspecify.annotations.NullMarked;
