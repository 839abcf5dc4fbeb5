package io.omerta.node.mesh;

/** What an index in a datagram may stand for. */
sealed interface IndexOwner permits Session, Dial, HalfStranger {}
