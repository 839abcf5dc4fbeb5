package io.omerta.sim.network.club;

/** What the clubs of all protocol versions share. */
record ClubParts(
        Club club,
        Agenda agenda,
        ClubTrade.Commands commands,
        Computers computers,
        ClubTrade trade,
        ClubKeys keys,
        ClubSteward steward,
        MembershipAudit membership) {}
