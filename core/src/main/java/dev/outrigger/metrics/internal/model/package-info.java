/**
 * The one model of a family, which every source fills and every repair and writer reads. Start with {@link
 * dev.outrigger.metrics.internal.model.Family}.
 */
@NullMarked
package dev.outrigger.metrics.internal.model;

import org.jspecify.annotations.NullMarked;
