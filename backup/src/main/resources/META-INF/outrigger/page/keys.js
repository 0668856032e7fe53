// What protects a backup: its encryption, whether this node has the key, and the lock of the bucket.

import { h } from './dom.js';
import { dateTime } from './text.js';

/** @typedef {import('./catalog.js').Backup} Backup */

export const NOT_DECRYPTED = 'Only the signature, sizes and checksums were checked. That does not show that the backup can be restored.';

/**
 * Tells whether the last verification has compared only the sizes and hashes of a backup.
 *
 * @type {(backup: Backup) => boolean}
 */
export const isOnlyChecked = backup => backup.depth === 'stored';

/** @type {(backup: Backup) => Element | false} */
export const encryption = ({ encrypted, key_missing }) =>
    Boolean(encrypted) && h('span', { class: `mark ${key_missing ? 'warn' : 'unknown'}` }, key_missing ? 'encrypted, key missing' : 'encrypted');

/** @type {(names: string[]) => Element[]} */
export const recipients = names => names.map(name => h('p', {}, h('code', {}, name)));

/**
 * Says what this node cannot do with some backups, and whose key it needs. Nothing if it lacks no key.
 *
 * @type {(backups: Backup[], subject: string) => Element | false}
 */
export function missingKey(backups, subject) {
    const names = [...new Set(backups.flatMap(backup => (backup.key_missing && backup.recipients) || []))];
    return names.length > 0 && h('div', { class: 'missing-key callout warn' },
        h('p', {}, `This node cannot restore ${subject}. Add the private key for one of these public keys to the node’s identity file:`),
        recipients(names));
}

/** @type {(backup: Backup) => boolean} */
export const isLocked = backup => Date.parse(backup.locked_until ?? '') > Date.now();

/** @type {(backup: Backup) => string | false} */
export const lock = backup =>
    backup.locked_until != null && `${isLocked(backup) ? 'locked until' : 'lock expired on'} ${dateTime(backup.locked_until)}`;
