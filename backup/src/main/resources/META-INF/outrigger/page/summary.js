// What the overview says about backups: the note of a node that may replace another one, and the last good and the last proven backup.

import { ADMIN, readAgain, send } from './api.js';
import { address, isBeforeRestore, isOwn, isSame, link, may, provenAt, size, sizes } from './catalog.js';
import { confirm } from './confirm.js';
import { h } from './dom.js';
import { isOnlyChecked, missingKey } from './keys.js';
import { ago, count, dateTime, until } from './text.js';

/** @typedef {import('./catalog.js').Backup} Backup */
/** @typedef {import('./catalog.js').Catalog} Catalog */
/** @typedef {import('./catalog.js').State} State */

const ALL = '#/backups';

/**
 * Returns the note, if there is one. It is no problem: a new node may as well share its location with others.
 *
 * @type {(state: State) => Element | undefined}
 */
export function note(state) {
    const replacement = state.backups?.replacement;
    const named = state.backups?.backups.filter(backup => replacement?.backups.some(each => isSame(each, backup))) ?? [];
    return replacement && h('section', { id: 'replacement', class: 'callout advice', 'aria-labelledby': 'replacement-title' },
        h('h2', { id: 'replacement-title' }, 'Note: this node has a new state directory, and there are older backups'),
        h('p', {}, replacement.message),
        h('ul', {}, replacement.backups.map(backup =>
            h('li', { class: 'next' }, link(backup), h('span', { class: 'soft' }, ` ${size(backup)}, of ${dateTime(backup.timestamp)}`)))),
        missingKey(named, named.length > 1 ? named.filter(backup => backup.key_missing).map(backup => backup.backup_id).join(', ') : 'this backup'),
        may(state, 'DELETE', 'replacement') && h('p', {}, h('button', { class: 'link', onclick: dismiss }, 'Dismiss the note…')));
}

const dismiss = () => confirm({
    title: 'Dismiss the note?',
    plan: async () => ({
        effects: 'Do this only if this node needs none of the data in the older backups. Nothing is restored, and the note does not come back. '
            + 'Until now, retention rules keep the last good backups that the writer of this node made before the node was new. '
            + 'This releases them: from now on the rules may delete them, even if all newer backups are empty. Backups of other writers stay.',
        act: async () => {
            await send('DELETE', `${ADMIN}replacement`);
            readAgain();
        },
    }),
    name: 'dismiss',
    verb: 'Dismiss',
});

/**
 * Returns name, value, remark and link of each fact. Only backups of this node's writer count. A phone shows no remarks.
 *
 * @type {(state: State) => string[][]}
 */
export const facts = ({ backups: catalog }) =>
    (catalog ? [['Last good backup', ...lastGood(catalog)], ['Last proven backup', ...lastProven(catalog)]] : []);

/**
 * Returns why there may be backups that the list does not have, or an empty text. The view of the backups has all reasons.
 *
 * @param {Catalog} catalog
 */
function whyUnknown({ locations, locations_below: below = [], locations_below_complete: isComplete = true }) {
    const failing = locations.filter(location => location.error);
    const more = (/** @type {unknown[]} */ all) => (all.length > 1 ? ` and ${count(all.length - 1, 'more location')}` : '');
    return (failing.length > 0 ? `${failing[0].location}${more(failing)} cannot be read: ${failing[0].error}. ` : '')
        + (below.length > 0 ? `There are backups at ${below[0]}${more(below)}, which this page does not list. ` : '')
        + (isComplete ? '' : 'Not everything below the locations was searched. ');
}

/**
 * Returns what is said instead of "None" if the list does not have all backups.
 *
 * @type {(catalog: Catalog) => string | false}
 */
const doubt = catalog =>
    (whyUnknown(catalog) && 'Not known') || (catalog.truncated && `None of the newest ${catalog.backups.length}`);

/** @type {(backup: Backup, catalog: Catalog) => string} */
const made = (backup, catalog) =>
    `made ${ago(backup.timestamp)}${isBeforeRestore(backup, catalog) ? ', before the last restore' : ''}${backup.key_missing ? ', no key here' : ''}`;

/** @type {(catalog: Catalog) => string} */
function outlook({ paused, next_backup_at: next, next_backup_local: local }) {
    if (paused) {
        return 'Backups are paused: nothing scheduled runs, and no rule deletes.';
    }
    return next ? `Next ${until(next)}, at ${local}.` : 'None is scheduled.';
}

/** @type {(catalog: Catalog) => string[]} */
function lastGood(catalog) {
    const { backups, latest_failure: failure, latest_failure_at: at } = catalog;
    const schedule = outlook(catalog) + (failure ? ` The latest, ${ago(at)}, ${failure}` : '');
    if (catalog.replacement) {
        return ['See the note', `What this new node has backed up may lack the older data. ${schedule}`, ALL];
    }
    const good = backups.filter(backup => backup.status === 'completed');
    const own = good.find(backup => isOwn(backup, catalog));
    if (own) {
        const advice = isBeforeRestore(own, catalog) ? 'It may lack the restored data, so back up again. ' : '';
        const key = own.key_missing ? `This node cannot restore or rehearse it without the private key of ${own.recipients?.join(' or ')}. ` : '';
        return [made(own, catalog), `${sizes(own)}${own.encrypted ? ', encrypted' : ''}. ${key}${advice}${schedule}`, address(own)];
    }
    const other = good[0] ? `One of ${good[0].writer ? 'another' : 'an unknown'} writer was made ${ago(good[0].timestamp)}. ` : '';
    return [doubt(catalog) || (other ? 'None of this writer' : 'None'), whyUnknown(catalog) + other + schedule, ALL];
}

/** @type {(catalog: Catalog) => string[]} */
function lastProven(catalog) {
    if (catalog.replacement) {
        return ['See the note', 'A proof does not tell whether a backup has the older data.', ALL];
    }
    const own = catalog.backups.filter(backup => isOwn(backup, catalog));
    const proven = own.find(provenAt);
    if (proven) {
        return [made(proven, catalog), `A rehearsal restored it ${ago(provenAt(proven))}.`, address(proven)];
    }
    const verified = own.find(backup => backup.status === 'completed' && backup.verified_at);
    const none = whyUnknown(catalog) ? 'The list may lack some backups.' : 'No rehearsal has restored one.';
    const remark = verified ? lastVerified(verified) : none;
    return [doubt(catalog) || 'None', remark + (own[0]?.key_missing ? ' A rehearsal needs a private key.' : ''), ALL];
}

/** @type {(backup: Backup) => string} */
const lastVerified = backup => (isOnlyChecked(backup)
    ? `The hashes of one were checked ${ago(backup.verified_at)}, but it was not decrypted.`
    : `One was verified ${ago(backup.verified_at)}, but not restored.`);
