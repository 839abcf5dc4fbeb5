package io.omerta.cli.soak;

/**
 * What a soak is asked to do.
 *
 * @param neighbours how many each node seeks
 * @param seconds over which payments, rentals and kills are spread
 * @param payments without those that each kill adds
 * @param rentals likewise
 * @param patienceSeconds for each step
 */
public record SoakSettings(
        int nodes, int neighbours, int seconds, int payments, int rentals, int kills, long seed, int patienceSeconds) {}
