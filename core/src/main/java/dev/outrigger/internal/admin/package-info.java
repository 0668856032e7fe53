/** Built-in routes for operators: clients, threads, flight recordings, secrets, the list of routes, and their metrics. */
@NullMarked
package dev.outrigger.internal.admin;

import org.jspecify.annotations.NullMarked;
