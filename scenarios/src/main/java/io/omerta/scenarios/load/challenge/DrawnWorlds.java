package io.omerta.scenarios.load.challenge;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.node.WitnessChoice;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.network.club.ClubHours;
import io.omerta.sim.network.club.ClubSpec;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Roster;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Puts a challenge into other worlds. Each is a part of the life of a drawn club, with its size, nights, shifts, holidays and
 * departures, and has a drawn trust and allowance. It lasts up to weeks. A world depends only on the challenge, the seed and its number.
 */
public final class DrawnWorlds {
    private static final int MINUTE = 60;

    private static final int MEMBERS_MAX = 9;
    private static final List<Long> TRUST_PERCENT = List.of(25L, 100L, 100L, 500L);
    private static final List<Long> ALLOWANCE_PERCENT = List.of(0L, 50L, 100L, 100L, 200L);

    /** Beyond a night, the three days of a split and a grace period. With 0 a world has its challenge's horizon. */
    private static final List<Integer> DAYS = List.of(0, 1, 5, 20);

    private static final int CLUB_DAYS = 30;

    /** What befalls any club, whoever attacks it. */
    private static final List<MoveKind> EVERYDAY =
            List.of(MoveKind.SPEND, MoveKind.HIRE, MoveKind.SPLIT, MoveKind.RESTORE);

    private static final int MOVES_MIN = 20;
    private static final YAMLMapper YAML = new YAMLMapper();

    private final ChallengeLoader.Loaded source;
    private final long seed;
    private final int membersMax;
    private final ClubSpec habits;

    public DrawnWorlds(ChallengeLoader.Loaded source, long seed) {
        // Meters and witnesses count on the challenge's nodes, so no world has fewer.
        int nodes = source.challenge().world().nodes();
        this.source = source;
        this.seed = seed;
        this.membersMax = largestSize(source.challenge());
        this.habits = (ClubSpec) ScenarioLoader.loadText(
                        "club.yaml",
                        "schema_version: 3\nnetwork: {preset: omerta, nodes: " + membersMax
                                + "}\nworkload: {type: club, fewest_members: " + nodes
                                + ", days: " + CLUB_DAYS + "}\n",
                        Path.of(""),
                        List.of())
                .mesh()
                .workload();
    }

    /** An account of the attacker may have the name that one more node would get. */
    private static int largestSize(Challenge challenge) {
        int size = challenge.world().nodes();
        while (size < MEMBERS_MAX && !challenge.accounts().contains(Challenge.nodeName(size))) {
            size++;
        }
        return size;
    }

    /** The seed of a world, which is also that of its attacker. */
    public long seed(long number) {
        return new RandomStreams(seed).stream("world " + number).nextLong(Long.MAX_VALUE);
    }

    /** A complete challenge, whose text needs neither the seed nor this generator. */
    public ChallengeLoader.Loaded draw(long number) {
        Challenge challenge = source.challenge();
        RandomStreams streams = new RandomStreams(seed(number));
        RandomStream random = streams.stream("world");
        ClubHours club = new ClubHours(habits, membersMax, streams);
        long horizon = challenge.means().horizonSeconds();
        int minutes = (int) Math.max(horizon, (long) MoneyTerms.DAY * DAYS.get(random.nextInt(DAYS.size()))) / MINUTE;
        long usual = challenge.world().allowanceMicros();
        long allowance = scaled(usual, ALLOWANCE_PERCENT, random);
        try {
            ObjectNode file = (ObjectNode) YAML.readTree(source.yaml());
            ObjectNode world = ((ObjectNode) file.get("world"))
                    .put("nodes", club.size())
                    .put("interrupts_rentals", true)
                    .put("trust", Units.credits(scaled(challenge.world().trustMicros(), TRUST_PERCENT, random)))
                    .put("allowance", Units.credits(allowance));
            int start = startMinute(club, minutes, random);
            minutes = knownMinutes(club, start, minutes);
            addEverydayMoves((ObjectNode) file.get("means"));
            file.withObjectProperty("ledger")
                    .set("witnesses", YAML.valueToTree(witnesses(challenge.roster(), club.size(), random)));
            addOffline(world.putArray("offline"), club, start, minutes);
            ((ObjectNode) file.get("means")).put("horizon", minutes + " min");
            // A bound that lets a node lose its allowance follows the allowance.
            long fixed = challenge.bound().fixedMicros();
            if (fixed >= usual) {
                ((ObjectNode) file.get("bound"))
                        .put("loss", Units.credits(Math.min(ChallengeSchema.MONEY_MAX, fixed - usual + allowance)));
            }
            return ChallengeLoader.loadText("world " + number, YAML.writeValueAsString(file));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a loaded challenge is not YAML", e);
        }
    }

