package io.omerta.sim.network.club;

import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.study.ReplicationFindings.Check;

/** A property of a club, with what its audit has found. */
record ClubProperty(String id, String statement, Findings findings) {
    Check check(boolean isJudged) {
        Check check = new Check(id, statement, findings.violations() == 0, findings.toString());
        if (!isJudged) {
            return check.undecided("the run ended before the club was judged; remove \"duration\"");
        }
        return findings.checked() > 0 ? check : check.idle("the club had no case to check");
    }
}
