// The jobs as lists, and one job: how far it is, how long it still takes, and how it ended. Its id is in the address of the view.

import { ADMIN, get, readAgain, send } from './api.js';
import { link, list, needsBackup, properties, sizes } from './catalog.js';
import { confirm } from './confirm.js';
import { h } from './dom.js';
import { NOT_DECRYPTED } from './keys.js';
import { ago, bytes, count, dateTime, duration, sentence } from './text.js';

/** @typedef {import('./catalog.js').State} State */
/** @typedef {{ id: string, state: string, table?: string | null, last_error: string | null }} Part */

/**
 * @typedef {object} Progress
 * @property {string | null} phase
 * @property {number} done_bytes
 * @property {number | null} total_bytes
 * @property {number} done_shards
 * @property {number | null} total_shards
 * @property {number | null} remaining_seconds
 */

/**
 * @typedef {object} Properties
 * @property {string} type
 * @property {string} created_at
 * @property {string | null} finished_at
 * @property {Progress} progress
 * @property {{ backup_id?: string, location?: string, status?: string, proven_by?: string, depth?: string, series?: string,
 *     tables?: any[], warnings?: string[] } | null} result
 * @property {string} [backup_id]
 * @property {string} [location]
 * @property {boolean} [dry_run]
 * @property {boolean} [waits_for_store]
 * @property {string} [parent_id]
 * @property {number} [part_count]
 * @property {Part[]} [parts]
 * @typedef {Part & Properties} Job
 */

/** @type {Record<string, string>} */
const TONES = { completed: 'good', failed: 'bad', canceled: 'warn' };

/** @type {Record<string, string>} */
const NAMES = {
    backup: 'Back up',
    restore: 'Restore',
    verify: 'Verify',
    prove: 'Test restore',
    scrub: 'Verify all backups',
    gc: 'Cleanup',
    schedule: 'Timer for a scheduled job',
    'dropped-table': 'Record a dropped table',
    'backup-shards': 'Back up shards',
    'prove-shards': 'Test restore of shards',
};

const FIRST_PAUSE_MILLIS = 100;
const LAST_PAUSE_MILLIS = 3200;

export const lists = { jobs: `${ADMIN}jobs?role=main&limit=10`, background: `${ADMIN}jobs?role=background&limit=10` };

/** @type {(state: State) => boolean} */
export const isHere = state => Boolean(state.status);

/** @type {(state: State, id: string) => { job: string }} */
export const documents = (state, id) => ({ job: `${ADMIN}jobs/${encodeURIComponent(id)}` });

/** @type {(state: State) => import('./documents.js').Wanted} */
export const followUps = ({ job }) => (job?.type === 'restore' ? list({ version: job.state }) : {});

/**
 * Shows the job that an answer names. Its address survives a reload.
 *
 * @param {{ job_id: string }} answer
 */
export function follow(answer) {
    location.hash = `#/job/${answer.job_id}`;
}

/**
 * Returns the result of the job that an answer names; null if the job fails, or does not end soon.
 *
 * @type {(answer: { job_id: string }) => Promise<any>}
 */
export async function resultOf({ job_id: id }) {
    for (let pause = FIRST_PAUSE_MILLIS; pause <= LAST_PAUSE_MILLIS; pause *= 2) {
        await new Promise(resolve => setTimeout(resolve, pause));
        /** @type {Job} */
        const job = await get(`${ADMIN}jobs/${id}`);
        if (job.finished_at != null) {
            return job.result;
        }
    }
    return null;
}

/** @type {(job: Job) => number} */
const seconds = job => (Date.parse(job.finished_at ?? '') - Date.parse(job.created_at)) / 1000;

/**
 * Adds how long the last job of a type took, which is all that the node knows about the next one.
 *
 * @type {(effects: string, type: string) => Promise<string>}
 */
export async function withDuration(effects, type) {
    /** @type {{ jobs: Job[] }} */
    const done = await get(`${ADMIN}jobs?role=main&state=completed&limit=100`).catch(() => ({ jobs: [] }));
    const last = done.jobs.find(job => job.type === type && !job.dry_run);
    return `${effects} ${last ? `Last time, this took ${duration(Math.max(1, seconds(last)))}.` : 'How long this takes is not known yet.'}`;
}

