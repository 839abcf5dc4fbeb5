/**
 * The numbers of the protocol about which one may ask "what if". {@link io.omerta.protocol.rules.ProtocolRule} declares each once, and
 * a {@link io.omerta.protocol.rules.RuleSet} holds their values for a live node or a simulation. Limits of formats are not rules. This
 * package imports nothing of the protocol.
 */
@NullMarked
package io.omerta.protocol.rules;

import org.jspecify.annotations.NullMarked;
