package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.service.JournalClub.Member;
import io.omerta.node.store.CompactionStep;
import io.omerta.node.store.CrashImage;
import io.omerta.node.store.ShrinkingJournal;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ten members rent and pay, and compact their journals as they go. Two are servers; the others are laptops that are on for five hours a
 * day and take holidays. The first server never restarts. Every second compaction of the others crashes, at one step after the other.
 */
class YearOfTradeIT {
    private static final int DAYS = Integer.getInteger("omerta.trade.days", 6);
    private static final boolean IS_LONG = DAYS >= 60;
    private static final int GRACE_DAYS = IS_LONG ? 14 : 1;
    private static final int SERVERS = 2;
    private static final int HOURS_ON = 5;
    private static final int RENTAL_BYTES = 100_000;
    private static final int DEALS_PER_DAY = 10;

    /** Sessions are forgotten by count, which takes a laptop longest. */
    private static final int LEVEL_DAY = 120;

    @TempDir
    private Path temporary;

    private final Random random = new Random(Long.getLong("omerta.trade.seed", 1));
    private final Set<CompactionStep> crashedAt = EnumSet.noneOf(CompactionStep.class);
    private final int[] backOnDay = new int[10];
    private final int[] firstHour = new int[10];

    /** A journal after a compaction. */
    private record Size(int member, int day, SortedMap<String, Long> bytes) {}

    private final List<Size> sizes = new ArrayList<>();
    private JournalClub club;
    private int compactions;
    private int crashes;

    @Test
    void journalsLevelOffAndKeepTheBalancesOfAnUncompactedReplay() throws IOException {
        club = new JournalClub(temporary, 10, GRACE_DAYS, IS_LONG ? 4 << 20 : 300_000);
        club.members.forEach(Member::start);
        for (int day = 0; day < DAYS; day++) {
            plan(day);
            for (int hour = 0; hour < 24; hour++) {
                live(day, hour);
            }
        }
        Member server = club.members.get(0);
        assertTrue(blocks(server).size() > DAYS, "it has traded");
        for (Member member : club.members) {
            assertStoredAsUncompacted(member);
            member.stop();
        }

        System.out.printf(
                "%d compactions, %d crashes; the first server wrote %,d bytes%n",
                compactions, crashes, server.writtenBytes);
        assertEquals(EnumSet.allOf(CompactionStep.class), crashedAt);
        assertTrue(sizes.stream().anyMatch(size -> size.bytes().containsKey(JournalBytes.HELD)));
        List<Size> ofServer = sizes.stream().filter(size -> size.member() == 0).toList();
        assertTrue(ledgerBytes(ofServer.get(ofServer.size() - 1)) - ledgerBytes(ofServer.get(ofServer.size() / 2))
                < server.writtenBytes / 200);
        if (DAYS >= 3 * LEVEL_DAY) {
            assertLevelsOff(size -> size.member() < SERVERS);
            assertLevelsOff(size -> size.member() >= SERVERS);
        }
    }

