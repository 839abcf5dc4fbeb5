package io.omerta.sim.network.club;

import io.omerta.protocol.session.NodeIdentity;
import java.util.ArrayList;
import java.util.List;

/** A member of a club, and what has happened to it. */
final class Member {
    final int node;
    final NodeIdentity identity;
    final NodeIdentity vm;

    /** Whether its owner gives silent members 14 days to answer after a restore, instead of two. */
    final boolean isPatient;

    /** Whether the steward admits it with a grant. */
    final boolean isGranted;

    /** What others have asked of it. */
    final List<Deal> sales = new ArrayList<>();

    /** When it lost a disk. */
    final List<Integer> lossMinutes = new ArrayList<>();

    /** Whether it has lost its disk since it last started. */
    boolean isRestored;

    /** When it first started on its present disk, if that is a restored one. */
    int restoredMinute;

    /** Whether its owner has ended the wait after a restore by force. */
    boolean hasConfirmedRisk;

    /** Whether it is an attacker, and has begun to misbehave. */
    boolean hasTurned;

    /** When a steward first ordered its expulsion. */
    int expelledMinute = Integer.MAX_VALUE;

    /** The grant that its owner has seen. */
    long grantMicros;

    Member(int node, NodeIdentity identity, NodeIdentity vm, boolean isPatient, boolean isGranted) {
        this.node = node;
        this.identity = identity;
        this.vm = vm;
        this.isPatient = isPatient;
        this.isGranted = isGranted;
    }
}
