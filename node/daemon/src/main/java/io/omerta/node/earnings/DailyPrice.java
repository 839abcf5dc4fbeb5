package io.omerta.node.earnings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.file.DurableFile;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.rental.BalancePrice;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Locale;
import java.util.function.Consumer;

/** Applies {@link BalancePrice} once on each day online. The factor is stored, so a restart neither resets nor lowers it. Thread-safe. */
public final class DailyPrice {
    private static final JsonMapper JSON = new JsonMapper();
    private static final long NEVER = -1;

    /** The rule's inputs. */
    public record Reading(long day, long holdingMicros, long grantMicros) {
        public static Reading of(PeerLedger ledger, long grantMicros) {
            Wallet wallet = ledger.wallet();
            long lost = wallet.deals().stream()
                    .filter(deal -> deal.isIncome()
                            && deal.step() == Wallet.Step.CONTESTED
                            && !ledger.counted().counts(deal.lock().id()))
                    .mapToLong(Wallet.Deal::claimedMicros)
                    .sum();
            long holding = wallet.freeMicros() + wallet.lockedMicros() + wallet.incomingMicros() - lost;
            return new Reading(today(ledger), Math.max(0, holding), grantMicros);
        }
    }

    private record State(BalancePrice price, Reading reading) {}

    private final RuleSet rules;
    private final State start;

    private final Path file;
    private volatile State state;

    /** @param warn is told if the file is damaged */
    public DailyPrice(RuleSet rules, Path file, Consumer<String> warn) {
        this.rules = rules;
        this.start = new State(BalancePrice.START.under(rules), new Reading(NEVER, 0, 1));
        this.state = start;
        this.file = file;
        try {
            if (Files.exists(file)) {
                JsonNode json = JSON.readTree(file.toFile());
                state = new State(
                        new BalancePrice(json.path("factor").asDouble(), rules),
                        new Reading(
                                json.path("day").asLong(),
                                json.path("holding_micros").asLong(),
                                json.path("grant_micros").asLong()));
            }
        } catch (IOException | IllegalArgumentException e) {
            warn.accept(file + " cannot be read, so prices start again from the configured ones");
        }
    }

    public BalancePrice price() {
        return state.price();
    }

    /** The configured price, under this node's rules. */
    public BalancePrice start() {
        return start.price();
    }

    public boolean isDue(PeerLedger ledger) {
        return isDue(ledger.nowSeconds());
    }

    public boolean isDue(long nowSeconds) {
        return Math.floorDiv(nowSeconds, MoneyTerms.DAY) != state.reading().day();
    }

    private static long today(PeerLedger ledger) {
        return Math.floorDiv(ledger.nowSeconds(), MoneyTerms.DAY);
    }

    /** Changes nothing unless it {@link #isDue is due}. */
    public synchronized void update(Reading now) throws IOException {
        if (now.day() == state.reading().day()) {
            return;
        }
        State next = new State(rescaled(now.grantMicros()).nextDay(now.holdingMicros(), now.grantMicros()), now);
        DurableFile.write(
                file,
                JSON.createObjectNode()
                        .put("factor", next.price().factor())
                        .put("day", now.day())
                        .put("holding_micros", now.holdingMicros())
                        .put("grant_micros", now.grantMicros())
                        .toPrettyString());
        state = next;
    }

    /** A grant that was too small for a day must not leave prices high for months. */
    private BalancePrice rescaled(long grantMicros) {
        double factor = price().factor();
        return new BalancePrice(
                Math.min(factor, Math.max(1, factor * ((double) state.reading().grantMicros() / grantMicros))), rules);
    }

    /** The factor starts at 1 again. */
    public synchronized void reset() throws IOException {
        if (!state.equals(start)) {
            Files.deleteIfExists(file);
            state = start;
        }
    }

    /** Why the factor is what it is. */
    public String explanation() {
        State now = state;
        Reading read = now.reading();
        if (read.day() == NEVER) {
            return "the configured price until this node is first online";
        }
        double factor = now.price().factor();
        return String.format(
                        Locale.ROOT,
                        "%.3f x the configured price: this node held %s credits on %s, and the grant is %s",
                        factor,
                        Amount.text(read.holdingMicros()),
                        LocalDate.ofEpochDay(read.day()),
                        Amount.text(read.grantMicros()))
                + (factor <= now.price().floor()
                        ? "; the price falls no further"
                        : factor > (double) read.holdingMicros() / read.grantMicros()
                                ? "; the price falls by at most "
                                        + BigDecimal.valueOf(rules.get(ProtocolRule.PRICE_FALL), 4)
                                                .stripTrailingZeros()
                                                .toPlainString()
                                        + " % a day"
                                : "");
    }
}