/** @type {(job: Job) => string} */
const name = job => (job.type === 'gc' && job.backup_id ? 'Delete' : NAMES[job.type] ?? job.type) + (job.dry_run ? ' (dry run)' : '');

/**
 * Returns the backup of a job, as far as it is known. The list of backups knows that of a restore that runs.
 *
 * @type {(job: Job, state: State) => { backup_id?: string, location?: string }}
 */
const subject = (job, { backups }) =>
    backups?.backups.find(backup => job.type === 'restore' && backup.restores?.some(restore => restore.job_id === job.id))
    ?? { backup_id: job.backup_id ?? job.result?.backup_id, location: job.location ?? job.result?.location };

/**
 * Returns a link to a job, and what it works on.
 *
 * @type {(job: Job, state: State) => Element}
 */
export const heading = (job, state) =>
    h('p', {}, h('a', { href: `#/job/${job.id}` }, name(job)), ` ${[subject(job, state).backup_id, job.table].filter(Boolean).join(', ')}`);

/**
 * Returns the state of a job, or what it has found if "completed" would say too much.
 *
 * @type {(job: Part & Partial<Job>) => Element}
 */
function outcome({ state, result, waits_for_store: waitsForStore }) {
    const { status, proven_by: proof, damaged, depth } = /** @type {Record<string, any>} */ (result ?? {});
    const [tone, text] = (status === 'partial' && ['warn', 'partial'])
        || ((status === 'damaged' || damaged?.length > 0) && ['bad', 'found damage'])
        || (depth === 'stored' && ['warn', 'not decrypted'])
        || (proof === 'reading' && ['warn', 'only verified'])
        || (waitsForStore && ['warn', 'waits for the store'])
        || [TONES[state] ?? 'unknown', state];
    return h('span', { class: `word ${tone}` }, text);
}

/**
 * Returns the jobs that an operator would look for, and the others folded away.
 *
 * @type {(state: State) => unknown[]}
 */
export const tables = state => [
    Boolean(state.jobs?.jobs.length) && table('jobs', 'Jobs', state.jobs?.jobs ?? [], state),
    Boolean(state.background?.jobs.length) && h('details', { id: 'background' },
        h('summary', {}, (state.status?.cluster?.members ?? 1) > 1 ? 'Cleanups, timers and jobs for other members' : 'Cleanups and timers'),
        table('background-jobs', '', state.background?.jobs ?? [], state)),
];

/** @type {(id: string, caption: string, jobs: Job[], state: State) => Element} */
const table = (id, caption, jobs, state) =>
    h('table', { id, class: 'jobs cards' },
        caption && h('caption', {}, caption),
        h('tbody', {}, jobs.map(job =>
            h('tr', { 'data-job': job.id },
                h('th', { scope: 'row' },
                    heading(job, state),
                    job.last_error && h('small', {}, job.last_error),
                    job.parts && h('details', { id: `parts-${job.id}` }, h('summary', {}, count(job.part_count, 'part')), parts(job))),
                h('td', { class: 'fit' }, outcome(job)),
                h('td', { class: 'fit' }, h('time', { datetime: job.created_at, title: dateTime(job.created_at) }, ago(job.created_at)))))));

/**
 * Returns what this member has done for a job. The node lists first those parts that have not completed.
 *
 * @type {(job: Job) => Element}
 */
const parts = ({ parts = [], part_count: all = 0 }) =>
    h('ul', { class: 'parts' },
        parts.map(part => h('li', { 'data-part': part.id },
            h('a', { href: `#/job/${part.id}` }, `Shards of ${part.table}`), ' ', outcome(part), part.last_error && h('small', {}, part.last_error))),
        all > parts.length && h('li', { class: 'soft' }, `and ${count(all - parts.length, 'more part')}`));

