package io.omerta.sim.network.club;

/** What the parts of one club know of each other. */
record ClubParts(
        Club club,
        Agenda agenda,
        ClubTrade.Commands commands,
        Computers computers,
        ClubTrade trade,
        ClubKeys keys,
        ClubSteward steward,
        MembershipAudit membership) {}
