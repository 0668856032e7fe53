// The levels of the loggers, and their changes for a time.

import { send, showAgain } from './api.js';
import { h } from './dom.js';
import { ask } from './question.js';
import { count, dateTime, until } from './text.js';

/**
 * @typedef {{ logger: string, level: string, until: string, warning?: string | null }} Change
 * @typedef {{ logger: string, configured: string | null, effective: string }} Levels
 * @typedef {{ backend: string, changes: Change[], total: number, loggers: Levels[] }} Loggers
 * @typedef {{ status?: { may_write: boolean }, routes: string[], loggers?: Loggers, errors: Record<string, Error | undefined> }} State
 */

export const title = 'Loggers';

const PATH = 'admin/loggers';
const LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'off'];
const MAX_ROWS = 100;

let filter = '';

/** @type {Change | undefined} The answer to the last change, which alone has its warning. */
let latest;

/** @type {(state: State) => boolean} */
export const isHere = ({ status, routes }) => Boolean(status) && ['GET', 'POST', 'DELETE'].every(method => routes.includes(`${method} ${PATH}`));

/** The subject keeps the last list in view while the operator types. */
export const documents = () => ({ loggers: { path: `${PATH}?filter=${encodeURIComponent(filter)}`, subject: PATH, seconds: 10 } });

/** @param {State} state */
export function render({ loggers, status, errors }) {
    const mayWrite = Boolean(status?.may_write);
    const shown = loggers?.loggers.slice(0, MAX_ROWS) ?? [];
    return [
        (loggers || filter) && h('p', { id: 'logger-search', class: 'bar' },
            h('input', { id: 'logger-filter', type: 'search', 'aria-label': 'Filter', placeholder: 'Filter', maxlength: 256, value: filter, oninput: search }),
            mayWrite && h('button', { onclick: () => change(filter.trim()) }, 'Change a level'),
            loggers && h('span', { class: 'soft' }, loggers.total > shown.length && `${shown.length} of `, count(loggers.total, 'logger'))),
        errors.loggers && h('p', { id: 'logger-error', class: 'note no' }, errors.loggers.message),
        loggers && loggers.changes.length > 0 && table('level-changes', 'Running changes', ['Level', 'Ends'], mayWrite,
            loggers.changes.map(each => changeRow(each, mayWrite))),
        shown.length > 0 && table('loggers', 'Levels', ['Level', 'Source'], mayWrite,
            shown.map(each => levelsRow(each, mayWrite, Boolean(loggers?.changes.some(({ logger }) => logger === each.logger))))),
    ];
}

/** @param {Event} event */
function search({ target }) {
    filter = /** @type {HTMLInputElement} */ (target).value;
    showAgain();
}

/** @type {(id: string, caption: string, columns: string[], mayWrite: boolean, rows: Element[]) => Element} */
const table = (id, caption, columns, mayWrite, rows) =>
    h('table', { id, class: 'cards' },
        h('caption', {}, caption),
        h('thead', {}, h('tr', {}, ['Logger', ...columns, ...(mayWrite ? ['Action'] : [])].map(name => h('th', { scope: 'col' }, name)))),
        h('tbody', {}, rows));

/** @type {(change: Change, mayWrite: boolean) => Element} */
const changeRow = ({ logger, level, until: time }, mayWrite) =>
    h('tr', { 'data-logger': logger },
        h('th', { scope: 'row' }, logger, latest?.logger === logger && latest.until === time && latest.warning && h('small', {}, latest.warning)),
        h('td', {}, h('span', { class: 'word advice' }, level)),
        h('td', {}, h('time', { datetime: time, title: dateTime(time) }, until(time))),
        mayWrite && action('End', `End the change of ${logger}`, () => end(logger)));

/** @type {(levels: Levels, mayWrite: boolean, isChanged: boolean) => Element} */
const levelsRow = ({ logger, configured, effective }, mayWrite, isChanged) =>
    h('tr', { 'data-logger': logger },
        h('th', { scope: 'row' }, logger),
        h('td', {}, effective),
        h('td', { class: 'soft' }, isChanged ? 'changed' : configured ? 'its own' : 'inherited'),
        mayWrite && action('Change', `Change ${logger}`, () => change(logger)));

/** @type {(text: string, label: string, onclick: () => void) => Element} */
const action = (text, label, onclick) => h('td', {}, h('div', { class: 'actions' }, h('button', { 'aria-label': label, onclick }, text)));

/** @param {string} name */
function change(name) {
    const [logger, level, duration] = /** @type {HTMLInputElement[]} */ ([
        h('input', { id: 'logger-name', autocomplete: 'off', required: true, value: name }),
        h('select', { id: 'logger-level' }, LEVELS.map(each => h('option', { selected: each === 'debug' }, each))),
        h('input', { id: 'logger-duration', autocomplete: 'off', required: true, value: '15m' }),
    ]);
    const begin = async () => {
        latest = await send('POST', PATH, { logger: logger.value, level: level.value, duration: duration.value });
    };
    ask('Change a log level for a time?', 'Change level', begin, [
        h('p', {}, 'The level also applies to the loggers below that have none of their own. '
            + 'A verbose level can slow the node, fill its disk, and write private data to the log, so choose a narrow logger.'),
        h('label', { for: logger.id }, 'Logger, such as a package'),
        logger,
        h('label', { for: level.id }, 'Level'),
        level,
        h('label', { for: duration.id }, 'Duration, such as 90s, 15m or 2h'),
        duration,
    ]);
}

/** @param {string} logger */
function end(logger) {
    ask(`End the change of ${logger}?`, 'End change', () => send('DELETE', `${PATH}?logger=${encodeURIComponent(logger)}`), [
        h('p', {}, 'The logger returns to its earlier level.'),
    ]);
}
