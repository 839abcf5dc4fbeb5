package io.omerta.cli.agent;

import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Estimates the tokens of a text from above, without a model's vocabulary. A token has at least one byte, and tokenizers join runs of
 * small letters, digits or spaces even if they are random. Prose has about 2.5 times fewer tokens than this says.
 */
final class AnswerSize {
    /** Of one answer. A common host refuses more than 25,000. */
    static final int TOKENS_MAX = 10_000;

    /** What a piece of a file or log may take. The rest is for the fields around it. */
    static final int PIECE_TOKENS = 9_000;

    /** No longer text fits an answer, unless it is nearly all spaces. */
    static final int PIECE_BYTES = 24_000;

    private static final int TENTHS = 10;

    private AnswerSize() {}

    static int tokens(String text) {
        long tenths = 0;
        for (int at = 0; at < text.length(); at++) {
            tenths += tenths(at == 0 ? 0 : text.charAt(at - 1), text.charAt(at));
        }
        return (int) ((tenths + TENTHS - 1) / TENTHS);
    }

    private static int tenths(char before, char next) {
        if (isSmall(next)) {
            return isSmall(before) ? 6 : before == ' ' ? 2 : TENTHS;
        }
        if (next >= '0' && next <= '9') {
            return before >= '0' && before <= '9' ? 6 : TENTHS;
        }
        if (next == ' ' && before == ' ') {
            return 2;
        }
        return TENTHS * (next < 0x80 ? 1 : next < 0x800 || Character.isSurrogate(next) ? 2 : 3);
    }

    private static boolean isSmall(char letter) {
        return letter >= 'a' && letter <= 'z';
    }

    /** The largest amount up to {@code max} that fits, or 0 if none does. */
    static int most(int max, IntPredicate fits) {
        if (fits.test(max)) {
            return max;
        }
        int low = 0;
        for (int high = max; high - low > 1; ) {
            int middle = (low + high) >>> 1;
            if (fits.test(middle)) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The same for an answer that grows with the amount. */
    static int mostFor(int max, IntFunction<String> answer) {
        return most(max, amount -> tokens(answer.apply(amount)) <= PIECE_TOKENS);
    }
}
