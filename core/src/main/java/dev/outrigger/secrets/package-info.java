/**
 * Secrets of the host, in an encrypted file or in environment variables. Start with {@link
 * dev.outrigger.secrets.Keystore}.
 *
 * <p>The file has its own format. Java's PKCS12 keystore ignores case in names, stores no times, and does not bind
 * names to values.
 *
 * <p>On a network file system without locks, simultaneous changes by several processes can overwrite each other.
 */
@NullMarked
package dev.outrigger.secrets;

import org.jspecify.annotations.NullMarked;
