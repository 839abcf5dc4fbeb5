package io.omerta.protocol.money.benchmark;

import io.omerta.protocol.money.books.Books;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * One more statement in books that have been kept for five days: hearing it, what becomes due meanwhile, and its share of tidying
 * up. The heap that the books take is printed before.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xmx1500m", "-XX:+UseSerialGC"})
public class BooksBenchmark {
    private static final int DAYS = 5;

    @Param({"10000", "100000"})
    public int accounts;

    private SessionStream stream = new SessionStream(1);
    private Books books = new Books(stream.terms());

    @Setup(Level.Trial)
    public void keepForDays() {
        long before = usedBytes();
        stream = new SessionStream(accounts);
        books = new Books(stream.terms());
        books.awakeFrom(0);
        for (long i = 0; i < (long) DAYS * accounts * SessionStream.STATEMENTS_PER_SESSION; i++) {
            stream.next(books);
        }
        System.out.printf("%nbooks of %,d accounts: %,d MB of heap%n", accounts, (usedBytes() - before) >> 20);
    }

    private static long usedBytes() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    @Benchmark
    public boolean hear() {
        return stream.next(books);
    }
}
