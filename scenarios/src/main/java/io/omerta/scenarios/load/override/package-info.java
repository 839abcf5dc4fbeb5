/** Changes to a scenario by {@code --set}, variants and sweeps. */
@NullMarked
package io.omerta.scenarios.load.override;

import org.jspecify.annotations.NullMarked;
