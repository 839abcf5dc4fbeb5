package io.omerta.protocol.language.model;

import io.omerta.protocol.language.tree.DeferralKind;
import org.apiguardian.api.API;

/**
 * What becomes of a message in a state that has no transition for it.
 *
 * @param state place of the state
 */
@API(status = API.Status.STABLE)
public record DeferralModel(int state, MessageModel message, DeferralKind kind) {}
