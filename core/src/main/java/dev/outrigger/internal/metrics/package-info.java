/**
 * The route {@code /metrics}, and the metrics of requests and storage. Start with {@link dev.outrigger.internal.metrics.MetricsRoute}.
 *
 * <p>Every source fills the one model of a family, {@link dev.outrigger.internal.metrics.Family}. A scrape then has three stages:
 *
 * <ol>
 *   <li>{@link dev.outrigger.internal.metrics.CollectionRun} calls the host, and isolates the calls that throw or hang.
 *   <li>The repairs merge, split and filter families, so that a format allows them. A valid family passes untouched.
 *   <li>A {@link dev.outrigger.internal.metrics.FamilyWriter} writes one format. It refuses no sample, and never takes back a byte.
 * </ol>
 *
 * <p>The classes that read a registry of client_java 1.x are loaded only if the host has that library.
 */
@NullMarked
package dev.outrigger.internal.metrics;

import org.jspecify.annotations.NullMarked;
