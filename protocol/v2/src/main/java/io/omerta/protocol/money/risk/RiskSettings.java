package io.omerta.protocol.money.risk;

import io.omerta.protocol.wire.PeerId;
import java.util.List;

/**
 * The part of a node's setup that decides whom it trusts.
 *
 * @param introducers its first anchors
 * @param headCount how many jurors must answer
 * @param neighbours how many known neighbours keep it online
 * @param isSmall whether fewer jurors suffice if it trusts fewer peers, or one anchor
 * @param rateMicros its price of an hour
 * @param provenSeconds how long it must have listened to a witness
 * @param foundedSeconds when the ledger of the network began
 */
public record RiskSettings(
        List<PeerId> introducers,
        int headCount,
        int neighbours,
        boolean isSmall,
        long rateMicros,
        long provenSeconds,
        long foundedSeconds) {}
