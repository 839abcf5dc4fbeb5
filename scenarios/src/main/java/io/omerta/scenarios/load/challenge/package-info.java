/** Reads what attacks Omerta's own protocol: challenges, their plans, worlds and blind tasks, and changed protocol files. */
@NullMarked
package io.omerta.scenarios.load.challenge;

import org.jspecify.annotations.NullMarked;
