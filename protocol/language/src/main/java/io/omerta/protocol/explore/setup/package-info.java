/** What the model checker is given: members, calls, value domains and bounds. */
@NullMarked
package io.omerta.protocol.explore.setup;

import org.jspecify.annotations.NullMarked;
