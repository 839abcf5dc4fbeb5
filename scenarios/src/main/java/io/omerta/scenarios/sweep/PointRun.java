package io.omerta.scenarios.sweep;

import io.omerta.sim.study.ReplicationFindings;

/**
 * What one replication of a design has found, apart from its metrics.
 *
 * @param point number of the point, from 0
 * @param variant its name, or ""
 */
record PointRun(int point, String variant, ReplicationFindings findings) {}
