/**
 * What a workload can tell the loader, the runner, the fuzzer and the viewer, beside its model. Its specification implements the
 * interfaces that it needs, and {@link io.omerta.scenarios.workload.Capabilities} finds them. Imports only {@code model}.
 */
@NullMarked
package io.omerta.scenarios.workload;

import org.jspecify.annotations.NullMarked;
