/**
 * Encrypts and decrypts files in the <a href="https://age-encryption.org/v1">age format</a>, with X25519 keys. As in age, a <i>recipient</i> is a
 * public key, and an <i>identity</i> is a private key. No other package uses the library jagged.
 */
@NullMarked
package dev.outrigger.backup.internal.format.encryption;

import org.jspecify.annotations.NullMarked;
