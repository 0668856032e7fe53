// What the overview says about backups: the replacement notice, the last good backup, the next backup and the last test restore.

import { ADMIN, readAgain, send } from './api.js';
import { address, isBeforeRestore, isOwn, isSame, lastGoodOf, link, may, needsBackup, provenAt, size, sizes } from './catalog.js';
import { confirm } from './confirm.js';
import { h } from './dom.js';
import { isOnlyChecked, missingKey } from './keys.js';
import { ago, count, dateTime, sentence, until } from './text.js';

/** @typedef {import('./catalog.js').Backup} Backup */
/** @typedef {import('./catalog.js').Catalog} Catalog */
/** @typedef {import('./catalog.js').State} State */

const ALL = '#/backups';

/**
 * Returns what the latest backups say about their restore. It is a detail of the check backup-latest.
 *
 * @type {(state: State) => Element[]}
 */
export const restoreWarnings = ({ health }) =>
    (health?.checks?.['backup-latest']?.details?.restore_warnings ?? [])
        .map(warning => h('p', { class: 'note restore-warning' }, h('b', {}, 'The latest backup warns: '), sentence(warning)));

/**
 * Returns the replacement notice, if there is one. Only backups of the node's own writer are a problem too, because a new node may share its location with others.
 *
 * @type {(state: State) => Element | undefined}
 */
export function replacementNotice(state) {
    const replacement = state.backups?.replacement;
    const named = state.backups?.backups.filter(backup => replacement?.backups.some(each => isSame(each, backup))) ?? [];
    return replacement && h('section', { id: 'replacement', class: 'callout advice', 'aria-labelledby': 'replacement-title' },
        h('h2', { id: 'replacement-title' }, replacement.lost_tables ? 'Shards may be lost'
            : replacement.new_data === false ? 'Backups of other data found' : 'Older backups found'),
        replacement.lost_tables ? h('p', {}, replacement.message) : h('p', {}, replacement.new_data === false
            ? 'A copy of this node makes backups under its name, or this node runs on other data than before. Stop such a copy, or give it another name.'
            : `This node started with a new disk or an empty directory ${ago(replacement.since)}.`,
            replacement.backups.length > 0 && ' If data is missing, restore from:'),
        h('ul', {}, replacement.backups.map(backup => suggestion(backup, state.backups))),
        replacement.unreadable > 0 && h('p', {}, `The node cannot read ${count(replacement.unreadable, 'backup')}. Check that it has the right signing key.`),
        replacement.backups.length > 1 && !replacement.lost_tables && h('details', { id: 'which-backup' },
            h('summary', {}, 'Which one, and in what order?'),
            h('p', {}, replacement.message)),
        missingKey(named, named.length > 1 ? named.filter(backup => backup.key_missing).map(backup => backup.backup_id).join(', ') : 'this backup'),
        may(state, 'DELETE', 'replacement') && h('p', {}, h('button', { class: 'link', onclick: dismiss }, 'Dismiss this notice…')));
}

/** @type {(state: State) => Element | undefined} */
export const partialRestore = ({ backups: catalog }) =>
    catalog?.partial_restore && h('section', { id: 'partial-restore', class: 'callout warn', 'aria-labelledby': 'partial-restore-title' },
        h('h2', { id: 'partial-restore-title' }, catalog.partial_restore.job_id ? 'Tables are not restored' : 'Members are behind in a restore'),
        h('p', {}, catalog.partial_restore.message, ' ',
            catalog.partial_restore.job_id && h('a', { href: `#/job/${catalog.partial_restore.job_id}` }, 'Show the job')));

/** @type {(backup: import('./catalog.js').Suggestion, catalog?: Catalog) => Element} */
const suggestion = (backup, catalog) =>
    h('li', { class: 'next' }, link(backup),
        h('small', {}, `${dateTime(backup.timestamp)}, ${size(backup)}, ${count(backup.tables.length, 'table').replace(' ', '\u00a0')}`,
            catalog?.backups.some(each => isSame(each, backup) && each.status === 'partial') && ' (some tables failed)'),
        backup.writer !== catalog?.writer && h('small', {}, `Only if this node replaces ${backup.writer ?? 'the node that made this backup'}`));

const dismiss = () => confirm({
    title: 'Dismiss the replacement notice?',
    plan: async () => ({
        effects: 'Do this only if this node needs none of the data in the backups that it has found. Nothing is restored. '
            + 'These backups are protected now. Once you dismiss the notice, the retention rule may delete them, '
            + 'even if all newer backups are empty. Backups that were made under another node’s name are not affected.',
        act: async () => {
            await send('DELETE', `${ADMIN}replacement`);
            readAgain();
        },
    }),
    word: 'dismiss',
    verb: 'Dismiss',
});

