package io.omerta.protocol.transaction;

import java.util.List;

/** Holes of the published attestation. */
final class CabalHoles {
    private static final String RESTS = "rests by timeouts alone";

    private CabalHoles() {}

    /** The published attestation by one witness of a session between a provider and a consumer. */
    private static Exploration published(String property, String consumer, String provider, String witness) {
        return Exploration.of(PublishedTransactions.CABAL_ATTESTATION)
                .property(property)
                .call(provider + ".start_session(known, " + consumer + ", [" + witness + "])")
                .call(consumer + ".setup_session(known, " + provider + ")")
                .call(witness.split(",")[0] + ".setup_session(known, " + consumer + ", " + provider + ", [])")
                .call(provider + ".allocate_vm(\"machine\")")
                .set("ATTESTATION_THRESHOLD", 1)
                .answer("check_vm_connectivity", "true")
                .answer("check_consumer_connected", "true");
    }

    private static Exploration published(String property) {
        return published(property, "Consumer", "Provider", "Witness");
    }

    static List<Hole> all() {
        return List.of(
                new Hole(
                        "H3",
                        "anybody can cancel a consumer's session",
                        "invariant CancelledByConsumer",
                        published("CancelledByConsumer", "Consumer[1]", "Provider", "Witness")
                                .instances("Consumer", 2)
                                .byzantine("Consumer", 1, 1)),
                new Hole(
                        "H14",
                        "witnesses attest the provider's empty duration",
                        "invariant DurationIsObserved",
                        published("DurationIsObserved").call("Provider.cancel_session(COMPLETED_NORMAL)")),
                new Hole(
                        "H15",
                        "any string counts as evidence of misuse",
                        "invariant MisuseIsSeen",
                        published("MisuseIsSeen").byzantine("Provider", 1, 1)),
                new Hole(
                        "H16",
                        "the cabal aborts silently",
                        "invariant RunsWhileWatched",
                        published("RunsWhileWatched").answer("check_vm_connectivity", "false")),
                new Hole(
                        "H19",
                        "anybody can redirect a consumer to another VM",
                        "invariant ConnectedToProvider",
                        published("ConnectedToProvider", "Consumer", "Provider[1]", "Witness")
                                .instances("Provider", 2)
                                .byzantine("Provider", 1, 1)),
                new Hole(
                        "D2",
                        "an unreachable VM passes verification",
                        "invariant RunningMeansReachable",
                        published("RunningMeansReachable").answer("check_vm_connectivity", "false")),
                new Hole(
                        "D4",
                        "the provider's reason is stored as the text \"reason\"",
                        "invariant ReasonHasMeaning",
                        published("ReasonHasMeaning").call("Provider.cancel_session(COMPLETED_NORMAL)")),
                new Hole(
                        "D6",
                        "missing attestation shares block a witness",
                        RESTS,
                        published("ConnectedToProvider").set("ATTESTATION_THRESHOLD", 3)));
    }
}
