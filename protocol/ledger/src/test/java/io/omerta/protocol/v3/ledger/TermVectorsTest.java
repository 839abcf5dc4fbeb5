package io.omerta.protocol.v3.ledger;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Follow;
import io.omerta.protocol.v3.ledger.Fact.Opening;
import io.omerta.protocol.v3.ledger.Fact.Removal;
import io.omerta.protocol.v3.ledger.Fact.Roster;
import io.omerta.protocol.v3.ledger.Fact.SignOff;
import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Compares terms, members, ledgers and causes with those of the reference model. A line has the statements of one club, and views: what
 * one member held at one moment. {@code -Domerta.v3.terms=FILE} reads other lines, gzipped.
 */
class TermVectorsTest {
    private static final PeerId FOUNDER = Vector.peer("founder");
    private static final Fact.Origin ORIGIN = new Fact.Origin(Hash.ofWords(1, 1, 1, 1), FOUNDER, "first");

    private int views;
    private int causes;

    @Test
    void everyOrderOfStatementsGivesTheModelsTermMembersLedgersAndCauses() {
        Json.forEachLine("terms/views.jsonl.gz", System.getProperty("omerta.v3.terms"), this::check);

        System.out.println(views + " views, and " + causes + " overturned decisions");
        assertTrue(views >= 300 && causes > 0);
    }

    private void check(Json club) {
        LedgerTerms rules = new LedgerTerms(club.get("fee").number(), List.of());
        Roster list = roster(club);
        Map<Hash, Fact> signed = new LinkedHashMap<>();
        for (Json statement : club.get("statements").list(Function.identity())) {
            signed.put(statement.get("id").id(), fact(statement, list.id(), signed));
        }
        Random random = new Random(club.get("seed").number());
        List<Fact> all = List.copyOf(signed.values());
        List<History> histories = new ArrayList<>();
        for (Json view : club.get("views").list(Function.identity())) {
            views++;
            List<Fact> held = new ArrayList<>(List.of(list));
            IntStream.range(0, all.size())
                    .filter(i -> view.get("holds").text().charAt(i) == '1')
                    .forEach(i -> held.add(all.get(i)));
            for (int order = 0; order < 4; order++) {
                History history = feed(held, rules, view.get("owner").peer(), order % 2 == 0 ? null : random);
                assertView(
                        view,
                        history,
                        "seed " + club.get("seed").text() + ", "
                                + view.get("owner").text() + ", order " + order);
                histories.add(history);
                if (order == 0) {
                    Collections.reverse(held);
                } else {
                    Collections.shuffle(held, random);
                }
            }
        }
        List<Judge.Decision> claims = club.get("claims")
                .list(claim ->
                        new Judge.Decision(claim.get("0").id(), claim.get("1").id()));
        Map<Hash, Judge.Cause> expected = new TreeMap<>();
        club.get("causes")
                .fields()
                .forEach((id, cause) -> expected.put(
                        Json.id(id), Judge.Cause.valueOf(cause.text().toUpperCase(Locale.ROOT))));
        causes += expected.size();
        assertEquals(
                expected,
                new Judge(histories.getLast()).overturned(claims),
                "seed " + club.get("seed").text());
    }

    /** @param restarts draws restarts and readings on the way; null for none */
    private static History feed(List<Fact> facts, LedgerTerms rules, PeerId owner, @Nullable Random restarts) {
        Members founding = new Members(FOUNDER, List.of(FOUNDER), 0, List.of());
        HeapStore store = new HeapStore();
        History history = new History(store, rules, founding, owner, History.Observer.NONE);
        history.follow(ORIGIN);
        for (Fact fact : facts) {
            history.add(fact);
            if (restarts != null && restarts.nextInt(20) == 0) {
                history.firm().accounts();
                store = store.copy();
                history = new History(store, rules, founding, owner, History.Observer.NONE);
            }
        }
        return history;
    }

    private static void assertView(Json view, History history, String where) {
        assertEquals(view.get("term").id(), history.offices().present().id(), where);
        assertEquals(view.get("term").id(), history.roll().terms().present().id(), where);
        assertEquals(view.get("steward").peer(), history.members().steward(), where);
        Set<PeerId> listed = new TreeSet<>(view.get("listed").list(Json::peer));
        // The model's steward needs an admission like anybody.
        listed.add(history.offices().present().steward());
        assertEquals(List.copyOf(listed), history.roll().listed(), where);
        assertEquals(Vector.expected(view.get("ledger")), Vector.Expected.of(history.ledger(), history.terms()), where);
        assertEquals(Vector.expected(view.get("firm")), Vector.Expected.of(history.firm(), history.terms()), where);
    }

    /** The model has no list, and takes the first members from their admissions. */
    private static Roster roster(Json club) {
        List<PeerId> listed = club.get("statements").list(Function.identity()).stream()
                .filter(statement -> statement.get("type").text().equals("admission"))
                .map(admission -> admission.get("member").peer())
                .sorted()
                .toList();
        Members members =
                new Members(FOUNDER, List.of(FOUNDER), club.get("grant").number(), List.of());
        return new Roster(
                club.get("first").id(),
                ORIGIN,
                1,
                members,
                true,
                listed,
                List.of(),
                List.of(),
                List.of(ORIGIN.keyId()),
                List.of(),
                List.of(FOUNDER));
    }

    private static Fact fact(Json json, Hash first, Map<Hash, Fact> earlier) {
        Hash id = json.get("id").id();
        Function<String, Fact.Needs> needsWith = term -> {
            Map<Boolean, List<Hash>> areMoney = Stream.concat(
                            Stream.of(json.get(term).id()), json.get("needs").list(Json::id).stream())
                    .collect(Collectors.partitioningBy(
                            need -> earlier.get(need) instanceof StewardAct act && !act.isWitnessed()));
            return new Fact.Needs(requireNonNull(areMoney.get(false)), requireNonNull(areMoney.get(true)));
        };
        return switch (json.get("type").text()) {
            case "vote" ->
                new Testimony(
                        id,
                        json.get("witness").peer(),
                        json.get("ids").list(Json::id),
                        json.get("term").id().equals(first)
                                ? null
                                : json.get("term").id());
            case "standing" ->
                json.get("removes").isTrue()
                        ? new Removal(
                                id,
                                json.get("steward").peer(),
                                json.previous(),
                                json.get("member").peer(),
                                false)
                        : new Admission(
                                id,
                                json.get("steward").peer(),
                                json.previous(),
                                json.get("member").peer(),
                                json.get("grant").number(),
                                true,
                                false,
                                json.get("needs").list(Json::id));
            case "term" ->
                new Term(
                        id,
                        json.get("signer").peer(),
                        json.previous(),
                        json.get("steward").peer(),
                        json.get("witnesses").list(Json::peer),
                        json.get("forced").isTrue(),
                        null,
                        List.of(),
                        needsWith.apply("prev"));
            case "signoff" ->
                new SignOff(
                        id,
                        json.get("witness").peer(),
                        json.get("successor").id(),
                        json.get("ids").list(Json::id),
                        true,
                        needsWith.apply("successor"));
            case "opening" ->
                new Opening(
                        id,
                        json.get("steward").peer(),
                        json.get("term").id(),
                        json.get("pinned").list(Json::id),
                        needsWith.apply("term"));
            case "follow" ->
                new Follow(
                        id,
                        json.get("member").peer(),
                        json.get("term").id(),
                        json.get("chosen").number());
            default -> Vector.fact(json);
        };
    }
}
