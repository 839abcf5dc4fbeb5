package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** No scenario runs the published transactions, and they do not use all their parameters, so no trace would show a change. */
class PublishedParametersTest {
    private static final Pattern PARAMETER = Pattern.compile("(?m)^ +([A-Z_]+ = [\\d.]+ (?:count|seconds|fraction))");

    private static String parameters(PublishedTransactions published) {
        return PARAMETER
                .matcher(published.source().text())
                .results()
                .map(match -> match.group(1) + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void theEscrowLockKeepsItsValues() {
        assertEquals(
                """
                WITNESS_COUNT = 5 count
                WITNESS_THRESHOLD = 3 count
                WITNESS_COMMITMENT_TIMEOUT = 30 seconds
                LOCK_TIMEOUT = 300 seconds
                PRELIMINARY_TIMEOUT = 30 seconds
                CONSENSUS_TIMEOUT = 60 seconds
                RECRUITMENT_TIMEOUT = 180 seconds
                CONSUMER_SIGNATURE_TIMEOUT = 60 seconds
                LIVENESS_CHECK_INTERVAL = 300 seconds
                LIVENESS_RESPONSE_TIMEOUT = 30 seconds
                REPLACEMENT_TIMEOUT = 120 seconds
                MAX_CHAIN_AGE = 3600 seconds
                CONSENSUS_THRESHOLD = 0.67 fraction
                MAX_RECRUITMENT_ROUNDS = 3 count
                MIN_HIGH_TRUST_WITNESSES = 2 count
                MAX_PRIOR_INTERACTIONS = 5 count
                HIGH_TRUST_THRESHOLD = 1.0 fraction
                """,
                parameters(PublishedTransactions.ESCROW_LOCK));
    }

    @Test
    void theAttestationKeepsItsValues() {
        assertEquals(
                """
                VM_ALLOCATION_TIMEOUT = 300 seconds
                CONNECTIVITY_CHECK_TIMEOUT = 60 seconds
                CONNECTIVITY_VOTE_TIMEOUT = 30 seconds
                ABORT_VOTE_TIMEOUT = 30 seconds
                MONITORING_CHECK_INTERVAL = 60 seconds
                MISUSE_INVESTIGATION_TIMEOUT = 120 seconds
                CONNECTIVITY_THRESHOLD = 0.67 fraction
                ABORT_THRESHOLD = 0.67 fraction
                ATTESTATION_THRESHOLD = 3 count
                WITNESS_COUNT = 5 count
                MIN_HIGH_TRUST_WITNESSES = 2 count
                MAX_PRIOR_INTERACTIONS = 3 count
                """,
                parameters(PublishedTransactions.CABAL_ATTESTATION));
    }
}
