package io.omerta.protocol.job;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** A {@link ProviderOrder} applied to the offers of one moment. Not thread-safe. */
public final class Ranking<T> {
    /** What counts before the price, the best first. */
    public enum Tier {
        PREFERRED,
        /** Its last session broke off, and is among the most recent that did; or, by risk, its level is above 0. */
        BROKE_OFF,
        NOT_ADMITTED,
        NOT_ADMITTED_BROKE_OFF,
        /** It failed within the last 15 minutes, or is {@link ProviderRecord#isPaused paused}. */
        JUST_FAILED,
        /** It has returned a wrong result. */
        ON_PROBATION
    }

    /**
     * How a cautious consumer divides the preferred offers, the best first. Otherwise every provider that fails on purpose would win a
     * job from it by being the cheapest. The dearer half still comes last, so that members who lack money win the sales. By risk there are
     * no halves, since attackers can set the median.
     */
    public enum Standing {
        /** In the cheaper half, and it completed its last session. */
        PROVEN,
        /** The rest of that half, all tied: a provider can claim any price and any hardware. */
        UNPROVEN,
        /** Any other offer, and all offers unless the consumer is cautious. */
        ORDINARY
    }

    /**
     * What one job has seen of a provider.
     *
     * @param vms those that it has there, or is renting
     * @param setbacks lost VMs and refusals
     */
    public record Use(int vms, int setbacks, boolean isSuspect) {}

    /** So many admitted providers whose last session broke off make a consumer cautious. One is taken for an accident. */
    public static final int CAUTION_FAILURES_MIN = 2;

    /** With fewer admitted offers, trying each costs few jobs, and caution would keep a member that failed once from earning. */
    public static final int CAUTION_OFFERS_MIN = 16;

    /** With fewer admitted offers, a market is small for {@link ProviderOrder#BY_RISK}. */
    public static final int LARGE_MARKET_OFFERS_MIN = 32;

    private final boolean isAdmittedFirst;
    private final List<T> offers;
    private final ProviderOrder.View<? super T> view;
    private final long nowMillis;

    /** The oldest failure that counts, for the others and for the admitted; 0 until it is needed. */
    private final long[] oldestMillis = new long[2];

    /** The highest price in the cheaper half of the preferred offers; -1 unless the consumer is cautious. */
    private final long medianMicros;

    /** Takes the place of the tiers and standings below in {@link ProviderOrder#BY_RISK}. */
    private final @Nullable RiskOrder<T> byRisk;

    Ranking(
            ProviderOrder order,
            List<T> offers,
            ProviderOrder.View<? super T> view,
            long nowMillis,
            long failedMembers) {
        this.isAdmittedFirst = order != ProviderOrder.CHEAPEST;
        this.offers = offers;
        this.view = view;
        this.nowMillis = nowMillis;
        this.byRisk = order == ProviderOrder.BY_RISK
                ? new RiskOrder<>(offers, view, nowMillis, isSmallMarket(), hasAdmitted(CAUTION_OFFERS_MIN))
                : null;
        this.medianMicros = order == ProviderOrder.ADMITTED_FIRST
                        && failedMembers >= CAUTION_FAILURES_MIN
                        && hasAdmitted(CAUTION_OFFERS_MIN)
                ? medianMicros()
                : -1;
    }

    public boolean isSmallMarket() {
        return !hasAdmitted(LARGE_MARKET_OFFERS_MIN);
    }

    private boolean hasAdmitted(int least) {
        int admitted = 0;
        for (int i = 0; i < offers.size() && admitted < least; i++) {
            admitted += view.isAdmitted(offers.get(i)) ? 1 : 0;
        }
        return admitted == least;
    }

    private long medianMicros() {
        long[] prices = new long[offers.size()];
        int count = 0;
        for (T offer : offers) {
            if (tier(offer) == Tier.PREFERRED) {
                prices[count++] = view.micros(offer);
            }
        }
        Arrays.sort(prices, 0, count);
        return count == 0 ? -1 : prices[(count - 1) / 2];
    }

    /**
     * The index of the offer to ask first, or -1 if there is none. One pass, which reads records only of offers that can still win.
     *
     * @param random gives a number from 0 to below its argument
     */
    public int first(IntUnaryOperator random) {
        if (byRisk != null) {
            return byRisk.first(random);
        } else if (offers.isEmpty()) {
            return -1;
        }
        int first = 0;
        int ties = 1;
        T best = offers.get(0);
        ProviderRecord bestRecord = view.record(best);
        long microsMax = microsToBeat(best, bestRecord);
        for (int i = 1; i < offers.size(); i++) {
            T offer = offers.get(i);
            if (view.micros(offer) > microsMax) {
                continue;
            }
            ProviderRecord record = view.record(offer);
            int order = compare(offer, record, best, bestRecord);
            if (order < 0) {
                first = i;
                ties = 1;
                best = offer;
                bestRecord = record;
                microsMax = microsToBeat(best, record);
            } else if (order == 0 && isAdmittedFirst && random.applyAsInt(++ties) == 0) {
                first = i;
            }
        }
        return first;
    }

