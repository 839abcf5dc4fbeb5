package io.omerta.protocol.rules;

import static io.omerta.protocol.rules.RuleUnit.DURATION;
import static io.omerta.protocol.rules.RuleUnit.MONEY;
import static io.omerta.protocol.rules.RuleUnit.NUMBER;
import static io.omerta.protocol.rules.RuleUnit.SHARE;
import static io.omerta.protocol.rules.Scope.CLUB;
import static io.omerta.protocol.rules.Scope.ECONOMY;
import static io.omerta.protocol.rules.Scope.FUZZ;
import static io.omerta.protocol.rules.Scope.PLAN;
import static io.omerta.protocol.rules.Scope.SESSIONS;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The declaration of each rule. The keys of scenarios and of a node's configuration, their help and their tests follow from it. */
@SuppressWarnings("ImmutableEnumChecker") // the scopes are unmodifiable
@API(status = API.Status.INTERNAL)
public enum ProtocolRule {
    // ---- Ledger

    FEE(
            Kind.AGREED,
            MONEY,
            "0.001 cr",
            new Limits("0 cr", "1 cr"),
            fullNodes(FUZZ, ECONOMY),
            "What each lock and payment burns, so that filling the history costs money."),
    GRACE(
            Kind.AGREED,
            DURATION,
            Grace.DAYS + " d",
            new Limits(Grace.DAYS_MIN + " d", Grace.DAYS_MAX + " d", "1 d"),
            fullNodes(ECONOMY),
            "How long after the end of a lock its provider can still close it, so that a holiday costs no income."),
    TESTIMONY_PAUSE(
            Kind.LOCAL,
            DURATION,
            "10 min",
            new Limits("1 s", "1 d"),
            fullNodes(),
            "The least time between two testimonies of a witness. A busy network thus gets few, and a quiet one gets them fast."),
    SEAL_PAUSE(
            Kind.LOCAL,
            DURATION,
            "1 d",
            new Limits("1 min", "30 d"),
            fullNodes(),
            "The least time between two seals of the steward. Nodes keep all testimony that is not sealed."),
    WITNESS_SILENCE(
            Kind.LOCAL,
            DURATION,
            "14 d",
            new Limits("1 h", "365 d"),
            fullNodes(ECONOMY),
            "After how long a silent witness is proposed for replacement. A holiday should be shorter."),
    BATCH_MEMBERS(
            Kind.LOCAL,
            NUMBER,
            "200",
            new Limits("0", "10000", "1"),
            fullNodes(),
            "From how many listed members on statements reach bystanders in batches, at most two minutes late. A smaller network would save little."),

    // ---- Sessions: parameters of the transactions, whose files have the same defaults

    RECEIPT_EVERY(
            Kind.PARAMETER,
            DURATION,
            "10 s",
            new Limits("100 ms", "1 h"),
            fullNodes(),
            "How often a consumer signs what it owes. Several receipts in a row may be lost before ahead_max pauses the VM."),
    AHEAD_MAX(
            Kind.PARAMETER,
            DURATION,
            "60 s",
            new Limits("1 s", "1 h", "1 s"),
            fullNodes(ECONOMY),
            "The longest time that is served unpaid or paid ahead, and so the most that either side loses in a session."),
    RIVAL_WAIT(
            Kind.PARAMETER,
            DURATION,
            "120 s",
            new Limits("0 s", "1 h", "1 s"),
            fullNodes(ECONOMY),
            "How long a provider listens for a conflicting lock before it serves a stranger."),
    OFFER_TIMEOUT(
            Kind.PARAMETER,
            DURATION,
            "10 s",
            new Limits("1 ms", "1 h"),
            fullNodes(),
            "How long a consumer waits for an offer, so that a silent provider does not hold it up."),
    OFFER_LIFE(
            Kind.PARAMETER,
            DURATION,
            "60 s",
            new Limits("1 ms", "1 d"),
            fullNodes(),
            "How long an offer holds, and so for how long a request binds a provider."),
    MACHINE_TIMEOUT(
            Kind.PARAMETER,
            DURATION,
            "300 s",
            new Limits("1 ms", "1 d"),
            fullNodes(),
            "How long a VM may take to start before its provider gives the session up."),
    START_SOON(
            Kind.PARAMETER,
            DURATION,
            "600 s",
            new Limits("1 ms", "1 d"),
            fullNodes(),
            "How long a consumer waits for a VM that was promised soon, while its money is locked."),
    PAUSE_MAX(
            Kind.PARAMETER,
            DURATION,
            "600 s",
            new Limits("1 ms", "1 d"),
            fullNodes(),
            "How long a session survives without contact, plus the time that its VM has run. A paused VM holds a place unpaid."),
    UNSERVED_MAX(
            Kind.PARAMETER,
            DURATION,
            "60 s",
            new Limits("0 s", "1 h"),
            fullNodes(),
            "The unreachable time that a consumer pays for in any case, so that a short outage ends no rental."),
    LAST_WAIT(
            Kind.PARAMETER,
            DURATION,
            "30 s",
            new Limits("1 ms", "1 h"),
            fullNodes(),
            "How long a provider waits for the last receipt before it closes a lock for less."),