/** @type {(state: State) => Element} */
export function render(state) {
    const { job, errors, status } = state;
    if (!job) {
        return h('p', { class: 'note' }, errors.job?.message ?? 'Loading the job…');
    }
    const ended = job.finished_at != null;
    const { backup_id, location } = subject(job, state);
    return h('section', { id: 'job' },
        h('h2', {}, name(job)),
        properties({
            State: outcome(job),
            Backup: backup_id && location && job.type !== 'gc' ? link({ backup_id, location }) : backup_id,
            Table: job.table,
            Location: location,
            'Part of': job.parent_id && h('a', { href: `#/job/${job.parent_id}` }, 'the main job'),
            Started: `${dateTime(job.created_at)} (${ago(job.created_at)})`,
            Took: ended && duration(seconds(job)),
            Size: job.result?.series && sizes(/** @type {import('./catalog.js').Backup} */ (job.result)),
            Error: job.last_error,
            Tables: results(job),
            Warnings: job.result?.warnings?.map(sentence).join(' '),
            Parts: job.parts && parts(job),
        }),
        !ended && progress(job.progress),
        job.result?.depth === 'stored' && h('p', { class: 'next' }, NOT_DECRYPTED),
        job.type === 'restore' && job.state === 'completed' && afterRestore(job, state),
        h('p', { class: 'bar' },
            !ended && status?.may_write && h('button', { onclick: () => cancel(job) }, 'Cancel the job…'),
            job.state === 'failed' && status?.may_write && h('button', { onclick: () => retry(job) }, 'Try again…'),
            h('a', { href: '#/backups' }, 'All backups')));
}

/**
 * Returns the next step after a restore. It follows from the state of the node, since the job may be old.
 *
 * @type {(job: Job, state: State) => Element | false | undefined}
 */
function afterRestore(job, { backups: catalog }) {
    const advice = catalog?.partial_restore?.message ?? (catalog && job.result?.status === 'completed' && needsBackup(catalog)
        && 'Make a new backup now. The last backup of this node may not contain the restored data.');
    return Boolean(advice) && h('p', { class: 'next' }, advice);
}

/** @type {(job: Job, action: string, effects: string) => () => Promise<import('./confirm.js').Plan>} */
const planOf = (job, action, effects) => async () => ({
    effects,
    act: async () => {
        await send('POST', `${ADMIN}jobs/${job.id}/${action}`);
        readAgain();
    },
});

/** @param {Job} job */
const cancel = job => confirm({
    title: `Cancel the job “${name(job)}”?`,
    plan: planOf(job, 'cancel', 'The job stops as soon as it safely can. What it has finished is not undone.'),
    verb: 'Cancel the job',
    exit: 'Keep it running',
});

/** @param {Job} job */
const retry = job => confirm({
    title: `Try the job “${name(job)}” again?`,
    plan: planOf(job, 'retry', 'The job runs again with the same request.'),
    verb: 'Try again',
});

/** @type {(progress: Progress) => Element[]} */
export function progress({ phase, done_bytes, total_bytes, done_shards, total_shards, remaining_seconds }) {
    const [done, total] = total_bytes ? [done_bytes, total_bytes] : [done_shards, total_shards];
    const texts = [
        phase,
        // A backup knows its size only when it has a snapshot of each table.
        total_bytes ? `${bytes(done_bytes)} of ${bytes(total_bytes)}` : done_bytes > 0 && `${bytes(done_bytes)} so far`,
        // Beside the bytes, "0 of 1 shard" would say nothing.
        total_shards && (total_shards > 1 || !total_bytes) && `${done_shards.toLocaleString('en')} of ${count(total_shards, 'shard')}`,
        remaining_seconds != null && `about ${duration(remaining_seconds)} left`,
    ];
    return [
        h('progress', { 'aria-label': 'Progress', max: total || null, value: total ? done : null }),
        h('p', { class: 'soft' }, texts.filter(Boolean).join(', ')),
    ];
}

/**
 * Shows the tables of a backup or a restore, those with an error first.
 *
 * @type {(job: Job) => Element | false}
 */
function results({ result }) {
    const all = Array.isArray(result?.tables) ? result.tables : [];
    const failed = all.filter(table => table.error);
    const shown = [...failed, ...all.filter(table => !table.error).slice(0, 20)];
    return all.length > 0 && h('ul', {},
        shown.map(table => h('li', {}, table.name ?? table, table.status && `: ${table.status}`, table.error && h('p', { class: 'next' }, table.error))),
        shown.length < all.length && h('li', { class: 'soft' }, `and ${count(all.length - shown.length, 'more table')} without an error`));
}
