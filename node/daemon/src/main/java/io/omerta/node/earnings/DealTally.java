package io.omerta.node.earnings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.wallet.Trade;
import io.omerta.protocol.wire.Hash;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The sums of rentals and gifts that release 0.5 has kept before the network had a base. Its last deals have a line each, since the ledger may have them too.
 */
public final class DealTally {
    private record Line(boolean isIncome, Trade trade, long keptUntilSeconds) {}

    /** By the id of the lock. */
    private final Map<Hash, Line> lines = new TreeMap<>();

    private Trade pastIncome = Trade.NONE;
    private Trade pastSpending = Trade.NONE;

    /** Of the last deal that is in the sums. */
    private long pastUntilSeconds;

    /** @param microsMax by lock, how much of it counts here, since the ledger has taken over the rest */
    public Trade income(ToLongFunction<Hash> microsMax) {
        return sum(pastIncome, true, microsMax);
    }

    public Trade spending(ToLongFunction<Hash> microsMax) {
        return sum(pastSpending, false, microsMax);
    }

    private Trade sum(Trade past, boolean isIncome, ToLongFunction<Hash> microsMax) {
        return lines.entrySet().stream()
                .filter(line -> line.getValue().isIncome() == isIncome)
                .map(line -> line.getValue().trade().atMost(microsMax.applyAsLong(line.getKey())))
                .reduce(past, Trade::plus);
    }

    public ObjectNode toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("past_until_seconds", pastUntilSeconds);
        pastIncome.write(json.putObject("past_income"));
        pastSpending.write(json.putObject("past_spending"));
        ObjectNode byLock = json.putObject("deals");
        lines.forEach((lock, line) -> line.trade()
                .write(byLock.putObject(lock.toHex()))
                .put("income", line.isIncome())
                .put("kept_until_seconds", line.keptUntilSeconds()));
        return json;
    }

    public static DealTally read(JsonNode json) {
        DealTally tally = new DealTally();
        tally.pastUntilSeconds = json.required("past_until_seconds").asLong();
        tally.pastIncome = Trade.read(json.required("past_income"));
        tally.pastSpending = Trade.read(json.required("past_spending"));
        for (Map.Entry<String, JsonNode> deal : json.required("deals").properties()) {
            JsonNode line = deal.getValue();
            tally.lines.put(
                    Hash.of(HexFormat.of().parseHex(deal.getKey())),
                    new Line(
                            line.required("income").asBoolean(),
                            Trade.read(line),
                            line.required("kept_until_seconds").asLong()));
        }
        return tally;
    }

    public boolean isEmpty() {
        return lines.isEmpty() && pastIncome.equals(Trade.NONE) && pastSpending.equals(Trade.NONE);
    }
}