    // ---- Trust

    MEMBER_TRUST(
            Kind.LOCAL,
            DURATION,
            "72 h",
            new Limits("0 s", "36500 d"),
            fullNodes(FUZZ, ECONOMY),
            "The VM time that a provider serves a listed member while its payments are not firm. It lets two servers work through a weekend while the witnesses sleep."),
    INTRODUCED_TRUST(
            Kind.LOCAL,
            MONEY,
            "20 cr",
            new Limits("0 cr", "1000000 cr"),
            EnumSet.of(SESSIONS, ECONOMY),
            "The trust of a new member in those who introduce it. A liar among them can take that much, once."),
    TRUST_HALF_LIFE(
            Kind.LOCAL,
            DURATION,
            "180 d",
            new Limits("1 min", "36500 d"),
            fullNodes(ECONOMY),
            "Earned trust is halved at multiples of this time of the calendar, or a tiny payment now and then would keep it for ever."),
    RISK_RELEASE(
            Kind.LOCAL,
            DURATION,
            "14 d",
            new Limits("1 min", "365 d"),
            fullNodes(FUZZ, ECONOMY),
            "After how long a lock that counts stops using up trust although it is not firm, so that trade goes on without witnesses."),
    RISK_PERIOD(
            Kind.LOCAL,
            DURATION,
            "30 d",
            new Limits("1 min", "365 d"),
            fullNodes(ECONOMY),
            "How long unpaid service and advances use up the allowance, which thus bounds the loss to strangers in each such period."),
    ALLOWANCE_SHARE(
            Kind.LOCAL,
            SHARE,
            "0.01",
            new Limits("0", "1"),
            fullNodes(ECONOMY),
            "The share of a provider's time online, and of a consumer's spending, that all strangers together may take in a risk_period."),
    ALLOWANCE_MIN(
            Kind.LOCAL,
            DURATION,
            "1 h",
            new Limits("0 s", "30 d"),
            fullNodes(ECONOMY),
            "The least allowance of a provider, in VM time, so that a new one can serve strangers."),
    ADVANCE_MIN(
            Kind.LOCAL,
            DURATION,
            "10 min",
            new Limits("0 s", "30 d"),
            fullNodes(ECONOMY),
            "The least allowance of a consumer for paying strangers ahead, in VM time, so that a new one can begin."),
    FORGIVEN_SHARE(
            Kind.LOCAL,
            SHARE,
            "0.1",
            new Limits("0", "0.5", "0.01"),
            fullNodes(),
            "How much unreachable time a consumer pays for before it ends a rental, as a share of the time in which it reached the VM."),

    // ---- Risk budget

    RISK_BUDGET(
            Kind.LOCAL,
            NUMBER,
            "2",
            new Limits("0", "1000"),
            EnumSet.of(ECONOMY),
            "How many failed sessions a consumer risks for low prices, before it prefers providers that have served it."),
    RISK_REFUND(
            Kind.LOCAL,
            NUMBER,
            "0.05",
            new Limits("0", "1000"),
            EnumSet.of(ECONOMY),
            "The failures that a completed session returns to the risk_budget. At 0.05, low prices spoil at most one job in 21."),
    RISK_AMENDS(
            Kind.LOCAL,
            NUMBER,
            "0.25",
            new Limits("0", "4"),
            EnumSet.of(ECONOMY),
            "The failures of a provider that one completed session makes up for. If it made up for all, failing now and then would be free."),
    OUTAGE_SPAN(
            Kind.LOCAL,
            DURATION,
            "15 min",
            new Limits("0 s", "30 d"),
            EnumSet.of(ECONOMY),
            "Failures of one provider within this time count once, as those of all VMs of a job do."),

    // ---- Prices

