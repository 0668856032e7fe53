// One backup: who made it, what is in it, and what is known about its condition. Its id and its location are in the address of the view.

import { actions } from './actions.js';
import { readAgain } from './api.js';
import { advice, condition, identity, isSame, list, path, properties, provenAt } from './catalog.js';
import { h } from './dom.js';
import { encryption, isOnlyChecked, lock, missingKey, NOT_DECRYPTED, recipients } from './keys.js';
import { replacementNotice } from './summary.js';
import { ago, bytes, count, dateTime } from './text.js';

/** @typedef {import('./catalog.js').Backup} Backup */
/** @typedef {import('./catalog.js').Reference} Reference */
/** @typedef {import('./catalog.js').State} State */
/** @typedef {{ bytes: number, raw_bytes: number, piece_bytes?: number, added_bytes?: number }} Shard */
/** @typedef {{ name: string, status: string, error: string | null, metadata: { bytes: number } | null, shards: Shard[] }} Table */

/**
 * The answer of GET /backups/{id}.
 *
 * @typedef {object} Details
 * @property {{ timestamp: string, writer?: string, rule?: string | null, status: string, recipients?: string[], series?: string, tables: Table[] }} manifest
 * @property {{ verified_at: string, status: string, depth?: string, findings: { file: string, state: string }[] } | null} verification
 * @property {string | null} retention
 * @property {{ node: string, since: string }[]} restores
 */

const SHOWN = 100;

/** The path of the backup whose tables are all shown. */
let expanded = '';

/** @type {(state: State) => boolean} */
export const isHere = state => Boolean(state.status);

export const documents = () => list();

/**
 * A manifest can have megabytes, so it is read again soon only if the list says something else about its backup.
 *
 * @type {(state: State, backup_id: string, location: string) => import('./documents.js').Wanted}
 */
export function followUps({ backups: catalog }, backup_id, location) {
    const reference = { backup_id, location };
    const version = catalog && JSON.stringify(catalog.backups.filter(each => isSame(each, reference)));
    return { backup: { path: path(reference), seconds: 60, version } };
}

/** @type {(state: State, backup_id: string, location: string) => unknown} */
export function render(state, backup_id, location) {
    const { backup: details, backups: catalog, errors } = state;
    // Without the list, the view would not know whose backup this is.
    if ((!details && !errors.backup) || (!catalog && !errors.backups)) {
        return h('p', { class: 'note' }, 'Loading the backup…');
    }
    const reference = { backup_id, location };
    // The list may be older than the answer that the backup is gone.
    const listed = errors.backup?.status === 404 ? undefined : catalog?.backups.find(each =>
        isSame(each, reference) && (!details || Date.parse(each.timestamp ?? '') === Date.parse(details.manifest.timestamp)));
    const backup = listed ?? (details && fromManifest(reference, details));
    const mark = backup && advice(backup, catalog);
    return [
        h('section', { id: 'backup' },
            h('h2', {}, `Backup ${backup_id} `, mark, ' ', backup && encryption(backup)),
            backup && missingKey([backup], 'this backup'),
            errors.backup && h('p', { class: 'word bad' }, backup?.error ?? errors.backup.message),
            backup && properties({ ...identity(backup, state), ...conditions(backup, Boolean(listed), details) }),
            h('p', { class: 'bar' }, backup && actions(backup, state), h('a', { href: '#/backups' }, 'All backups'))),
        details?.verification?.status === 'damaged' && h('table', { id: 'findings' },
            h('caption', {}, 'Damaged files'),
            h('tbody', {}, details.verification.findings.slice(0, SHOWN).map(({ file, state }) =>
                h('tr', {}, h('td', {}, file), h('td', { class: 'fit' }, state))))),
        details && tables(details.manifest, path(reference)),
        mark && replacementNotice(state),
    ];
}

/** @type {(numbers: number[]) => number} */
const sum = numbers => numbers.reduce((all, number) => all + number, 0);

/** @type {(table: Table, pieces: 'piece_bytes' | 'added_bytes') => number} */
const withPieces = ({ shards, metadata }, pieces) => sum(shards.map(shard => shard.bytes + (shard[pieces] ?? 0))) + (metadata?.bytes ?? 0);

/** @type {(table: Table) => number} */
const storedBytes = table => withPieces(table, 'piece_bytes');

/** @type {(table: Table) => number} */
const addedBytes = table => withPieces(table, 'added_bytes');

/**
 * Describes a backup that is not among those of the list.
 *
 * @type {(reference: Reference, details: Details) => Backup}
 */
const fromManifest = (reference, { manifest, verification }) => ({
    ...reference,
    timestamp: manifest.timestamp,
    writer: manifest.writer ?? null,
    tables: manifest.tables.filter(table => table.status === 'completed').map(table => table.name),
    size_bytes: sum(manifest.tables.map(storedBytes)),
    added_bytes: sum(manifest.tables.map(addedBytes)),
    series: manifest.series,
    status: verification?.status === 'damaged' ? 'damaged' : manifest.status,
    verified_at: verification?.verified_at,
    encrypted: Boolean(manifest.recipients?.length),
    recipients: manifest.recipients,
});

/** @type {(backup: Backup, isListed: boolean, details?: Details) => Record<string, unknown>} */
function conditions(backup, isListed, details) {
    const proven = provenAt(backup);
    const isStored = details?.verification ? details.verification.depth === 'stored' : isOnlyChecked(backup);
    return {
        Size: backup.size_bytes != null && bytes(backup.size_bytes),
        Added: backup.series && bytes(backup.added_bytes),
        Series: backup.series && `${backup.series} (incremental backups that share data)`,
        State: condition(backup),
        Verified: backup.verified_at ? dateTime(backup.verified_at) + (isStored ? `. ${NOT_DECRYPTED}` : '') : 'never',
        'Test restore': proven ? `passed on ${dateTime(proven)}` : isListed && 'never', // Only the list tells.
        'Public keys': backup.encrypted && !backup.key_missing && recipients(backup.recipients ?? []),
        Lock: lock(backup),
        Retention: details?.retention,
        'In use': details?.restores.map(({ node, since }) => `${node} began to restore it ${ago(since)}`).join('; '),
    };
}

/** @type {(manifest: Details['manifest'], key: string) => unknown[]} */
function tables({ tables: all, series }, key) {
    const failedFirst = [...all.filter(table => table.error), ...all.filter(table => !table.error)];
    const shown = expanded === key ? failedFirst : failedFirst.slice(0, SHOWN);
    const expand = () => {
        expanded = key;
        readAgain();
    };
    return [
        h('table', { id: 'tables' },
            h('caption', {}, count(all.length, 'table')),
            h('thead', {}, h('tr', {}, ['Table', 'Shards', 'Stored', 'Unpacked'].map(name => h('th', { scope: 'col' }, name)))),
            h('tbody', {}, shown.map(table =>
                h('tr', {},
                    h('th', { scope: 'row' }, table.name),
                    table.error
                        ? h('td', { colspan: 3 }, h('p', { class: 'word bad' }, `Failed. ${table.error}`))
                        : [
                                table.shards.length.toLocaleString('en'),
                                [bytes(storedBytes(table)), series && [h('br', {}), h('small', {}, `${bytes(addedBytes(table))} added`)]],
                                bytes(sum(table.shards.map(shard => shard.raw_bytes))),
                            ].map(text => h('td', { class: 'fit' }, text)))))),
        shown.length < all.length && h('p', { class: 'note' }, h('button', { class: 'link', onclick: expand }, 'Show all tables')),
    ];
}
