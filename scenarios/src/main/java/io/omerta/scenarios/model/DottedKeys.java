package io.omerta.scenarios.model;

/** How keys such as {@code faults[0].at} lie to each other. The empty key is the whole scenario. */
public final class DottedKeys {
    private DottedKeys() {}

    /** Whether a key names what stands at another, or a part of that. */
    public static boolean isWithin(String key, String outer) {
        return outer.isEmpty() || key.equals(outer) || key.startsWith(outer + ".") || key.startsWith(outer + "[");
    }

    /** Whether a value for one may change what stands at the other. */
    public static boolean overlap(String one, String other) {
        return isWithin(one, other) || isWithin(other, one);
    }
}
