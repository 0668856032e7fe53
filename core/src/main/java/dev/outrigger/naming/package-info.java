/**
 * Keeps a new name of the library from stopping a host. A check, gate, route or status line of the library <em>gives way</em>: if the
 * host has its name, the host keeps it, and the library's goes on under another one. Only the <em>fixed</em> names, those of release
 * 0.2.0, never change.
 */
@NullMarked
package dev.outrigger.naming;

import org.jspecify.annotations.NullMarked;
