// The dialog of a restore: which backup, which of its tables, and what that does to this node.

import { ADMIN, get, send } from './api.js';
import { identity, isAfterLoss, isSuggested, isOwn, path, properties, size, theTables } from './catalog.js';
import { confirm } from './confirm.js';
import { h } from './dom.js';
import { follow, withDuration } from './job.js';
import { bytes, count, dateTime, duration } from './text.js';

/** @typedef {import('./catalog.js').Backup} Backup */
/** @typedef {import('./catalog.js').State} State */

/**
 * @typedef {object} DryRun
 * @property {{ name: string, status: string, error: string | null, replaces?: boolean, set_aside?: string }[]} tables may lack some, if there are thousands
 * @property {number} [download_bytes]
 * @property {number | null} [usable_bytes]
 * @property {number | null} [estimated_seconds]
 * @property {string[]} [warnings]
 */

/** With more tables, there is a field to search them. */
const FEW = 8;

/** @type {(backup: Backup, state: State) => void} */
export function restore(backup, state) {
    const chosen = new Set(backup.tables);
    confirm({
        title: `Restore ${backup.backup_id}?`,
        about: [caution(backup, state), properties(identity(backup, state))],
        choice: changed => tableChoice(backup.tables, chosen, changed),
        plan: () => plan(backup, backup.tables.filter(table => chosen.has(table))),
        word: 'restore',
        verb: 'Restore',
    });
}

/** @type {(backup: Backup, state: State) => Element | false} */
function caution(backup, { backups: catalog }) {
    const named = catalog?.replacement?.backups[0];
    const texts = [
        isAfterLoss(backup, catalog) && 'This backup was made after this node started with a new disk or an empty directory. It does not bring back data that was lost before then.',
        named && !isSuggested(backup, catalog) && `You probably want ${named.backup_id} instead.`,
        catalog && !named && backup.writer != null && !isOwn(backup, catalog) && 'This backup was made by another node or cluster.',
        backup.status === 'partial' && 'Some tables are missing from this backup.',
        backup.status === 'damaged' && 'This backup is damaged.',
    ].filter(Boolean);
    return texts.length > 0 && h('p', { id: 'caution', class: 'callout warn' }, texts.join(' '));
}

/** @type {(tables: string[], chosen: Set<string>, changed: () => void) => Element} */
function tableChoice(tables, chosen, changed) {
    const rows = tables.map(table => {
        const box = /** @type {HTMLInputElement} */ (h('input', { type: 'checkbox', value: table, checked: true, onchange: update }));
        return { table, box, label: /** @type {HTMLElement} */ (h('label', {}, box, table)) };
    });
    const legend = h('legend');
    const search = /** @type {HTMLInputElement} */ (h('input', {
        id: 'table-search',
        type: 'search',
        placeholder: 'Search',
        'aria-label': 'Search tables',
        oninput: () => rows.forEach(({ table, label }) => {
            label.hidden = !table.toLowerCase().includes(search.value.toLowerCase());
        }),
        onkeydown: (/** @type {KeyboardEvent} */ event) => {
            if (event.key === 'Enter') {
                event.preventDefault(); // It would start the restore.
            }
        },
    }));

    function tell() {
        legend.textContent = `Tables: ${chosen.size.toLocaleString('en')} of ${tables.length.toLocaleString('en')} chosen`;
    }

    function update() {
        rows.forEach(({ table, box }) => (box.checked ? chosen.add(table) : chosen.delete(table)));
        tell();
        changed();
    }

    /** @param {boolean} all true ticks those that the search shows, and false leaves no tick, also on those that it hides */
    function tick(all) {
        rows.forEach(({ box, label }) => {
            box.checked = all && (box.checked || !label.hidden);
        });
        update();
    }

    tell();
    return h('fieldset', { id: 'table-choice' },
        legend,
        tables.length > 1 && h('p', { class: 'bar' },
            tables.length > FEW && search,
            h('button', { type: 'button', class: 'link', onclick: () => tick(true) }, tables.length > FEW ? 'All shown' : 'All'),
            h('button', { type: 'button', class: 'link', onclick: () => tick(false) }, 'None')),
        h('div', { class: 'ticks' }, rows.map(row => row.label)));
}

/** @type {(backup: Backup, tables: string[]) => Promise<import('./confirm.js').Plan>} */
async function plan(backup, tables) {
    if (tables.length === 0) {
        return { effects: 'Choose at least one table.' };
    }
    // The names of all tables may be too long for a request.
    const isAll = tables.length === backup.tables.length;
    const body = { backup_id: backup.backup_id, location: backup.location, restore_mode: 'overwrite', ...(!isAll && { table_names: tables }) };
    /** @type {() => Promise<DryRun>} */
    const dryRun = () => send('POST', `${ADMIN}restore?dry_run=metadata`, body).catch(error => {
        throw error.status === 413 ? new Error('The chosen tables are too many for one request. Choose all tables, or fewer.') : error;
    });
    const answer = await dryRun();
    return {
        effects: await effects(backup, tables, answer),
        act: async (name, changed) => {
            // The dialog may have been open for an hour.
            if (Date.parse((await get(path(backup))).manifest.timestamp) !== Date.parse(backup.timestamp ?? '')) {
                throw new Error(`${backup.backup_id} was deleted, and another backup has its name. Nothing was restored. Reload the page.`);
            }
            if (added(answer).length > 0 && String(added(await dryRun())) !== String(added(answer))) {
                changed();
                throw new Error('The tables of this node have changed. Nothing was restored. Read the updated text above, and confirm again.');
            }
            follow(await send('POST', `${ADMIN}restore`, body));
        },
    };
}

/** @type {(answer: DryRun) => string[]} */
const added = ({ tables }) => tables.filter(table => table.status === 'triggered' && table.replaces === false).map(table => table.name);

/** @type {(warning: string) => string} */
const sentence = warning => warning.charAt(0).toUpperCase() + warning.slice(1) + (warning.endsWith('.') ? '' : '.');

/** @type {(backup: Backup, tables: string[], answer: DryRun) => Promise<string>} */
async function effects(backup, tables, answer) {
    const { download_bytes: download, usable_bytes: usable, estimated_seconds: seconds, warnings } = answer;
    const left = answer.tables.filter(table => table.status !== 'triggered');
    const harmless = new Set([...added(answer), ...left.map(table => table.name)]);
    const replaced = tables.filter(table => !harmless.has(table));
    const aside = answer.tables.find(table => table.set_aside)?.set_aside?.replace(/\/[^/]*$/, '');
    const time = dateTime(backup.timestamp);
    const others = backup.tables.length - tables.length;
    const text = [
        warnings?.map(sentence).join(' '),
        replaced.length && `This replaces ${theTables(replaced, 5)} with the backup from ${time}. Everything written to ${replaced.length === 1 ? 'this table' : 'these tables'} since then will be ${aside ? `only in the old files. The node keeps those for up to 7 days in ${aside}` : 'lost'}.`,
        added(answer).length && `This brings back ${theTables(added(answer), 5)} as of ${time}.`,
        left.length && `It leaves out ${theTables(left.map(table => table.name))}.${left[0].error ? ` ${sentence(left[0].error)}` : ''}`,
        others && `${count(others, 'table')} of the backup ${others === 1 ? 'is' : 'are'} not restored.`,
        `The node reads ${download == null ? size(backup) : bytes(download)}${seconds == null ? '.' : `, which takes about ${duration(seconds)}.`}`,
        usable != null && `The disk has ${bytes(usable)} free.`,
    ].filter(Boolean).join(' ');
    return seconds == null && !warnings ? withDuration(text, 'restore') : text;
}
