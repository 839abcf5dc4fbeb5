package io.omerta.scenarios.shard;

import io.omerta.scenarios.model.InvalidInputException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One of the parts into which a study is divided.
 *
 * @param number from 1
 * @param count how many there are
 */
public record Shard(int number, int count) {
    /** All of a study. */
    public static final Shard WHOLE = new Shard(1, 1);

    /** More than any cluster runs at once, and few enough to be listed. */
    public static final int MOST = 100_000;

    private static final Pattern FORM = Pattern.compile("([0-9]{1,9})/([0-9]{1,9})");

    /**
     * Reads a part such as "3/40".
     *
     * @throws InvalidInputException if it is none
     */
    public static Shard parse(String text) {
        Matcher matcher = FORM.matcher(text.strip());
        if (!matcher.matches()) {
            throw new InvalidInputException(
                    "--shard " + text + " is not a shard; write NUMBER/COUNT, such as 3/40 for the third of forty");
        }
        int number = Integer.parseInt(matcher.group(1));
        int count = Integer.parseInt(matcher.group(2));
        if (count < 1 || count > MOST) {
            throw new InvalidInputException("--shard " + text + ": there may be 1 to " + MOST + " shards");
        }
        if (number < 1 || number > count) {
            throw new InvalidInputException("--shard " + text + ": shards are numbered from 1 to " + count
                    + (number == 0 ? "; add 1 if your scheduler counts from 0" : ""));
        }
        return new Shard(number, count);
    }

    /** This part's share: what is dear often lies side by side, so neighbours go to different parts. */
    public <T> List<T> of(List<T> all) {
        return IntStream.range(0, all.size())
                .filter(i -> i % count == number - 1)
                .mapToObj(all::get)
                .toList();
    }

    /** How many of all are this part's share. */
    int sizeOf(int all) {
        return (all + count - number) / count;
    }

    /** Name of the file that holds what it found. */
    public String fileName() {
        return number + "-of-" + count + PartFile.ENDING;
    }

    @Override
    public String toString() {
        return number + "/" + count;
    }
}
