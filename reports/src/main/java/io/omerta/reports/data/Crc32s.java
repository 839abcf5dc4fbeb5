package io.omerta.reports.data;

/** Reckons with the checksums of gzip. Each is a polynomial modulo that of CRC-32, with x^0 in its highest bit. */
final class Crc32s {
    private static final int POLYNOMIAL = 0xEDB88320;
    private static final int X_TO_8 = Integer.MIN_VALUE >>> Byte.SIZE;

    private Crc32s() {}

    /** The checksum of one text followed by another: each byte of the second multiplies that of the first by x^8. */
    static int joined(int first, int second, long secondBytes) {
        int shifted = first;
        int power = X_TO_8;
        for (long left = secondBytes; left > 0; left >>= 1) {
            shifted = (left & 1) == 0 ? shifted : product(shifted, power);
            power = product(power, power);
        }
        return shifted ^ second;
    }

    private static int product(int one, int other) {
        int product = 0;
        int term = other;
        for (int coefficients = one; coefficients != 0; coefficients <<= 1) {
            product ^= coefficients < 0 ? term : 0;
            term = (term >>> 1) ^ ((term & 1) == 0 ? 0 : POLYNOMIAL);
        }
        return product;
    }
}
