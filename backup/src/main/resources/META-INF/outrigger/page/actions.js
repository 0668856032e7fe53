// What can be done with backups. Each action asks first, and then shows its job.

import { ADMIN, send } from './api.js';
import { identity, isSuggested, isOwn, may, path, properties, size, theTables } from './catalog.js';
import { confirm } from './confirm.js';
import { h } from './dom.js';
import { follow, resultOf, withDuration } from './job.js';
import { isLocked, lock } from './keys.js';
import { restore } from './restore.js';
import { bytes } from './text.js';

/** @typedef {import('./catalog.js').Backup} Backup */
/** @typedef {import('./catalog.js').State} State */
/** @typedef {(backup: Backup, state: State) => void} Action */

/**
 * Returns the buttons of a backup; none if the caller may only read, and none that needs a key which this node lacks.
 *
 * @type {(backup: Backup, state: State) => Element[]}
 */
export function actions(backup, state) {
    const isReadable = backup.status !== 'corrupt' && backup.status !== 'unread' && !backup.key_missing;
    /** @type {(verb: string, act: Action, isPrimary?: boolean) => Element} */
    const button = (verb, act, isPrimary) =>
        h('button', { class: isPrimary && 'primary', 'aria-label': `${verb} ${backup.backup_id}`, onclick: () => act(backup, state) }, `${verb}…`);
    return [
        isReadable && may(state, 'POST', 'restore') && button('Restore', restore, isSuggested(backup, state.backups)),
        isReadable && may(state, 'POST', 'backups/{id}/prove') && button('Test restore', prove),
        may(state, 'POST', 'backups/{id}/verify') && button('Verify', verify),
        may(state, 'DELETE', 'backups/{id}') && button('Delete', remove),
    ].filter(each => each !== false);
}

/** @type {(verb: string, backup: Backup, state: State, effects: Promise<string>, request: () => Promise<{ job_id: string }>, word?: string) => void} */
const ask = (verb, backup, state, effects, request, word) => confirm({
    title: `${verb} ${backup.backup_id}?`,
    about: properties(identity(backup, state)),
    plan: async () => ({ effects: await effects, act: async () => follow(await request()) }),
    word,
    verb,
});

/** @type {Action} */
const prove = (backup, state) => ask('Test restore', backup, state,
    withDuration(`This restores ${size(backup)} beside the live data, opens the copy, and removes the copy again. Nothing is overwritten. `
        + 'If the node does not support test restores, it only verifies the backup.', 'prove'),
    () => send('POST', path(backup, 'prove'), { location: backup.location }));

/** @type {Action} */
const verify = (backup, state) => ask('Verify', backup, state,
    withDuration(`This reads the backup (${size(backup)}) and compares its checksums. Nothing is overwritten.`
        + (backup.key_missing ? ' This node cannot decrypt it, so the result does not show that it can be restored.' : ''), 'verify'),
    () => send('POST', path(backup, 'verify'), { location: backup.location }));

/** @type {Action} */
function remove(backup, state) {
    const tables = backup.tables.length > 0 ? ` of ${theTables(backup.tables, 5)}` : '';
    const warning = isSuggested(backup, state.backups) ? ' This backup may contain data that this node has lost.' : '';
    const what = `the backup${tables}${backup.series ? '' : ` (${size(backup)})`}`;
    const effects = isLocked(backup)
        ? `This deletes ${what} for all nodes. The bucket keeps its files as older versions, ${lock(backup)}.`
        : `This permanently deletes ${what}.`;
    ask('Delete', backup, state, freed(backup).then(space => withDuration(effects + space + warning, 'gc')), () => send('DELETE', path(backup)), 'delete');
}

/**
 * Runs a dry run, which fails if the node would refuse the deletion. Says what the deletion of an incremental backup frees, which depends on
 * the other backups of its series.
 *
 * @type {(backup: Backup) => Promise<string>}
 */
async function freed(backup) {
    const job = await send('DELETE', `${path(backup)}&dry_run=true`);
    if (!backup.series) {
        return '';
    }
    const result = await resultOf(job);
    const amount = (!result && 'How much space this frees is not known.')
        || (result.noncurrent_bytes == null && `Its size is ${size(backup)}, and deleting it frees ${bytes(result.bytes)}.`)
        || `Its size is ${size(backup)}, and deleting it frees ${bytes(result.noncurrent_bytes)} when the bucket removes its older versions.`;
    return ` ${amount} Data that it shares with other backups is kept.`;
}

/** @param {import('./catalog.js').Catalog} catalog */
export function create(catalog) {
    const [{ location }] = catalog.locations;
    const there = catalog.backups.filter(backup => backup.location === location);
    const last = there.find(backup => backup.status === 'completed' && isOwn(backup, catalog));
    const effects = `This writes a new full backup to ${location}. Nothing is overwritten. `
        + 'If the host closes a table or its engine for a backup, those serve no requests meanwhile.'
        + (last ? ` The last backup was ${bytes(last.size_bytes)}.` : '');
    confirm({
        title: 'Back up all tables?',
        plan: async () => ({
            effects: await withDuration(effects, 'backup'),
            act: async name => follow(await send('POST', `${ADMIN}backup?wait=0`, { backup_id: name, location })),
        }),
        refusal: name => refusal(name, there),
        verb: 'Back up',
    });
}

/**
 * Returns why a backup cannot have a name. The node has the last word.
 *
 * @type {(name: string, backups: Backup[]) => string}
 */
function refusal(name, backups) {
    if (!/^[a-z0-9][a-z0-9._-]{0,95}$/i.test(name) || name.includes('..')) {
        return 'Use up to 96 letters, digits, hyphens, underscores and single dots, with a letter or a digit first';
    }
    if (/^(.*-)?cluster$/.test(name)) {
        return 'The name “cluster” and names that end with “-cluster” are reserved';
    }
    return backups.some(backup => backup.backup_id === name) ? `There is already a backup named ${name}` : '';
}
