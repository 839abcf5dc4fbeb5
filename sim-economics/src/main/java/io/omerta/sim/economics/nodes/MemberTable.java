package io.omerta.sim.economics.nodes;

import io.omerta.sim.study.Records;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** A row for each identity of a replication, including those that have left. */
final class MemberTable {
    private static final List<String> COLUMNS = List.of(
            "member",
            "joined_d",
            "present",
            "admitted",
            "wanted",
            "served",
            "served_percent",
            "sold_h",
            "issued_ucr",
            "balance_ucr",
            "price_ucr");

    private MemberTable() {}

    /** In order of arrival, so founders have the numbers that they have in the table "balances". */
    static Records of(List<Group> groups) {
        List<Identity> all = groups.stream()
                .flatMap(group -> group.identities.stream())
                .sorted(Comparator.comparingInt(identity -> identity.number))
                .toList();
        double[][] rows = new double[all.size()][];
        Arrays.setAll(rows, i -> row(i, all.get(i)));
        return new Records("members", COLUMNS, rows)
                .withText(
                        "group",
                        all.stream().map(identity -> identity.group.spec.name()).toList());
    }

    /** The number of a member in this table: how many identities have opened their accounts before it. */
    static int number(List<Group> groups, int account) {
        int before = 0;
        for (Group group : groups) {
            int low = 0;
            int high = group.identities.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (group.identities.get(middle).number < account) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            before += low;
        }
        return before;
    }

    private static double[] row(int number, Identity member) {
        return new double[] {
            number,
            member.joinedDay,
            member.isOnline ? 1 : 0,
            member.isAdmitted ? 1 : 0,
            (double) member.wanted,
            (double) member.served,
            100.0 * member.served / member.wanted,
            member.soldHours,
            (double) member.issuedMicros,
            (double) member.holdingMicros,
            member.machines > 0 ? (double) member.priceMicros : Double.NaN
        };
    }
}
