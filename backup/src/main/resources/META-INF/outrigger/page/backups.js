// The backups of all locations, and the jobs. The page loads this module if the node has backups, and uses what it exports.

import { actions, create } from './actions.js';
import { ADMIN, readAgain } from './api.js';
import * as backup from './backup.js';
import { added, advice, canListMore, condition, isAfterLoss, isDataMissing, link, list, listMore, may, provenAt, writer } from './catalog.js';
import { h } from './dom.js';
import * as findings from './findings.js';
import * as job from './job.js';
import { encryption, isOnlyChecked, lock, missingKey } from './keys.js';
import { policies, scheduleWarnings } from './policy.js';
import * as running from './running.js';
import { partialRestore, replacementNotice, restoreWarnings } from './summary.js';
import { ago, bytes, count, dateTime } from './text.js';

export { runningJobs } from './running.js';
export { facts } from './summary.js';

/** @typedef {import('./catalog.js').Backup} Backup */
/** @typedef {import('./catalog.js').State} State */

/** What the overview reads. It reads the backups sooner if a job may have changed them. */
export const overview = {
    documents: () => ({ ...running.documents, ...running.newest, ...findings.documents }),
    followUps: (/** @type {State} */ state) => list({ seconds: 30, version: running.activity(state) }),
};

/** @type {(state: State) => unknown[]} */
export const notice = state => [replacementNotice(state), partialRestore(state), findings.findings(state), ...restoreWarnings(state), scheduleWarnings(state)];

export const views = {
    backups: {
        title: 'Backups',
        isHere: (/** @type {State} */ state) => Boolean(state.status),
        documents: () => ({ ...list(), ...job.lists, ...running.documents, ...findings.documents }),
        // Jobs show even while a location keeps the list of backups waiting.
        render: (/** @type {State} */ state) => [running.runningJobs(state), catalogAndJobs(state)],
    },
    backup,
    job,
};

/** @param {State} state */
function catalogAndJobs(state) {
    const catalog = state.backups;
    if (!catalog) {
        return h('p', { class: 'note' }, state.errors.backups?.message ?? 'Loading the backups…');
    }
    const failing = catalog.locations.filter(location => location.error);
    return [
        notice(state),
        catalog.latest_failure && h('p', { id: 'latest-failure', class: 'note word bad' },
            `The backup of ${dateTime(catalog.latest_failure_at)} to ${catalog.latest_failure_location} ${catalog.latest_failure}`),
        failing.map(({ location, error }) => h('p', { class: 'note word bad' }, `${location}: ${error}`)),
        catalog.backups.some(each => each.key_missing) && h('div', { class: 'note' }, missingKey(catalog.backups, 'the backups marked “key missing”')),
        policies(state),
        may(state, 'POST', 'backup') && catalog.locations.length > 0 && h('p', { class: 'bar' },
            h('button', { class: !isDataMissing(catalog) && 'primary', onclick: () => create(catalog) }, 'Back up now…')),
        catalog.backups.length > 0 ? table(catalog.backups, state)
            : below(catalog) ?? (failing.length === 0 && h('p', { class: 'note' }, 'There is no backup yet.')),
        catalog.truncated && h('p', { id: 'more-backups', class: 'note' }, `These are the newest ${catalog.backups.length.toLocaleString('en')}. `,
            canListMore() && h('button', { class: 'link', onclick: showMore }, 'Show more')),
        job.tables(state),
    ];
}

/** @type {(catalog: import('./catalog.js').Catalog) => Element | undefined} */
const below = ({ locations_below: locations, locations_below_complete: isComplete }) => locations && h('div', { id: 'below', class: 'note' },
    h('p', {}, 'There are no backups directly in the locations of this node. ', locations.length > 0 && 'Backups were found further down, in:'),
    h('ul', {}, locations.map(location => h('li', {}, h('b', {}, location)))),
    !isComplete && h('p', {}, 'Not all directories or prefixes below were searched.'),
    h('p', {}, `GET ${ADMIN}backups?location=… lists the backups of a location. To see them on this page, configure that location as a backup root.`));

function showMore() {
    listMore();
    readAgain();
}

/** @typedef {{ writer: boolean, location: boolean }} Shared what all backups have in common, which is shown once and not in each row */

/** @type {(backups: Backup[], state: State) => Element} */
function table(backups, state) {
    const [first] = backups;
    const shared = {
        writer: backups.every(each => each.writer === first.writer),
        location: backups.every(each => each.location === first.location),
    };
    return h('table', { id: 'backups', class: 'cards' },
        h('caption', {}, 'Backups',
            shared.writer && h('small', {}, 'Made by ', writer(first, state)),
            shared.location && h('small', {}, `Stored at ${first.location}`)),
        h('thead', {}, h('tr', {}, ['Backup', 'Made', 'Tables', 'Size', 'State', 'Test restore', state.status?.may_write && 'Actions']
            .map(name => name && h('th', { scope: 'col' }, name)))),
        h('tbody', {}, backups.map(each => row(each, shared, state))));
}

/** @type {(backup: Backup, shared: Shared, state: State) => Element} */
function row(backup, shared, state) {
    const isLate = isAfterLoss(backup, state.backups);
    const proven = provenAt(backup);
    return h('tr', { 'data-backup': backup.backup_id, 'data-location': backup.location, class: isLate && 'late' },
        h('th', { scope: 'row' },
            h('p', {}, link(backup), ' ', advice(backup, state.backups), ' ', encryption(backup)),
            !shared.writer && h('small', {}, 'by ', writer(backup, state)),
            !shared.location && h('small', {}, backup.location),
            lock(backup) && h('small', {}, lock(backup))),
        h('td', { class: 'fit made' }, backup.timestamp
            ? [h('time', { datetime: backup.timestamp }, dateTime(backup.timestamp)), ' ', h('small', {}, ago(backup.timestamp))]
            : '–'),
        h('td', { class: 'tables', 'data-label': 'tables' }, tableNames(backup)),
        h('td', { class: 'fit', 'data-label': 'size' }, backup.size_bytes == null ? '–' : bytes(backup.size_bytes),
            backup.series && h('small', {}, added(backup))),
        h('td', { class: 'fit' }, condition(backup),
            backup.verified_at && backup.status !== 'damaged' && [
                h('small', {}, `${isOnlyChecked(backup) ? 'checksums OK' : 'verified'} ${ago(backup.verified_at)}`),
                isOnlyChecked(backup) && backup.encrypted && h('small', {}, 'not decrypted'),
            ]),
        h('td', { class: 'fit proven', 'data-label': 'test restore' }, proven ? ['passed ', h('small', {}, ago(proven))] : 'never'),
        state.status?.may_write && h('td', { class: 'wide' }, h('div', { class: 'actions' }, actions(backup, state))));
}

/**
 * Returns the names of the tables if they fit into the column, and else their number.
 *
 * @type {(backup: Backup) => string}
 */
const tableNames = ({ tables }) => (tables.join(', ').length > 32 ? count(tables.length, 'table') : tables.join(', ') || '–');
