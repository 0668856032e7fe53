package dev.outrigger.internal.health;

import java.util.List;
import java.util.concurrent.Callable;

/**
 * What a provider of named shards tells at a visit, so that the cluster can count its missing shards.
 *
 * @param total the host's code that tells how many shards the cluster should have. The poll must not call it, since it may hang
 * @param present the whole names of the shards on this node that serve requests or are recovering
 */
public record ShardCensus(Callable<Integer> total, List<String> present) {}
