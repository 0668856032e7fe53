/**
 * What all routes share: their lookup, the OpenAPI document, parsers for header fields such as {@code Accept}, checks of clients and of dry
 * runs, the access log, the audit log, and the statistics of clients.
 */
@NullMarked
package dev.outrigger.internal.http;

import org.jspecify.annotations.NullMarked;
