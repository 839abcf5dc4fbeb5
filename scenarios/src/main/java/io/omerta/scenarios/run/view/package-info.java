/** Records one replication for the interactive viewer. */
@NullMarked
package io.omerta.scenarios.run.view;

import org.jspecify.annotations.NullMarked;
