package io.omerta.protocol.v3.statement;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.members.SharedKey;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Addition;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Follow;
import io.omerta.protocol.v3.ledger.Fact.KeyChange;
import io.omerta.protocol.v3.ledger.Fact.Opening;
import io.omerta.protocol.v3.ledger.Fact.Payment;
import io.omerta.protocol.v3.ledger.Fact.Removal;
import io.omerta.protocol.v3.ledger.Fact.SignOff;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Drawn statements of each form that terms have brought. */
class FormsOfOfficeTest {
    private static final int FORMS = 13;

    private final Club club = new Club(1, LedgerTerms.STANDARD.on(new Base(List.of(), List.of())));
    private final Author author = club.identity().author;
    private final SplittableRandom random = new SplittableRandom(5);
    private final Term held = new Term(
            hash(), author.id(), hash(), author.id(), List.of(author.id()), false, null, List.of(), Fact.Needs.NONE);

    /** @param said what it must say, given its id */
    private record Drawn(Statement statement, Function<Hash, Fact> said) {}

    private Hash hash() {
        return Hash.ofWords(random.nextLong(), random.nextLong(), 0, 0);
    }

    private <T> List<T> some(int least, Supplier<T> element) {
        return Stream.generate(element).limit(least + random.nextInt(4)).toList();
    }

    private Drawn draw(int form) {
        PeerId self = author.id();
        PeerId peer = club.identity().id;
        Hash other = hash();
        List<Hash> ids = some(1, this::hash);
        List<Hash> offices = some(0, this::hash);
        Fact.Needs given = new Fact.Needs(offices, some(0, this::hash));
        Fact.Needs needs =
                new Fact.Needs(Stream.concat(Stream.of(other), offices.stream()).toList(), given.money());
        long number = random.nextLong(1L << 40) >> random.nextInt(41);
        boolean flag = random.nextBoolean();
        List<String> keys = some(0, () -> hash().toHex());
        List<PeerId> peers = some(1, () -> club.identity().id);
        Fact.NewKey key = random.nextBoolean() ? null : new Fact.NewKey("next", keys);
        return switch (form) {
            case 0 ->
                new Drawn(
                        author.payment(null, peer, number, 1, other),
                        id -> new Payment(id, self, null, peer, number, other));
            case 1 -> new Drawn(author.testimony(other, ids), id -> new Testimony(id, self, ids, other));
            case 2 ->
                new Drawn(
                        author.admission(null, peer, flag ? null : number, offices),
                        id -> new Admission(id, self, null, peer, flag ? 0 : number, true, flag, offices));
            case 3 ->
                new Drawn(
                        author.addition(null, peer, number, offices),
                        id -> new Addition(id, self, null, peer, number, true));
            case 4 ->
                new Drawn(
                        author.removal(null, peer, flag, number, offices),
                        id -> new Removal(id, self, null, peer, flag));
            case 5 -> {
                Statement change = author.keyChange(null, keys, number, offices);
                Hash seed = (Hash) requireNonNull(change.struct().get("seed"));
                String keyId = SharedKey.derive(club.identities.signer(0), club.hasher, seed)
                        .id();
                yield new Drawn(change, id -> new KeyChange(id, self, null, new Fact.NewKey(keyId, keys), seed));
            }
            case 6 ->
                new Drawn(
                        author.term(other, peers, flag, key, List.of(peer), given),
                        id -> new Term(id, self, other, peers.getFirst(), peers, flag, key, List.of(peer), needs));
            case 7 ->
                new Drawn(
                        author.signOff(other, ids, flag, given), id -> new SignOff(id, self, other, ids, flag, needs));
            case 8 -> new Drawn(author.opening(other, ids, given), id -> new Opening(id, self, other, ids, needs));
            case 9 -> new Drawn(author.batch(ids, given), id -> new Fact.Batch(id, self, ids, given));
            case 10 ->
                new Drawn(
                        author.dated(author.term(other, peers, flag, key, List.of(peer), given), number),
                        id -> new Term(id, self, other, peers.getFirst(), peers, flag, key, List.of(peer), needs));
            case 11 -> {
                PolicyNote note = new PolicyNote(
                        random.nextInt(100_000),
                        flag,
                        PolicyNote.Cause.values()[random.nextInt(4)],
                        random.nextLong(1L << 40));
                yield new Drawn(
                        author.admission(null, peer, number, offices, note),
                        id -> new Admission(id, self, null, peer, number, true, false, offices, note));
            }
            default -> new Drawn(author.follow(other, number), id -> new Follow(id, self, other, number));
        };
    }

    @Test
    void eachSaysWhatWasSignedFromItsBytesAndFromAStore() {
        Codec<Fact> rows = Codec.of(Fact.class);
        for (int i = 0; i < 50 * FORMS; i++) {
            Drawn drawn = draw(i % FORMS);
            Statement read =
                    club.reader.read(drawn.statement().bytes(), refusal -> {}).orElseThrow();
            Fact said = drawn.said().apply(drawn.statement().id());

            assertTrue(read.isGenuine(id -> read));
            assertEquals(said, read.fact(id -> held));
            assertEquals(said, rows.decode(rows.encode(said)));
        }
    }

    @Test
    void noChangedBitPassesForTheSignersWordOrThrows() {
        int wellFormed = 0;
        for (int i = 0; i < 2 * FORMS; i++) {
            byte[] whole = draw(i % FORMS).statement().bytes().toByteArray();
            for (int place = 0; place < whole.length; place++) {
                byte[] damaged = whole.clone();
                damaged[place] ^= (byte) (1 << random.nextInt(8));
                Statement read = club.reader
                        .read(ByteString.ofOwned(damaged), refusal -> {})
                        .orElse(null);
                if (read != null) {
                    wellFormed++;
                    assertFalse(
                            read.fact(id -> held) != null && read.isGenuine(id -> read), read + " at byte " + place);
                }
            }
        }
        assertTrue(wellFormed > 2_000, wellFormed + " were well-formed");
    }
}
