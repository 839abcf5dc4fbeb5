package io.omerta.protocol.risk;

import static io.omerta.protocol.risk.Club.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Members in a line, each linked to the one before and the one after. */
class ComplaintExchangeTest {
    private final Club club = new Club();
    private final List<Complaints> books = new ArrayList<>();
    private final List<ComplaintExchange> nodes = new ArrayList<>();
    private final List<PeerId> ids = new ArrayList<>();
    private BooleanSupplier isLost = () -> false;
    private long starts;

    private void line(int size) {
        books.clear();
        nodes.clear();
        ids.clear();
        for (int i = 0; i < size; i++) {
            ids.add(club.id(i));
            books.add(null);
            nodes.add(null);
            restartEmpty(i);
        }
    }

    private void restartEmpty(int member) {
        books.set(member, club.book(member));
        nodes.set(member, new ComplaintExchange(books.get(member), 1_000 * starts++));
    }

    /** Returns the number of requests. */
    private int rounds(int count) {
        int requests = 0;
        for (int round = 0; round < count; round++) {
            for (int i = 0; i < nodes.size(); i++) {
                List<PeerId> neighbours = IntStream.of(i - 1, i + 1)
                        .filter(other -> other >= 0 && other < ids.size())
                        .mapToObj(ids::get)
                        .toList();
                for (ComplaintExchange.Request request : nodes.get(i).round(neighbours)) {
                    requests++;
                    ComplaintMessage answer = isLost.getAsBoolean()
                            ? null
                            : nodes.get(ids.indexOf(request.to())).answer(ids.get(i), request.message());
                    nodes.get(i).answered(request, isLost.getAsBoolean() ? null : answer);
                }
            }
        }
        return requests;
    }

    @Test
    void aComplaintTravelsLinkByLinkAndThenTheLinksAreSilent() {
        line(5);
        rounds(3);
        books.get(4).complain(club.id(9), NOW);

        rounds(3);
        assertEquals(1_000, club.weight(books.get(3), 9, NOW));
        assertEquals(0, club.weight(books.get(0), 9, NOW));
        rounds(8);
        assertEquals(1_000, club.weight(books.get(0), 9, NOW));
        assertEquals(0, rounds(100));
    }

    @Test
    void aNodeThatLostItsFilesGetsAllBackWithItsOwnComplaint() {
        line(2);
        books.get(0).complain(club.id(999), NOW);
        IntStream.range(2, 302).forEach(other -> books.get(1).take(club.accusation(other, NOW, 999)));
        rounds(25);
        restartEmpty(0);

        rounds(25);

        assertEquals(300_000, club.weight(books.get(0), 999, NOW));
        assertEquals(1, books.get(0).own(NOW).size());
    }

    @Test
    void aComplaintThatOvertakesItsAccusersAdmissionIsFetchedAfterIt() {
        line(2);
        books.get(1).complain(club.id(9), NOW);
        club.unlisted.add(club.id(1));
        rounds(5);
        assertEquals(0, rounds(5));
        assertTrue(books.get(0).lists().isEmpty());

        club.unlisted.clear();
        rounds(1);

        assertEquals(1_000, club.weight(books.get(0), 9, NOW));
    }

    @Test
    void aMemberThatSignsWithoutPauseIsFetchedRarelyAndItsLastListArrives() {
        line(2);
        for (int i = 0; i < 900; i++) {
            books.get(1).complain(club.id(9), NOW + i);
            rounds(1);
        }
        assertTrue(
                books.get(0).version() <= ComplaintExchange.BURST + 3,
                "" + books.get(0).version());

        rounds(ComplaintExchange.PACE_ROUNDS);
        assertEquals(books.get(1).listOf(club.id(1)), books.get(0).listOf(club.id(1)));
    }

    @Test
    void listsThatWereNotRequestedAndRequestsBeyondTheLimitAreIgnored() {
        line(1);
        ComplaintMessage pushed = new ComplaintMessage(1, List.of(), List.of(), List.of(club.accusation(1, NOW, 9)));
        nodes.get(0).answered(nodes.get(0).round(List.of(club.id(1))).get(0), pushed);
        for (int i = 0; i < 4; i++) {
            assertNotNull(nodes.get(0).answer(club.id(1), pushed));
        }

        assertNull(nodes.get(0).answer(club.id(1), pushed));
        assertTrue(books.get(0).lists().isEmpty());
    }

    @Test
    void aNeighbourThatAnnouncesAListAndWithholdsItCannotKeepItFromANode() {
        for (int liar = 1; liar <= 2; liar++) {
            line(1);
            ComplaintList list = club.accusation(3, NOW, 9);
            ComplaintMessage announcement = new ComplaintMessage(
                    1, List.of(new ComplaintMessage.Head(club.id(3), list.number())), List.of(), List.of());
            nodes.get(0).answer(club.id(3 - liar), announcement);
            for (int round = 0; round < 2; round++) {
                nodes.get(0).answer(club.id(liar), announcement);
                for (ComplaintExchange.Request request : nodes.get(0).round(List.of(club.id(1), club.id(2)))) {
                    List<ComplaintList> lists = request.to().equals(club.id(liar)) ? List.of() : List.of(list);
                    nodes.get(0).answered(request, new ComplaintMessage(1, List.of(), List.of(), lists));
                }
            }
            assertEquals(1_000, club.weight(books.get(0), 9, NOW));
        }
    }

    @Test
    void allAgreeAfterLossesAndRestarts() {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            line(4);
            isLost = () -> random.nextInt(5) == 0;
            for (int step = 0; step < 40; step++) {
                int member = random.nextInt(4);
                switch (random.nextInt(6)) {
                    case 0 -> restartEmpty(member);
                    case 1 -> books.get(member).withdraw(club.id(10 + random.nextInt(3)), NOW + 60L * step);
                    default -> books.get(member).complain(club.id(10 + random.nextInt(3)), NOW + 60L * step);
                }
                rounds(random.nextInt(3));
            }
            isLost = () -> false;
            rounds(3 * ComplaintExchange.PACE_ROUNDS);

            for (Complaints book : books) {
                assertEquals(new HashSet<>(books.get(0).lists()), new HashSet<>(book.lists()), "seed " + seed);
            }
            assertEquals(0, rounds(5));
        }
    }
}