    private static long scaled(long value, List<Long> percents, RandomStream random) {
        return Math.min(ChallengeSchema.MONEY_MAX, value * percents.get(random.nextInt(percents.size())) / 100);
    }

    private void addEverydayMoves(ObjectNode means) {
        Challenge.Means given = source.challenge().means();
        EVERYDAY.stream().filter(kind -> !given.moves().contains(kind)).forEach(kind -> means.withArrayProperty("moves")
                .add(kind.word()));
        means.put("max_moves", Math.max(MOVES_MIN, given.movesMax()));
    }

    /**
     * The witnesses besides the steward. The attacker keeps its seats. Honest members fill the others up to the default number, or
     * in one world of four up to any number that an owner might choose.
     */
    private List<String> witnesses(Roster roster, int nodes, RandomStream random) {
        List<String> kept = roster.witnesses().stream()
                .filter(name ->
                        name.equals(roster.steward()) || roster.admitted().contains(name))
                .toList();
        int[] order = IntStream.range(0, nodes).toArray();
        random.shuffle(order);
        List<String> all = Stream.concat(kept.stream(), IntStream.of(order).mapToObj(Challenge::nodeName))
                .distinct()
                .limit(Members.WITNESSES_MAX)
                .toList();
        int size = random.nextInt(4) == 0
                ? kept.size() + random.nextInt(all.size() - kept.size() + 1)
                : Math.max(
                        roster.witnesses().size(), WitnessChoice.fill(kept, all).size());
        return all.subList(1, size);
    }

    /** Shortens a world until the club's hours are known for all of it, and its file has room for them. */
    private static int knownMinutes(ClubHours club, int start, int wanted) {
        int minutes = Math.min(wanted, Math.max(MoneyTerms.DAY / MINUTE, club.lastMinute() - start));
        while (true) {
            ArrayNode periods = YAML.createArrayNode();
            addOffline(periods, club, start, minutes);
            if (periods.size() <= ChallengeSchema.PERIODS_MAX) {
                return minutes;
            }
            minutes -= minutes / 10;
        }
    }

    /** A time at which two members are online, as they are on every working day. If it can, it leaves some minutes of the club's life. */
    private static int startMinute(ClubHours club, int minutesLeft, RandomStream random) {
        int span = club.lastMinute() - club.firstMinute();
        int week = 7 * MoneyTerms.DAY / MINUTE;
        while (true) {
            int minute = club.firstMinute() + random.nextInt(Math.max(Math.min(span, week), span - minutesLeft));
            if (IntStream.range(0, club.size())
                            .filter(member -> club.isOnline(member, minute))
                            .count()
                    > 1) {
                return minute;
            }
        }
    }

    /** At the end, all members that have not left come online for the audit. */
    private static void addOffline(ArrayNode periods, ClubHours club, int start, int minutes) {
        for (int member = 0; member < club.size(); member++) {
            int minute = 0;
            while (minute < minutes) {
                int from = minute;
                while (minute < minutes && !club.isOnline(member, start + minute)) {
                    minute++;
                }
                if (minute > from) {
                    ObjectNode period =
                            periods.addObject().put("node", member).put("from", from == 0 ? "1 s" : from + " min");
                    if (!club.hasLeft(member, start + from)) {
                        period.put("until", minute + " min");
                    }
                }
                minute++;
            }
        }
    }
}
