// The threads of the process, deadlocks first, and a recording of what it does.

import { readAgain, request, showAgain } from './api.js';
import { h } from './dom.js';
import { count, dateTime } from './text.js';

export const title = 'Threads';

const ROUTES = ['GET admin/threads', 'POST admin/jfr'];
const SECONDS = 10;

/** What the page says about the recording. */
const recording = { runs: false, note: 'Saves a flight recording that you can open in JDK Mission Control.' };

/** Reading all stacks stops the process for a moment, so it is done only when somebody asks. */
const DUMP = { path: 'admin/threads', seconds: 30, isManual: true };

export const isHere = ({ status, routes }) => Boolean(status) && ROUTES.some(route => routes.includes(route));

export const documents = ({ routes }) => (routes.includes(ROUTES[0]) ? { threads: DUMP } : {});

export function render({ threads, routes, status, errors, readAt }) {
    return [
        routes.includes(ROUTES[1]) && status?.may_write && h('p', { class: 'bar' },
            h('button', { disabled: recording.runs, onclick: record }, `Record ${SECONDS} s`),
            h('span', { id: 'recording', class: 'soft', role: 'status' }, recording.note)),
        (threads || errors.threads) && h('p', { id: 'dump', class: 'bar' },
            h('button', { onclick: readAgain }, 'Refresh'),
            errors.threads ? h('span', { class: 'no' }, errors.threads.message) : threads.deadlocked.length
                ? h('span', { class: 'word bad' }, `${count(threads.deadlocked.length, 'thread')} in a deadlock`)
                : `${count(threads.threads.length, 'thread')}, no deadlock`,
            threads && h('span', { class: 'soft' }, `as of ${dateTime(readAt.threads)}`)),
        threads && h('ul', { id: 'threads' }, threads.threads.map(thread)),
    ];
}

const thread = ({ id, name, state, deadlocked, lock, stack }) =>
    h('li', { 'data-thread': id }, h('details', { id: `thread-${id}`, open: deadlocked },
        h('summary', {}, name, ' ', h('span', { class: deadlocked ? 'word bad' : 'soft' }, deadlocked ? 'deadlocked' : state.replace('_', ' '))),
        lock && h('p', {}, `waits for ${lock}`),
        h('pre', { tabindex: '0' }, stack.join('\n') || 'no stack')));

function tell(runs, note) {
    Object.assign(recording, { runs, note });
    showAgain();
}

async function record() {
    tell(true, `Recording for ${SECONDS} s…`);
    try {
        const response = await request('admin/jfr', {
            method: 'POST',
            headers: { 'Content-Type': 'application/json', Accept: '*/*' },
            body: JSON.stringify({ seconds: SECONDS }),
        });
        if (!response.ok) {
            throw new Error((await response.json()).error);
        }
        const url = URL.createObjectURL(await response.blob());
        h('a', { href: url, download: 'recording.jfr' }).click();
        URL.revokeObjectURL(url);
        tell(false, 'Saved as recording.jfr');
    } catch (error) {
        tell(false, `Nothing was recorded. ${error.message}`);
    }
}
