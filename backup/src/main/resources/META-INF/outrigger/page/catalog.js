// What the node tells about backups, and whose each one is. Every view says that in the same words.

import { ADMIN } from './api.js';
import { h } from './dom.js';
import { ago, bytes, dateTime } from './text.js';

/**
 * An id names a backup only together with its location.
 *
 * @typedef {{ backup_id: string, location: string }} Reference
 */

/**
 * If the manifest is unreadable, there is no time, no size, no writer and no table. Backups of the first release have no writer.
 *
 * @typedef {object} Properties
 * @property {string | null} timestamp
 * @property {string | null} writer
 * @property {string[]} tables
 * @property {number | null} size_bytes what a restore downloads
 * @property {number | null} [added_bytes]
 * @property {string | null} [series] only an incremental backup has one
 * @property {string} status
 * @property {string | null} [verified_at]
 * @property {string} [depth]
 * @property {string | null} [proven_at]
 * @property {string | null} [proven_by]
 * @property {boolean} [encrypted]
 * @property {string[]} [recipients]
 * @property {boolean} [key_missing]
 * @property {string | null} [locked_until]
 * @property {string} [error]
 * @property {{ job_id: string | null }[]} [restores]
 * @typedef {Reference & Properties} Backup
 */

/** @typedef {Reference & { writer: string | null, timestamp: string, size_bytes: number, tables: string[] }} Suggestion a backup in the replacement notice */

/** @typedef {{ location: string, summary: string, next_times: string[], frequency: string, reach: string, warnings: string[] }} Policy */

/**
 * The answer of GET /backups.
 *
 * @typedef {object} Catalog
 * @property {Backup[]} backups the newest first
 * @property {boolean} truncated
 * @property {{ location: string, error: string | null }[]} locations
 * @property {string[]} [locations_below] those that have backups, if the list is empty
 * @property {boolean} [locations_below_complete]
 * @property {string} writer that of this node
 * @property {{ message: string, since: string, backups: Suggestion[], unreadable: number, new_data?: boolean, lost_tables?: string[] }} [replacement]
 * @property {string | null} next_backup_at
 * @property {string} [next_backup_local]
 * @property {boolean} [paused]
 * @property {Policy[]} [policies]
 * @property {string | null} restored_at
 * @property {{ job_id: string | null, message: string }} [partial_restore]
 * @property {string} [latest_failure]
 * @property {string} [latest_failure_at]
 * @property {string} [latest_failure_location]
 */

/**
 * What the page knows. A document is undefined until the node has answered, and while it fails.
 *
 * @typedef {object} State
 * @property {string[]} routes
 * @property {Record<string, Error & { status?: number } | undefined>} errors
 * @property {{ may_write: boolean, cluster: { members: number } | null }} [status]
 * @property {{ checks: Record<string, { details?: { restore_warnings?: string[] } }> }} [health]
 * @property {Catalog} [backups]
 * @property {{ findings: import('./findings.js').Finding[], omitted: number }} [findings]
 * @property {import('./backup.js').Details} [backup]
 * @property {import('./job.js').Job} [job]
 * @property {{ jobs: import('./job.js').Job[] }} [jobs]
 * @property {{ jobs: import('./job.js').Job[] }} [background]
 * @property {{ jobs: import('./job.js').Job[] }} [running]
 * @property {{ jobs: import('./job.js').Job[] }} [newestJob]
 */

/** @type {Record<string, string[]>} */
const STATES = {
    completed: ['good', 'complete'],
    partial: ['warn', 'partial'],
    damaged: ['bad', 'damaged'],
    corrupt: ['bad', 'unreadable'],
    unread: ['warn', 'not read'],
};

const MAX_LIMIT = 1000;
let limit = 100;

/**
 * Returns the document with the backups of all locations.
 *
 * @type {(options?: { seconds?: number, version?: string }) => import('./documents.js').Wanted}
 */
export const list = options => ({ backups: { path: `${ADMIN}backups?limit=${limit}&cached=true`, subject: 'backups', ...options } });

export const canListMore = () => limit < MAX_LIMIT;

export function listMore() {
    limit = MAX_LIMIT;
}

/** @type {(one: Reference, other: Reference) => boolean} */
export const isSame = (one, other) => one.backup_id === other.backup_id && one.location === other.location;

/** @type {(backup: Reference, action?: string) => string} */
export const path = (backup, action) =>
    `${ADMIN}backups/${encodeURIComponent(backup.backup_id)}${action ? `/${action}` : `?location=${encodeURIComponent(backup.location)}`}`;

/** @type {(backup: Reference) => string} */
export const address = backup => `#/backup/${encodeURIComponent(backup.backup_id)}/${encodeURIComponent(backup.location)}`;

/** @type {(backup: Reference) => Element} */
export const link = backup => h('a', { href: address(backup) }, backup.backup_id);

/** @type {(state: State, method: string, route: string) => boolean} */
export const may = ({ status, routes }, method, route) => Boolean(status?.may_write) && routes.includes(`${method} ${ADMIN}${route}`);

/** @type {(backup: Backup, catalog?: Catalog) => boolean} */
export const isOwn = (backup, catalog) => backup.writer != null && backup.writer === catalog?.writer;

