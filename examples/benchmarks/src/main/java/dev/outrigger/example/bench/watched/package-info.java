/** Measures in real time what it costs a node to be probed and scraped. */
@NullMarked
package dev.outrigger.example.bench.watched;

import org.jspecify.annotations.NullMarked;