    PRICE_FALL(
            Kind.LOCAL,
            SHARE,
            "0.03",
            new Limits("0", "1"),
            EnumSet.of(ECONOMY),
            "The most by which a price that follows the balance falls in a day, or bargain hunters would buy many hours from each member that has just spent."),
    PRICE_FLOOR(
            Kind.LOCAL,
            SHARE,
            "0.01",
            new Limits("0.000001", "1"),
            EnumSet.of(ECONOMY),
            "The lowest such price, as a share of the configured one, so that a member without money does not work for nothing."),
    RENEWAL_FACTOR(
            Kind.LOCAL,
            NUMBER,
            "2",
            new Limits("1", "1000"),
            EnumSet.of(ECONOMY),
            "A rental keeps its price until the present one is so many times as high. Otherwise one cheap day could be held for a year."),
    PRICE_LIMIT(
            Kind.LOCAL,
            NUMBER,
            "10",
            new Limits("1", "1000"),
            EnumSet.of(ECONOMY),
            "A consumer without a limit of its own pays at most so many times the cheapest offer or the usual_price, whichever is higher. Any member can ask for all that it has."),
    USUAL_PRICE(
            Kind.LOCAL,
            MONEY,
            "2 cr",
            new Limits("0 cr", "1000000 cr"),
            EnumSet.of(ECONOMY),
            "The least price of an hour that price_limit multiplies, so that one cheap offer does not exclude all others."),

    // ---- Complaints

    COMPLAINT_LIFE(
            Kind.LOCAL,
            DURATION,
            "365 d",
            new Limits("1 min", "3650 d"),
            EnumSet.of(ECONOMY),
            "How long a complaint counts, and a failure that a consumer has seen itself. Afterwards the provider can spoil jobs again."),
    COMPLAINT_WEIGHT(
            Kind.LOCAL,
            NUMBER,
            "1",
            new Limits("0", "100"),
            EnumSet.of(ECONOMY),
            "The most that one complaint weighs. A weight of 3 ranks a provider as one failure does that the consumer has seen itself."),
    ACCUSER_WEIGHT(
            Kind.LOCAL,
            NUMBER,
            "2",
            new Limits("0", "100"),
            EnumSet.of(ECONOMY),
            "The most that all complaints of one member weigh together. Below 3, liars move down fewer providers than they are.");

    private enum Kind {
        /** Each node may have its own value. */
        LOCAL,
        AGREED,
        /** Agreed, and a parameter of the transactions under the same name. */
        PARAMETER
    }

    /** @param step of which each value is a multiple, or null for any */
    private record Limits(String min, String max, @Nullable String step) {
        Limits(String min, String max) {
            this(min, max, null);
        }
    }

    private final Kind kind;
    private final RuleUnit unit;
    private final long standard;
    private final long min;
    private final long max;
    private final long step;
    private final Set<Scope> scopes;
    private final String reason;

    ProtocolRule(Kind kind, RuleUnit unit, String standard, Limits limits, Set<Scope> scopes, String reason) {
        this.kind = kind;
        this.unit = unit;
        this.standard = unit.parse(standard);
        this.min = unit.parse(limits.min());
        this.max = unit.parse(limits.max());
        this.step = limits.step() == null ? 1 : unit.parse(limits.step());
        this.scopes = Collections.unmodifiableSet(scopes);
        this.reason = reason;
    }

    private static Set<Scope> fullNodes(Scope... others) {
        Set<Scope> scopes = EnumSet.of(SESSIONS, PLAN, CLUB);
        scopes.addAll(List.of(others));
        return scopes;
    }

    /** Its name in scenarios and in a node's configuration. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    public RuleUnit unit() {
        return unit;
    }

    /** The value of live nodes, in the {@link #unit}'s smallest step. */
    public long standard() {
        return standard;
    }

    public long min() {
        return min;
    }

    public long max() {
        return max;
    }

    /** Each value is a multiple of it. */
    public long step() {
        return step;
    }

    /** Whether all members of a network must have the same value, or they refuse each other's statements and messages. */
    public boolean isAgreed() {
        return kind != Kind.LOCAL;
    }

    /** Whether the transactions have a parameter of its {@link #name}. */
    public boolean isParameter() {
        return kind == Kind.PARAMETER;
    }

    /** The simulations in which it has a meaning. */
    public Set<Scope> scopes() {
        return scopes;
    }

    /** What it decides, and why. */
    public String reason() {
        return reason;
    }

    public String text(long value) {
        return unit.text(value);
    }

    /** The allowed values, in words. */
    public String limits() {
        return text(min) + " to " + text(max) + (step == 1 ? "" : ", in steps of " + text(step));
    }

    public boolean allows(long value) {
        return value >= min && value <= max && value % step == 0;
    }

    /** @throws IllegalArgumentException if it does not allow the value */
    public long checked(long value) {
        if (!allows(value)) {
            throw new IllegalArgumentException(key() + " must be " + limits() + ", but is " + text(value));
        }
        return value;
    }
}