    private static long ledgerBytes(Size size) {
        return size.bytes().entrySet().stream()
                .filter(kind -> kind.getKey().startsWith("ledger"))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /**
     * A kind of entry that grew steadily would be two thirds larger in the last third of the run than in the second. The medians do not
     * show that the second server, which is never away for a day, keeps an online interval for each crash, up to their limit.
     */
    private void assertLevelsOff(Predicate<Size> members) {
        SortedMap<String, Long> before = medians(members.and(size -> 3 * size.day() / DAYS == 1));
        SortedMap<String, Long> after = medians(members.and(size -> 3 * size.day() / DAYS == 2));
        System.out.printf("second third: %s%nlast third: %s%n", before, after);
        after.forEach((kind, bytes) -> assertTrue(
                bytes <= 1.2 * before.getOrDefault(kind, 0L) + (kind.equals(JournalBytes.OPEN) ? RENTAL_BYTES : 2_000),
                kind + " grows"));
    }

    private SortedMap<String, Long> medians(Predicate<Size> filter) {
        List<Size> chosen = sizes.stream().filter(filter).toList();
        SortedMap<String, Long> medians = new TreeMap<>();
        chosen.stream()
                .flatMap(size -> size.bytes().keySet().stream())
                .distinct()
                .forEach(kind -> medians.put(
                        kind,
                        chosen.stream()
                                .mapToLong(size -> size.bytes().getOrDefault(kind, 0L))
                                .sorted()
                                .toArray()[chosen.size() / 2]));
        return medians;
    }

    private void plan(int day) {
        for (int laptop = SERVERS; laptop < backOnDay.length; laptop++) {
            firstHour[laptop] = 8 + random.nextInt(11);
            if (backOnDay[laptop] <= day && random.nextInt(6 * GRACE_DAYS + 6) == 0) {
                backOnDay[laptop] = day + 1 + random.nextInt(2 * GRACE_DAYS + 1);
            }
        }
    }

    private void live(int day, int hour) throws IOException {
        for (Member laptop : club.members.subList(SERVERS, 10)) {
            int hoursOn = hour - firstHour[laptop.index];
            boolean isOn = day >= backOnDay[laptop.index] && hoursOn >= 0 && hoursOn < HOURS_ON;
            if (isOn && !laptop.isRunning) {
                laptop.resume();
            } else if (!isOn && laptop.isRunning) {
                laptop.suspend();
            }
        }
        club.pass(Duration.ofMinutes(10));
        List<Member> online = new ArrayList<>(
                club.members.stream().filter(member -> member.isRunning).toList());
        Collections.shuffle(online, random);
        boolean deals = hour >= 11 && hour < 11 + DEALS_PER_DAY;
        if (deals && hour % 2 == 0) {
            online.get(0).rent(online.get(1), Duration.ofMinutes(5 + random.nextInt(30)));
        } else if (deals) {
            online.get(0).pay(online.get(1), (1 + random.nextInt(9)) * JournalClub.CREDIT);
        }
        Duration before = Duration.ofSeconds(random.nextInt(2_400));
        club.pass(before);
        Member next = online.get(0);
        next.sync();
        if (next.journal.isDue()) {
            compact(next, day);
        } else {
            club.pass(Duration.ofMinutes(10));
        }
        club.pass(Duration.ofMinutes(40).minus(before));
    }

    /** Takes ten minutes. */
    private void compact(Member member, int day) throws IOException {
        assertStoredAsUncompacted(member);
        club.pass(Duration.ofMinutes(2));
        CompactionStep[] steps = CompactionStep.values();
        CompactionStep crash = ++compactions % 2 == 0 && member.index > 0 ? steps[crashes++ % steps.length] : null;
        Path image = temporary.resolve("crash-" + crashes);
        member.sync();
        ShrinkingJournal.Draft draft = member.journal.draft(step -> {
            if (step == crash && !Files.exists(image)) {
                CrashImage.copy(member.folder, image);
                crashedAt.add(step);
                member.isRunning = false;
            }
        });
        try (Compaction compaction = Compaction.begin(draft, member.peer, false)) {
            club.pass(Duration.ofMinutes(8));
            member.sync();
            compaction.finish(member.setup, () -> false);
        }
        if (crash != null) {
            List<Block> blocks = blocks(member);
            member.stop();
            Files.delete(member.folder.resolve("journal"));
            member.folder = image;
            member.start();
            assertEquals(blocks, blocks(member), "after a crash at " + crash);
        } else {
            measure(member, day);
        }
    }

    private void measure(Member member, int day) {
        Size size = new Size(member.index, day, JournalBytes.byKind(member.journal.readAll()));
        sizes.add(size);
        assertTrue(size.bytes().getOrDefault(JournalBytes.BLOCKS, 0L) < 8_000, "old blocks are archived: " + size);
        if (IS_LONG) {
            System.out.printf("%,d bytes: %s%n", member.journal.bytes(), size);
        }
        if (member.index > 0) {
            return;
        }
        int locks = member.stored().heldLocks();
        assertTrue(locks <= DEALS_PER_DAY * (GRACE_DAYS + 2) + club.members.size(), locks + " locks on day " + day);
    }

    private static List<Block> blocks(Member member) {
        return member.peer.chain().history().toList();
    }

    private void assertStoredAsUncompacted(Member member) {
        member.sync();
        MoneyNode running = ProtocolV2.money(member.peer).orElseThrow();
        long seconds = running.books().settledSeconds();
        MoneyNode stored = member.stored();
        for (Member other : club.members) {
            String where =
                    "account " + other.index + " at member " + member.index + " after " + compactions + " compactions";
            assertEquals(account(member.uncompacted, other.id, seconds), account(stored, other.id, seconds), where);
            assertEquals(account(running, other.id, seconds), account(stored, other.id, seconds), where + ", running");
            long trust = member.uncompacted.belief().believedMicros(other.id, seconds);
            assertEquals(trust, stored.belief().believedMicros(other.id, seconds), trust / 1e3, "trust in " + where);
        }
    }

    private static List<Object> account(MoneyNode ledger, PeerId owner, long seconds) {
        Books books = ledger.books();
        books.advance(seconds);
        return List.of(books.own().freeMicros(owner), books.firm().freeMicros(owner), books.lastCounted(owner));
    }
}
