package io.omerta.sim.network.swim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * What one member knows of all others, and the news that it still has to pass on: each so many times, those first that have been
 * passed on least (section 4.1).
 */
final class View {
    /** What is said of a member; of one incarnation, the later word wins. */
    enum Word {
        ALIVE,
        SUSPECT,
        FAILED
    }

    /** News of a member. */
    record Update(int member, Word word, int incarnation) {}

    private static final class Passed {
        final Update update;
        int times;

        Passed(Update update) {
            this.update = update;
        }
    }

    private final Word[] words;
    private final int[] incarnations;
    private final int most;
    private final List<Passed> news = new ArrayList<>();

    View(int members) {
        words = new Word[members];
        Arrays.fill(words, Word.ALIVE);
        incarnations = new int[members];
        most = 3 * (32 - Integer.numberOfLeadingZeros(members));
    }

    Word word(int member) {
        return words[member];
    }

    int incarnation(int member) {
        return incarnations[member];
    }

    /** Whether an update says more than is known; then it is known, and news. */
    boolean learn(Update update) {
        int member = update.member();
        int newer = Integer.compare(update.incarnation(), incarnations[member]);
        boolean more = words[member] != Word.FAILED
                && (update.word() == Word.FAILED
                        || newer > 0
                        || newer == 0 && update.word().compareTo(words[member]) > 0);
        if (more) {
            words[member] = update.word();
            incarnations[member] = update.incarnation();
            news.removeIf(passed -> passed.update.member() == member);
            news.add(new Passed(update));
        }
        return more;
    }

    /** A member is back, as another that has its name. */
    void admit(int member, int incarnation) {
        incarnations[member] = incarnation;
        words[member] = Word.ALIVE;
        news.removeIf(passed -> passed.update.member() == member);
    }

    /** What the next message carries. */
    Update[] next(int count) {
        news.sort(Comparator.comparingInt(passed -> passed.times)); // stable: of equals, the older news first
        Update[] carried = new Update[Math.min(count, news.size())];
        for (int i = 0; i < carried.length; i++) {
            Passed passed = news.get(i);
            passed.times++;
            carried[i] = passed.update;
        }
        news.removeIf(passed -> passed.times >= most);
        return carried;
    }
}
