/**
 * Works out what the rules of jmx_exporter make of one value of an MBean. A <em>leaf</em> is the place of such a value:
 * an attribute, or an item of composite or tabular data. A <em>plan</em> remembers what the rules make of a leaf.
 */
@NullMarked
package dev.outrigger.metrics.internal.rules;

import org.jspecify.annotations.NullMarked;