/** @type {(backup: Reference, catalog?: Catalog) => boolean} */
export const isSuggested = (backup, catalog) => Boolean(catalog?.replacement?.backups.some(named => isSame(named, backup)));

/**
 * Tells whether a backup was made since this node is new and waits for a restore. Then it does not have the data that was lost.
 *
 * @type {(backup: Backup, catalog?: Catalog) => boolean}
 */
export const isAfterLoss = (backup, catalog) =>
    Boolean(catalog?.replacement && backup.timestamp && Date.parse(backup.timestamp) >= Date.parse(catalog.replacement.since))
    && catalog?.replacement?.new_data !== false && !isSuggested(backup, catalog);

/**
 * Tells whether this node has made a backup before its last restore. The replacement notice ends with a restore, but the backups of a new node are still empty.
 *
 * @type {(backup: Backup, catalog?: Catalog) => boolean}
 */
export const isBeforeRestore = (backup, catalog) =>
    isOwn(backup, catalog) && Date.parse(backup.timestamp ?? '') < Date.parse(catalog?.restored_at ?? '');

/**
 * Tells whether the node lacks data that a backup has. The next step is then a restore, and not a backup.
 *
 * @type {(catalog: Catalog) => boolean}
 */
export const isDataMissing = catalog => Boolean(catalog.replacement || catalog.partial_restore);

/** @type {(catalog: Catalog) => Backup | undefined} */
export const lastGoodOf = catalog => catalog.backups.find(backup => backup.status === 'completed' && isOwn(backup, catalog));

/**
 * Tells whether to advise a new backup, because no good one has the restored data. All views follow this.
 *
 * @type {(catalog: Catalog) => boolean}
 */
export function needsBackup(catalog) {
    const last = lastGoodOf(catalog);
    return catalog.restored_at != null && !isDataMissing(catalog) && (!last || isBeforeRestore(last, catalog));
}

/**
 * Returns when the backup passed a test restore. The API also calls a verified backup proven, and the page does not.
 *
 * @type {(backup: Backup) => string | null | undefined}
 */
export const provenAt = backup => (backup.proven_by === 'restore' ? backup.proven_at : null);

/** @type {(tone: string, text: string) => Element} */
const mark = (tone, text) => h('span', { class: `mark ${tone}` }, text);

/** @type {(backup: Backup, catalog?: Catalog) => Element | false} */
export const advice = (backup, catalog) =>
    (isSuggested(backup, catalog) && mark('advice', 'suggested for restore'))
    || (isAfterLoss(backup, catalog) && mark('warn', 'may be empty'))
    || (isBeforeRestore(backup, catalog) && mark('unknown', 'before the last restore'));

/** @type {(backup: Backup, state: State) => (Element | string | undefined)[]} */
export function writer(backup, { backups: catalog, status }) {
    if (backup.writer == null) {
        return [mark('unknown', 'an unknown node')];
    }
    const whose = isOwn(backup, catalog) ? h('b', {}, (status?.cluster?.members ?? 1) > 1 ? 'this cluster' : 'this node') : mark('unknown', 'another node or cluster');
    return [catalog && whose, ' ', backup.writer];
}

/** @type {(backup: Backup) => Element} */
export function condition({ status }) {
    const [tone, text] = STATES[status] ?? ['unknown', status];
    return h('span', { class: `word ${tone}` }, text);
}

/** @type {(backup: { size_bytes?: number | null }) => string} */
export const size = backup => (backup.size_bytes == null ? 'an unknown number of bytes' : bytes(backup.size_bytes));

/**
 * Returns "5 MB added" for an incremental backup, and an empty text for a full backup.
 *
 * @type {(backup: Backup) => string}
 */
export const added = ({ series, added_bytes }) => (series ? `${bytes(added_bytes)} added` : '');

/**
 * Returns "500 MB", or "500 MB (5 MB added)".
 *
 * @type {(backup: Backup) => string}
 */
export const sizes = backup => size(backup) + (backup.series ? ` (${added(backup)})` : '');

/** @type {(backup: Backup) => string} */
export const made = ({ timestamp }) => (timestamp ? `${dateTime(timestamp)} (${ago(timestamp)})` : 'not known');

/**
 * Returns "the table “a”", or "the tables “a”, “b”, “c” and 997 more". A bare name such as "data" would read as a word of the sentence.
 *
 * @type {(names: string[], shown?: number) => string}
 */
export function theTables(names, shown = 3) {
    const named = names.length > shown + 1 ? names.slice(0, shown) : names;
    const rest = names.length - named.length;
    return `the ${names.length === 1 ? 'table' : 'tables'} ${named.map(name => `“${name}”`).join(', ')}`
        + (rest > 0 ? ` and ${rest.toLocaleString('en')} more` : '');
}

/**
 * Returns a list of names and values. Leaves out those without a value.
 *
 * @type {(rows: Record<string, unknown>) => Element}
 */
export const properties = rows =>
    h('dl', { class: 'properties' }, Object.entries(rows).filter(([, value]) => value).map(([name, value]) =>
        h('div', {}, h('dt', {}, name), h('dd', {}, value))));

/**
 * Returns what tells one backup from another.
 *
 * @type {(backup: Backup, state: State) => Record<string, unknown>}
 */
export const identity = (backup, state) => ({ Made: made(backup), 'Made by': writer(backup, state), Location: backup.location });
