// The backups of all locations, and the jobs. The page loads this module if the node has backups, and uses what it exports.

import { actions, create } from './actions.js';
import { ADMIN, readAgain } from './api.js';
import * as backup from './backup.js';
import { added, advice, condition, isAfterLoss, link, may, provenAt, writer } from './catalog.js';
import { h } from './dom.js';
import * as job from './job.js';
import { encryption, isOnlyChecked, lock, missingKey } from './keys.js';
import { note } from './summary.js';
import { ago, bytes, count, dateTime } from './text.js';

export { facts, note } from './summary.js';

/** @typedef {import('./catalog.js').Backup} Backup */
/** @typedef {import('./catalog.js').State} State */

const MAX_LIMIT = 1000;
let limit = 100;

/** Returns the documents that the overview and all views of backups need. */
export const documents = () => ({ backups: `${ADMIN}backups?limit=${limit}` });

export const views = {
    backups: {
        title: 'Backups',
        isHere: (/** @type {State} */ state) => Boolean(state.status),
        documents: () => ({ ...documents(), ...job.lists }),
        render,
    },
    backup,
    job,
};

/** @param {State} state */
function render(state) {
    const catalog = state.backups;
    if (!catalog) {
        return h('p', { class: 'note' }, state.errors.backups?.message ?? 'Asking for the backups…');
    }
    const failing = catalog.locations.filter(location => location.error);
    return [
        note(state),
        catalog.latest_failure && h('p', { id: 'latest-failure', class: 'note word bad' },
            `The backup of ${dateTime(catalog.latest_failure_at)} to ${catalog.latest_failure_location} ${catalog.latest_failure}`),
        failing.map(({ location, error }) => h('p', { class: 'note word bad' }, `${location}: ${error}`)),
        catalog.backups.some(each => each.key_missing) && h('div', { class: 'note' }, missingKey(catalog.backups, 'the backups marked “no key here”')),
        may(state, 'POST', 'backup') && catalog.locations.length > 0 && h('p', { class: 'bar' },
            h('button', { class: !catalog.replacement && 'primary', onclick: () => create(catalog) }, 'Back up now…')),
        catalog.backups.length > 0 ? table(catalog.backups, state)
            : below(catalog) ?? (failing.length === 0 && h('p', { class: 'note' }, 'There is no backup yet.')),
        catalog.truncated && h('p', { id: 'more-backups', class: 'note' }, `These are the newest ${catalog.backups.length.toLocaleString('en')}. `,
            limit < MAX_LIMIT && h('button', { class: 'link', onclick: showMore }, 'Show more')),
        job.tables(state),
    ];
}

/** @type {(catalog: import('./catalog.js').Catalog) => Element | undefined} */
const below = ({ locations_below: locations, locations_below_complete: isComplete }) => locations && h('div', { id: 'below', class: 'note' },
    h('p', {}, 'No backup was found directly at the locations of this node. ', locations.length > 0 && 'These locations below them have backups:'),
    h('ul', {}, locations.map(location => h('li', {}, h('b', {}, location)))),
    !isComplete && h('p', {}, 'Not all directories or prefixes below were searched.'),
    h('p', {}, `GET ${ADMIN}backups?location=… lists the backups of a location. To see them on this page, add it to the roots of the node.`));

function showMore() {
    limit = MAX_LIMIT;
    readAgain();
}

/** @type {(backups: Backup[], state: State) => Element} */
const table = (backups, state) =>
    h('table', { id: 'backups', class: 'cards' },
        h('caption', {}, 'Backups'),
        h('thead', {}, h('tr', {}, ['Backup, writer, location', 'Made', 'Tables', 'Size', 'State', 'Proven', state.status?.may_write && 'Actions']
            .map(name => name && h('th', { scope: 'col' }, name)))),
        h('tbody', {}, backups.map(each => row(each, state))));

/** @type {(backup: Backup, state: State) => Element} */
function row(backup, state) {
    const isLate = isAfterLoss(backup, state.backups);
    const proven = provenAt(backup);
    return h('tr', { 'data-backup': backup.backup_id, 'data-location': backup.location, class: isLate && 'late' },
        h('th', { scope: 'row' },
            h('p', {}, link(backup), ' ', advice(backup, state.backups), ' ', encryption(backup)),
            h('small', {}, writer(backup, state)),
            h('small', {}, backup.location),
            lock(backup) && h('small', {}, lock(backup))),
        h('td', { class: 'fit', 'data-label': 'made' },
            backup.timestamp ? h('time', { datetime: backup.timestamp, title: dateTime(backup.timestamp) }, ago(backup.timestamp)) : '–'),
        h('td', { class: 'tables', 'data-label': 'tables' }, tableNames(backup)),
        h('td', { class: 'fit', 'data-label': 'size' }, backup.size_bytes == null ? '–' : bytes(backup.size_bytes),
            backup.series && h('small', {}, added(backup))),
        h('td', { class: 'fit' }, condition(backup),
            backup.verified_at && backup.status !== 'damaged' && [
                h('small', {}, `${isOnlyChecked(backup) ? 'hashes checked' : 'verified'} ${ago(backup.verified_at)}`),
                isOnlyChecked(backup) && h('small', {}, 'not decrypted'),
            ]),
        h('td', { class: 'fit proven', 'data-label': 'proven' }, proven ? ago(proven) : 'never'),
        state.status?.may_write && h('td', { class: 'wide' }, h('div', { class: 'actions' }, actions(backup, state))));
}

/**
 * Returns the names of the tables if they fit into the column, and else their number.
 *
 * @type {(backup: Backup) => string}
 */
const tableNames = ({ tables }) => (tables.join(', ').length > 32 ? count(tables.length, 'table') : tables.join(', ') || '–');
