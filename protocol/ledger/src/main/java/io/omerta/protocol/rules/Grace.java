package io.omerta.protocol.rules;

/** {@link ProtocolRule#GRACE} in days, as founders choose it. */
public final class Grace {
    public static final int DAYS = 14;
    public static final int DAYS_MIN = 7;
    public static final int DAYS_MAX = 30;

    private Grace() {}
}