/**
 * Returns name, value, remark and link of each fact. Only backups of this node's writer count.
 *
 * @type {(state: State) => string[][]}
 */
export const facts = ({ backups: catalog }) =>
    (catalog ? [['Last good backup', ...lastGood(catalog)], ['Next backup', ...nextBackup(catalog)], ['Last good test restore', ...lastTestRestore(catalog)]] : []);

/**
 * Returns why there may be backups that the list does not have, or an empty text. The view of the backups has all reasons.
 *
 * @param {Catalog} catalog
 */
function whyUnknown({ locations, locations_below: below = [], locations_below_complete: isComplete = true }) {
    const failing = locations.filter(location => location.error);
    const more = (/** @type {unknown[]} */ all) => (all.length > 1 ? ` and ${count(all.length - 1, 'more location')}` : '');
    return (failing.length > 0 ? `${failing[0].location}${more(failing)} cannot be read. ${sentence(failing[0].error ?? '')} ` : '')
        + (below.length > 0 ? `There are backups at ${below[0]}${more(below)}, which this page does not list. ` : '')
        + (isComplete ? '' : 'Some subdirectories were not searched for backups. ');
}

/**
 * Returns what is said instead of "None" if the list does not have all backups.
 *
 * @type {(catalog: Catalog) => string | false}
 */
const doubt = catalog =>
    (whyUnknown(catalog) && 'Unknown') || (catalog.truncated && `None in the newest ${catalog.backups.length} backups`);

/** @type {(backup: Backup, catalog: Catalog) => string} */
const made = (backup, catalog) =>
    `${ago(backup.timestamp)}${isBeforeRestore(backup, catalog) ? ', before the last restore' : ''}${backup.key_missing ? ', key missing' : ''}`;

/** @type {(catalog: Catalog) => string[]} */
function nextBackup({ paused, next_backup_at: next, next_backup_local: local = '' }) {
    if (paused) {
        return ['Paused', 'No scheduled job runs, and the retention rule deletes nothing.'];
    }
    return next ? [Date.parse(next) > Date.now() ? until(next) : 'Due now', local] : ['Not scheduled'];
}

/** @type {(catalog: Catalog) => string[]} */
function lastGood(catalog) {
    const { backups, latest_failure: failure, latest_failure_at: at } = catalog;
    const attempt = failure ? `The latest backup (${ago(at)}) ${failure}` : '';
    if (catalog.replacement) {
        const doubt = catalog.replacement.lost_tables ? 'Later backups of the lost shards may be empty.'
            : catalog.replacement.new_data === false ? 'Some backups under this node’s name have other data.' : 'Backups of this node’s new disk may be empty.';
        return ['Uncertain', `${doubt} ${attempt}`, ALL];
    }
    const good = backups.filter(backup => backup.status === 'completed');
    const own = lastGoodOf(catalog);
    if (own) {
        const advice = needsBackup(catalog) ? 'It may not contain the restored data, so make a new backup. ' : '';
        const key = own.key_missing ? `This node cannot restore it without the private key for ${own.recipients?.join(' or ')}. ` : '';
        return [made(own, catalog), `${sizes(own)}${own.encrypted ? ', encrypted' : ''}. ${key}${advice}${attempt}`, address(own)];
    }
    const other = good[0] ? `${good[0].writer ? 'Another node or cluster' : 'An unknown node'} made a backup ${ago(good[0].timestamp)}. ` : '';
    return [doubt(catalog) || (other ? 'None by this node' : 'None'), whyUnknown(catalog) + other + attempt, ALL];
}

/** @type {(catalog: Catalog) => string[]} */
function lastTestRestore(catalog) {
    if (catalog.replacement) {
        return ['Uncertain', 'An empty backup can pass a test restore too.', ALL];
    }
    const own = catalog.backups.filter(backup => isOwn(backup, catalog));
    const proven = own.find(provenAt);
    if (proven) {
        return [ago(provenAt(proven)), `The tested backup was made ${made(proven, catalog)}.`, address(proven)];
    }
    const verified = own.find(backup => backup.status === 'completed' && backup.verified_at);
    const none = whyUnknown(catalog) ? 'The list of backups may be incomplete.' : 'No backup has passed a test restore.';
    const remark = verified ? lastVerified(verified) : none;
    return [doubt(catalog) || 'None', remark + (own[0]?.key_missing ? ' A test restore needs the private key.' : ''), ALL];
}

/** @type {(backup: Backup) => string} */
const lastVerified = backup => (isOnlyChecked(backup)
    ? `The checksums of a backup were compared ${ago(backup.verified_at)}, but it was not ${backup.encrypted ? 'decrypted' : 'unpacked'}.`
    : `A backup was verified ${ago(backup.verified_at)}, but not restored.`);
