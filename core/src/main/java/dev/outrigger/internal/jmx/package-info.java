/**
 * Reads the numbers of MBeans as families, under names of its own or by the rules of jmx_exporter.
 *
 * <p>A <em>leaf</em> is the place of one value of an MBean: an attribute, or an item of composite or tabular data. A <em>plan</em> remembers
 * what the rules make of a leaf.
 */
@NullMarked
package dev.outrigger.internal.jmx;

import org.jspecify.annotations.NullMarked;
