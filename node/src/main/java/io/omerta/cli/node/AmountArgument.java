package io.omerta.cli.node;

import io.omerta.node.wallet.Amount;
import io.omerta.scenarios.model.InvalidInputException;

/** An amount of credits on a command line. */
final class AmountArgument {
    private AmountArgument() {}

    static long micros(String option, String text) {
        try {
            return Amount.micros(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(option + ": " + e.getMessage(), e);
        }
    }
}
