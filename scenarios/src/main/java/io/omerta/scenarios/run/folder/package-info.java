/** Writes the files of a run folder. */
@NullMarked
package io.omerta.scenarios.run.folder;

import org.jspecify.annotations.NullMarked;
