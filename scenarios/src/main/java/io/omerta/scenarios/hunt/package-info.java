/**
 * Finds runs in which something goes wrong, and takes away from them what that does not need. Knows scenarios as text that it
 * changes ({@code load}), and runs them ({@code run}); what to try next is a matter of {@link io.omerta.scenarios.hunt.RuleSearch}.
 */
@NullMarked
package io.omerta.scenarios.hunt;

import org.jspecify.annotations.NullMarked;
