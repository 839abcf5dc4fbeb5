package io.omerta.protocol.money.books;

import static io.omerta.protocol.money.books.RecordedHistoriesTest.list;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** One history as it happens to the books: what was heard, and the answers to what is asked in between. */
final class HistoryReplay {
    long seed;
    private Books books = new Books(MoneyTerms.of(new TreeMap<>()));
    private Belief belief = new Belief(books.terms(), 0);
    private final Map<PeerId, Map<Hash, Word>> words = new LinkedHashMap<>();
    private final Map<PeerId, Long> believed = new TreeMap<>();
    private final TreeSet<String> accounts = new TreeSet<>();
    private final TreeMap<String, Hash> locks = new TreeMap<>();

    /** The answer to a line, or nothing. */
    Object take(String op, Map<String, Object> line) {
        Object answer = apply(op, line);
        books.requireInvariants(op);
        return answer;
    }

    private Object apply(String op, Map<String, Object> line) {
        switch (op) {
            case "terms" -> begin(line);
            case "awake" -> books.awake(
                    number(line, "since"),
                    line.get("until").equals("") ? OnlineIntervals.NEVER : number(line, "until"));
            case "lock" -> hearLock(line);
            case "claim" -> books.hear(
                    new Claim(hash((String) line.get("lock")), number(line, "total"), (boolean) line.get("final")),
                    number(line, "at"));
            case "word" -> words.computeIfAbsent(peer((String) line.get("peer")), unknown -> new LinkedHashMap<>())
                    .put(hash((String) line.get("lock")), new Word(number(line, "paid"), number(line, "cap")));
            case "believe" -> {
                PeerId name = peer((String) line.get("peer"));
                believed.put(name, number(line, "micros"));
                belief.forget(name);
                belief.deal(name, number(line, "micros"), 0);
            }
            case "allowance" -> belief.allow(number(line, "micros"));
            case "price" -> {
                long amount = number(line, "amount");
                long price = Price.ofSeconds(number(line, "seconds"), number(line, "rate"), amount);
                long seconds = Math.min(Price.secondsPaid(price, number(line, "rate"), amount), MoneyTerms.DAY);
                return Map.of("price", price, "seconds", seconds);
            }
            case "ask" -> {
                return answer(line);
            }
            default -> throw new IllegalArgumentException("a history has no line of the kind " + op);
        }
        return "";
    }

    private void begin(Map<String, Object> line) {
        Map<PeerId, Long> grants = new TreeMap<>();
        ((Map<?, ?>) line.get("grants")).forEach((name, micros) -> {
            grants.put(peer((String) name), (long) micros);
            accounts.add((String) name);
        });
        MoneyTerms terms =
                new MoneyTerms(grants, number(line, "stamp"), number(line, "fee"), MoneyTerms.DAY, MoneyRule.ALL);
        if (line.containsKey("mends")) {
            // The reference can switch off only these.
            EnumSet<MoneyRule> rules = EnumSet.complementOf(EnumSet.range(MoneyRule.HOUR, MoneyRule.BACKED));
            list(line, "mends").forEach(rule -> rules.add(MoneyRule.valueOf(rule.toUpperCase(Locale.ROOT))));
            terms = terms.with(rules);
        }
        books = new Books(terms);
        belief = new Belief(terms, 0);
    }

    private void hearLock(Map<String, Object> line) {
        String id = (String) line.get("id");
        String before = (String) line.get("before");
        PeerId account = peer((String) line.get("account"));
        MoneyLock lock = new MoneyLock(
                hash(id),
                account,
                before.equals(line.get("account")) ? null : hash(before),
                peer((String) line.get("provider")),
                number(line, "amount"),
                number(line, "rate"),
                number(line, "start"),
                number(line, "serve_until"),
                peers(list(line, "witnesses")),
                number(line, "alone_from"),
                peers(list(line, "meters")));
        if (lock.isWellFormed(books.terms())) {
            locks.put(id, lock.id());
            accounts.add((String) line.get("account"));
        }
        books.hear(lock, peers(list(line, "signed")), number(line, "at"));
    }

    private Map<String, Object> answer(Map<String, Object> line) {
        books.advance(number(line, "now"));
        Settled mine = books.with(new Hearsay(words, name -> believed.getOrDefault(name, 0L), number(line, "stake")));
        Map<PeerId, Boolean> said = new LinkedHashMap<>();
        ((Map<?, ?>) line.get("say")).forEach((name, counted) -> said.put(peer((String) name), false));
        Predicate<String> relies = id -> {
            ((Map<?, ?>) line.get("say"))
                    .forEach((name, counted) -> said.put(peer((String) name), ((List<?>) counted).contains(id)));
            return books.relies(hash(id), mine, said, name -> believed.getOrDefault(name, 0L));
        };
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("quiet", locks(id -> books.isQuiet(hash(id))));
        answer.put("words", amounts(id -> books.isQuiet(hash(id)), id -> {
            Word word = books.word(hash(id)).orElseThrow();
            return List.of(word.paidMicros(), word.capMicros());
        }));
        answer.put("own", balances(books.own()));
        answer.put(
                "counts",
                amounts(
                        id -> mine.counts(hash(id)),
                        id -> List.of(mine.paidMicros(hash(id)), mine.capMicros(hash(id)))));
        answer.put("firm", locks(id -> books.firm().counts(hash(id))));
        answer.put("free", balances(mine));
        answer.put("relies", locks(relies));
        answer.put("begins", amounts(id -> true, id -> switch (LockChecks.beginning(
                hash(id), books, mine, relies.test(id), belief)) {
            case AT_ONCE -> "now";
            case SOON -> "soon";
            case LATER -> "later";
            case NEVER -> "never";
        }));
        return answer;
    }

    private List<String> locks(Predicate<String> which) {
        return locks.keySet().stream().filter(which).toList();
    }

    private Map<String, Object> amounts(Predicate<String> which, Function<String, Object> amount) {
        Map<String, Object> amounts = new TreeMap<>();
        locks(which).forEach(id -> amounts.put(id, amount.apply(id)));
        return amounts;
    }

    private Map<String, Object> balances(Settled settled) {
        Map<String, Object> balances = new TreeMap<>();
        accounts.forEach(name -> balances.put(name, settled.freeMicros(peer(name))));
        return balances;
    }

    private static long number(Map<String, Object> line, String name) {
        return (long) line.get(name);
    }

    private static Hash hash(String name) {
        return Hash.of(octets(name));
    }

    private static PeerId peer(String name) {
        return PeerId.of(octets(name));
    }

    private static List<PeerId> peers(List<String> names) {
        List<PeerId> peers = new ArrayList<>();
        names.forEach(name -> peers.add(peer(name)));
        return peers;
    }

    private static byte[] octets(String name) {
        return Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), Hash.BYTES);
    }
}
