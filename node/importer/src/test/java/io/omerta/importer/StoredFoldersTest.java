package io.omerta.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The folders that releases have written, against what those releases showed and made of them. */
class StoredFoldersTest {
    private static final String RELEASE = "release-0.5";
    private static final Map<String, byte[]> FILES =
            StoredFolder.of(RELEASE, "v2").files();

    private static long micros(JsonNode credits) {
        return new BigDecimal(credits.asText("0")).movePointRight(6).longValueExact();
    }

    private static PeerId id(String name) {
        return PeerId.ofHex(new StoredFolder(FILES, "v2/" + name + "/")
                .json("identity.key")
                .path("id")
                .asText());
    }

    /** The wallet has a short id before the name. */
    private static PeerId peer(JsonNode row) {
        return id(row.path("peer").asText().substring(17));
    }

    private static BaseDocument base(StoredFolder folder) {
        Importer importer = folder.read();
        return importer.base(importer.result().members(), folder.audits()).document();
    }

    private static BaseDocument.Row row(BaseDocument base, PeerId account) {
        return base.accounts().stream()
                .filter(row -> row.account().equals(account))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "bob", "cat"})
    void balanceLimitsAndPaymentsAreThoseThatTheWalletShowed(String name) {
        JsonNode wallet = StoredFolder.of(RELEASE, "v2/shown").json(name + "-wallet.json");
        Imported imported = StoredFolder.of(RELEASE, "v2/" + name).read().result();

        List<String> payments = new ArrayList<>();
        for (JsonNode row : wallet.path("payments")) {
            // The open rental went on between the wallet and the copy.
            boolean isOpen = row.path("state").asText().equals("goes on");
            payments.add(row.path("since").asText() + " " + peer(row) + " "
                    + (isOpen ? "open" : micros(row.path("credits"))) + " "
                    + row.path("for").asText().equals("given") + " "
                    + row.path("state").asText().equals("counts"));
        }
        assertEquals(
                payments,
                imported.payments().stream()
                        .map(payment -> Instant.ofEpochMilli(payment.timeMillis()) + " " + payment.peer() + " "
                                + (isOpen(payment) ? "open" : payment.isIncome() ? payment.micros() : -payment.micros())
                                + " "
                                + (payment.kind() == Payment.Kind.GIFT) + " " + payment.isConfirmed())
                        .toList());

        Map<PeerId, Long> limits = new TreeMap<>();
        wallet.path("trust").forEach(row -> limits.put(peer(row), micros(row.path("trusted_for_credits"))));
        assertEquals(
                limits,
                imported.trust().stream().collect(Collectors.toMap(Imported.Trust::peer, Imported.Trust::micros)));

        long servedSince = imported.payments().stream()
                .filter(payment -> isOpen(payment) && payment.isIncome())
                .mapToLong(payment -> payment.micros() - micros(wallet.at("/payments/0/credits")))
                .sum();
        assertEquals(
                new Imported.Balance(
                        micros(wallet.path("free_credits")),
                        micros(wallet.path("locked_credits")),
                        micros(wallet.path("deposit_credits")),
                        micros(wallet.path("incoming_credits")) + servedSince,
                        micros(wallet.path("reserve_credits"))),
                imported.balance());
        assertEquals(Optional.of(id("bob")), imported.members().steward());
        assertEquals(3, imported.members().listed().size());
    }

    private static boolean isOpen(Payment payment) {
        return payment.kind() == Payment.Kind.RENTAL && !payment.isConfirmed();
    }

    @Test
    void aLimitThatTheOwnerHasSetIsToldFromAnEarnedOne() {
        assertEquals(
                List.of(
                        new Imported.Trust(id("ann"), 33_000_000 + 47_539_000, Imported.Trust.Origin.OWNER),
                        new Imported.Trust(id("cat"), 2_250_000, Imported.Trust.Origin.EARNED)),
                StoredFolder.of(RELEASE, "v2/bob").read().result().trust());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "bob", "cat"})
    void aNodeCarriesTheBytesThatTheReleaseWrote(String name) {
        StoredFolder folder = StoredFolder.of(RELEASE, "migrated/" + name);
        byte[] stored = folder.bytes("carried");
        Carried expected = Codec.of(Carried.class).decode(Arrays.copyOfRange(stored, 5, stored.length));

        assertEquals(expected, folder.read().carried(storedBase(), false));
    }

    private static BaseDocument storedBase() {
        byte[] stored = StoredFolder.of(RELEASE, "migrated/bob").bytes("base");
        return ((Parsed.Read<BaseDocument>) BaseDocument.read(ByteString.of(stored))).record();
    }

    @Test
    void theStewardTakesTheBaseThatTheReleaseTookMinutesLater() {
        BaseDocument expected = storedBase();
        BaseDocument base = base(StoredFolder.of(RELEASE, "v2/bob"));

        assertEquals(
                new BaseDocument(
                        expected.steward(),
                        base.takenSeconds(),
                        expected.graceDays(),
                        expected.accounts(),
                        expected.locks()),
                base);
        long copiedSeconds = Instant.parse("2027-01-05T20:34:20Z").getEpochSecond();
        assertEquals(copiedSeconds - 60, base.takenSeconds(), 60);
        assertEquals(820_000_000, row(base, id("ann")).reserveMicros());
        assertEquals(60_000_000, row(base, id("cat")).grantRestMicros());
    }

    @Test
    void withoutTheHoldersChainNoGrantIsCompleted() {
        Importer bob = StoredFolder.of(RELEASE, "v2/bob").read();
        Importer.TakenBase taken = bob.base(bob.result().members(), Map.of());

        assertEquals(List.of(id("ann")), taken.unreadHolders());
        assertEquals(
                0,
                taken.document().accounts().stream()
                        .mapToLong(BaseDocument.Row::grantRestMicros)
                        .sum());
    }

    /** Cat's were written again when it was restored. */
    @ParameterizedTest
    @ValueSource(strings = {"ann", "bob"})
    void theNewJournalHasTheSessionsThatTheReleaseWrote(String name) {
        StoredFolder folder = StoredFolder.of(RELEASE, "migrated/" + name);
        List<String> sessions = sessions(folder.read().result().journal());

        assertFalse(sessions.isEmpty());
        assertEquals(sessions, sessions(folder.entries("journal")).subList(0, sessions.size()));
    }

    private static List<String> sessions(List<byte[]> journal) {
        return journal.stream()
                .filter(entry -> entry[0] == 1)
                .map(HexFormat.of()::formatHex)
                .toList();
    }

    /** The heads and balances are those that the last program with protocol v2 restored. */
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
            member-list, consumer, 51d5cf4f510b681a, 500000000, 500000000
            member-list, provider, 8612b7a5070d26ef, 0, 500000000
            member-list, returned, 5191ac642e527bd6, 994000000, 4986855000
            metered, consumer, 807f0a8506be7f9f, 1000000000, 8000000000
            metered, meter, efa0dd3c779202ba, 1000000000, 8000000000
            metered, provider, 9a73d5ba29a286e6, 1000000000, 8000000000
            open-session, consumer, 05ba72f7dc5e36b4, 500000000, 600000000
            open-session, provider, b0acc96e48803ece, 100000000, 600000000
            release-0.5, v2/ann, ba528007a5d05b1d, 916461000, 1000000000
            release-0.5, v2/bob, 99621dd71ec1ea30, 45289000, 1000000000
            release-0.5, v2/cat, 39ee9583d6e630d0, 38250000, 1000000000
            steward, consumer, 4cb4c8b12e1eecfd, 500000000, 500000000
            steward, provider, de599277b8f3d86e, 0, 500000000
            version1, pair/a, e89c71d8152d160b, 0, 0
            version1, pair/b, c24b7ee94e6a9f82, 0, 0
            version1, session/node-0, afee4650746e2f01, 1000000000, 7000000000
            version1, session/node-1, d0b514125bc75ff6, 1000000000, 7000000000
            version1, session/node-2, 7ab604a3ddf8780a, 1000000000, 7000000000
            """)
    void everyFolderGivesItsChainAndItsMoney(String archive, String path, String head, long ownMicros, long allMicros) {
        StoredFolder folder = StoredFolder.of(archive, path);
        Importer importer = folder.read();
        Imported imported = importer.result();
        BaseDocument base = importer.base(imported.members(), folder.audits()).document();
        BaseDocument.Row own = row(base, base.steward());

        assertEquals(head, imported.chain().headHash().toHex().substring(0, 16));
        assertEquals(ownMicros, own.balanceMicros() + own.reserveMicros());
        assertEquals(
                allMicros,
                base.accounts().stream()
                        .mapToLong(row -> row.balanceMicros() + row.reserveMicros())
                        .sum());
        assertEquals(imported.chain(), folder.read(imported.journal()).result().chain());
        assertEquals(importer.carried(base, false), folder.read().carried(base, false));
    }

    @Test
    void aSessionOfProtocolV1IsAPastPaymentAndADifferenceToSettle() {
        StoredFolder consumer = StoredFolder.of("version1", "session/node-1");
        StoredFolder provider = StoredFolder.of("version1", "session/node-2");
        Imported paid = consumer.read().result();
        Imported earned = provider.read().result();

        assertEquals(1, paid.payments().size());
        assertEquals(Payment.Kind.V1_SESSION, paid.payments().get(0).kind());
        assertEquals(provider.identity().peerId(), paid.payments().get(0).peer());
        assertEquals(consumer.identity().peerId(), earned.payments().get(0).peer());
        // The whole price was burnt, since the provider had no trust yet.
        assertEquals(-2_000_000, paid.unsettledV1Micros());
        assertEquals(0, earned.unsettledV1Micros());
    }
}
