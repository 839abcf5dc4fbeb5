/**
 * Omerta's own workloads as users of {@code workload}: their attackers, warnings, heap estimates, reports and playback. The loader, the
 * runner and the fuzzer find them as services, and never import this package.
 */
@NullMarked
package io.omerta.scenarios.builtin;

import org.jspecify.annotations.NullMarked;
