/** The keys of the sections of a scenario file. */
@NullMarked
package io.omerta.scenarios.load.schema;

import org.jspecify.annotations.NullMarked;
