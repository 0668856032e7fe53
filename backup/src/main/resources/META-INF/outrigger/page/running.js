// The jobs that run now, with their progress. They come first in the overview and in the view of the backups.

import { ADMIN } from './api.js';
import { h } from './dom.js';
import { heading, progress } from './job.js';
import { count } from './text.js';

/** @typedef {import('./catalog.js').State} State */
/** @typedef {import('./job.js').Job} Job */

/** More would push the problems from the first screen of a phone. */
const SHOWN = 2;

/** Those that are folded away. */
const MAX_FOLDED = 20;

/**
 * The node answers from its memory, and asks no location. The list has all roles, because a member may do nothing but a part of another
 * member's backup. It has the largest limit, because a job is older than its parts and comes after them.
 */
export const documents = { running: `${ADMIN}jobs?state=running&limit=1000` };

/**
 * Returns the running jobs, the oldest first, so that a new one does not move the others. A job stands for its parts. A timer runs
 * only to start another job.
 *
 * @type {(state: State) => Job[]}
 */
function jobs({ running }) {
    const all = running?.jobs ?? [];
    const ids = new Set(all.map(job => job.id));
    return all.filter(job => job.type !== 'schedule' && !ids.has(job.parent_id ?? '')).reverse();
}

/** A short job can begin and end between two looks at the running ones. */
export const newest = { newestJob: { path: `${ADMIN}jobs?limit=1`, isUnseen: true } };

/**
 * Returns a text that changes when a job begins or ends; undefined while that is not known.
 *
 * @type {(state: State) => string | undefined}
 */
export const activity = state =>
    state.running && state.newestJob && [...jobs(state), ...state.newestJob.jobs].map(job => `${job.id} ${job.state}`).join();

/** @type {(state: State) => Element | false} */
export function runningJobs(state) {
    if (state.errors.running) {
        return h('p', { id: 'running-unknown', class: 'note word bad' }, `The running jobs are unknown. ${state.errors.running.message}`);
    }
    const all = jobs(state);
    const folded = all.slice(SHOWN);
    return all.length > 0 && h('section', { id: 'running', 'aria-labelledby': 'running-title' },
        h('h2', { id: 'running-title' }, 'Running now'),
        h('ul', {}, all.slice(0, SHOWN).map(job => item(job, state))),
        folded.length > 0 && h('details', { id: 'more-running' },
            h('summary', {}, count(folded.length, 'more job')),
            h('ul', {},
                folded.slice(0, MAX_FOLDED).map(job => item(job, state)),
                folded.length > MAX_FOLDED && h('li', { class: 'soft' }, `and ${count(folded.length - MAX_FOLDED, 'more job')}`))));
}

/** @type {(job: Job, state: State) => Element} */
const item = (job, state) => h('li', { 'data-job': job.id }, heading(job, state), progress(job.progress));
