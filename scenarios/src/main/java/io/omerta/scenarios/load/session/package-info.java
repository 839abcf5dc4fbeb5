/** The keys of the sessions workload, and the protocol that they select. */
@NullMarked
package io.omerta.scenarios.load.session;

import org.jspecify.annotations.NullMarked;
