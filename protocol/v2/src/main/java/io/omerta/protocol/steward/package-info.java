/**
 * A steward's reserve, admissions and payouts, stored as blocks on its own chain. The chain is journalled, backed up and signed, so
 * the steward and an auditor derive the same state from it. Nodes that do not know these block types store them like any others.
 *
 * <p>Imports {@code chain}, {@code money}, {@code supply} and {@code wire}.
 */
@NullMarked
package io.omerta.protocol.steward;

import org.jspecify.annotations.NullMarked;
