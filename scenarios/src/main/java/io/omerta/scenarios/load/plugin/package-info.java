/** Compiles and loads the classes of plug-ins. */
@NullMarked
package io.omerta.scenarios.load.plugin;

import org.jspecify.annotations.NullMarked;
