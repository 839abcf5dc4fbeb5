package io.omerta.protocol.language.tree;

import org.apiguardian.api.API;

/** An operator before its operand. */
@API(status = API.Status.STABLE)
public enum UnaryOperator {
    NOT("not"),
    NEGATE("-");

    private final String symbol;

    UnaryOperator(String symbol) {
        this.symbol = symbol;
    }

    /** The operator as written. */
    public String symbol() {
        return symbol;
    }
}
