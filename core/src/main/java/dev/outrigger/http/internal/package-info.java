/** Route lookup, parsers for header fields such as {@code Accept}, and checks of client addresses and of dry runs. */
@NullMarked
package dev.outrigger.http.internal;

import org.jspecify.annotations.NullMarked;