    private long microsToBeat(T offer, ProviderRecord record) {
        if (tier(offer, record) != Tier.PREFERRED) {
            return Long.MAX_VALUE;
        }
        return standing(offer, record, Tier.PREFERRED) == Standing.UNPROVEN ? medianMicros : view.micros(offer);
    }

    /** All offers, the best first. */
    public List<T> all(IntUnaryOperator random) {
        List<T> all = new ArrayList<>(offers);
        for (int i = all.size(); isAdmittedFirst && i > 1; i--) {
            Collections.swap(all, i - 1, random.applyAsInt(i));
        }
        all.sort(this::compare);
        return all;
    }

    /** The order for the next VM of a job. Within a tier it spreads its VMs, so that one provider's failure takes few of them. */
    public Comparator<T> spread(Function<T, Use> use) {
        return Comparator.<T, Tier>comparing(offer -> use.apply(offer).isSuspect() ? Tier.JUST_FAILED : tier(offer))
                .thenComparing(use, Comparator.comparingInt(Use::vms).thenComparingInt(Use::setbacks))
                .thenComparing(this::compare);
    }

    /** Negative if the first of two ranked offers is asked earlier; 0 for a tie. */
    public int compare(T one, T other) {
        return byRisk != null
                ? byRisk.place(one).compareTo(byRisk.place(other))
                : compare(one, view.record(one), other, view.record(other));
    }

    private int compare(T one, ProviderRecord ones, T other, ProviderRecord others) {
        Tier tier = tier(one, ones);
        int order = tier.compareTo(tier(other, others));
        if (order == 0 && tier != Tier.PREFERRED && tier != Tier.NOT_ADMITTED) {
            order = Long.compare(ones.failedAtMillis(), others.failedAtMillis());
        }
        Standing standing = standing(one, ones, tier);
        if (order == 0) {
            order = standing.compareTo(standing(other, others, tier));
        }
        if (standing == Standing.UNPROVEN) {
            return order;
        }
        if (order == 0) {
            order = ProviderOrder.compareValue(
                    view.micros(one), view.isAccelerated(one), view.micros(other), view.isAccelerated(other));
        }
        if (order == 0 && !isAdmittedFirst) {
            order = Boolean.compare(ones.failedAtMillis() > 0, others.failedAtMillis() > 0);
        }
        if (order != 0 || isAdmittedFirst) {
            return order;
        }
        order = Long.compare(timePercent(ones), timePercent(others));
        return order != 0 ? order : Double.compare(view.roundTrip(one), view.roundTrip(other));
    }

    private static long timePercent(ProviderRecord record) {
        return record.timePercent() == 0 ? 100 : record.timePercent();
    }

    /** Of one of the ranked offers. */
    public Standing standing(T offer) {
        return byRisk != null ? byRisk.place(offer).standing() : standing(offer, view.record(offer), tier(offer));
    }

    private Standing standing(T offer, ProviderRecord record, Tier tier) {
        if (tier != Tier.PREFERRED || view.micros(offer) > medianMicros) {
            return Standing.ORDINARY;
        }
        return record.completed() > 0 && record.failedAtMillis() == 0 ? Standing.PROVEN : Standing.UNPROVEN;
    }

    /** Of one of the ranked offers. */
    public Tier tier(T offer) {
        return byRisk != null ? byRisk.place(offer).tier() : tier(offer, view.record(offer));
    }

    private Tier tier(T offer, ProviderRecord record) {
        if (record.isSuspect(nowMillis)) {
            return record.isOnProbation() ? Tier.ON_PROBATION : Tier.JUST_FAILED;
        } else if (!isAdmittedFirst) {
            return Tier.PREFERRED;
        }
        boolean isAdmitted = view.isAdmitted(offer);
        if (record.failedAtMillis() > 0 && record.failedAtMillis() >= oldestMillis(isAdmitted)) {
            return isAdmitted ? Tier.BROKE_OFF : Tier.NOT_ADMITTED_BROKE_OFF;
        }
        return isAdmitted ? Tier.PREFERRED : Tier.NOT_ADMITTED;
    }

    /** Each group has its own quarter: identities are free, and their failures must not push out those of admitted providers. */
    private long oldestMillis(boolean isAdmitted) {
        int group = isAdmitted ? 1 : 0;
        if (oldestMillis[group] == 0) {
            long[] times = new long[8];
            int failed = 0;
            int size = 0;
            for (T offer : offers) {
                if (view.isAdmitted(offer) == isAdmitted) {
                    size++;
                    long millis = view.record(offer).failedAtMillis();
                    if (millis > 0) {
                        times = failed < times.length ? times : Arrays.copyOf(times, 4 * failed);
                        times[failed++] = millis;
                    }
                }
            }
            int forgiven = failed - Math.max(1, size / 4);
            if (forgiven > 0) {
                Arrays.sort(times, 0, failed);
            }
            oldestMillis[group] = forgiven > 0 ? times[forgiven] : 1;
        }
        return oldestMillis[group];
    }
}
