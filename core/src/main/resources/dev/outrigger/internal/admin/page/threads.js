// The threads of the process, deadlocks first, and a recording of what it does. Also the threads that were stored at a failure, at #/threads/TIME.

import { readAgain, request, showAgain } from './api.js';
import { h } from './dom.js';
import { ago, bytes, count, dateTime } from './text.js';

export const title = 'Threads';

const ROUTES = ['GET admin/threads', 'POST admin/jfr'];
const SECONDS = 10;

/** What the page says about the recording. */
const recording = { runs: false, note: 'Saves a flight recording that you can open in JDK Mission Control.' };

/** Reading all stacks stops the process for a moment, so it is done only when somebody asks. */
const DUMP = { path: 'admin/threads', seconds: 30, isManual: true };

const EVIDENCE = { ...DUMP, path: 'admin/evidence' };
const CAUSES = { liveness: 'failed liveness', deadlock: 'found a deadlock' };

export const isHere = ({ status, routes }) => Boolean(status) && ROUTES.some(route => routes.includes(route));

export const documents = ({ routes }, at) => ({
    ...(routes.includes(ROUTES[0]) && !at && { threads: DUMP }),
    ...(routes.includes('GET admin/evidence') && { stored: EVIDENCE }),
});

export const render = (state, at) => (at ? storedThreads(state, at) : currentThreads(state));

function currentThreads({ threads, stored, routes, status, errors, readAt }) {
    return [
        failures(stored?.evidence ?? [], errors.stored ? [errors.stored.message] : stored?.warnings ?? []),
        routes.includes(ROUTES[1]) && status?.may_write && h('p', { class: 'bar' },
            h('button', { disabled: recording.runs, onclick: record }, `Record ${SECONDS} s`),
            h('span', { id: 'recording', class: 'soft', role: 'status' }, recording.note)),
        (threads || errors.threads) && h('p', { id: 'dump', class: 'bar' },
            h('button', { onclick: readAgain }, 'Refresh'),
            errors.threads ? h('span', { class: 'no' }, errors.threads.message) : threads.deadlocked.length
                ? h('span', { class: 'word bad' }, `${count(threads.deadlocked.length, 'thread')} in a deadlock`)
                : `${count(threads.threads.length, 'thread')}, no deadlock`,
            threads && h('span', { class: 'soft' }, `as of ${dateTime(readAt.threads)}`)),
        threads && list(threads.threads, 'thread'),
    ];
}

const headline = ({ at, causes }) => `The node ${causes.map(cause => CAUSES[cause] ?? cause).join(' and ')} at ${dateTime(at)}`;

const failures = (evidence, warnings) =>
    evidence.length + warnings.length > 0 && h('section', { id: 'failures', class: 'callout advice' },
        h('h2', {}, 'Threads that were stored at a failure'),
        evidence.map(each => h('p', {},
            h('a', { href: `#/threads/${encodeURIComponent(each.at)}` }, headline(each)), ' ', h('span', { class: 'soft' }, ago(each.at)))),
        warnings.map(warning => h('p', {}, warning)));

function storedThreads({ stored, errors }, at) {
    const back = h('a', { href: '#/threads' }, 'Show the current threads');
    const evidence = stored?.evidence.find(each => each.at === at);
    if (!evidence) {
        return h('p', { id: 'evidence', class: 'bar' }, errors.stored?.message ?? (stored && 'This evidence is no longer stored.'), back);
    }
    const { heap, checks, transitions, threads, omitted_threads: omitted } = evidence;
    return [
        h('section', { id: 'evidence', class: 'callout advice' },
            h('h2', {}, headline(evidence)),
            h('p', {}, `That process had started at ${dateTime(evidence.started_at)}, and used ${bytes(heap.used_bytes)} of ${bytes(heap.max_bytes)} of heap.`,
                omitted > 0 && ` There was no room for ${count(omitted, 'more thread')}.`),
            h('p', {}, back)),
        table('stored-checks', 'Checks with a problem at that time', checks.map(({ name, status, message, stack }) => [
            h('th', { scope: 'row', class: 'fit' }, name),
            h('td', { class: 'fit' }, status),
            h('td', { class: 'wide' }, message, stack.length > 0 && h('details', { id: `stored-stack-${name}` },
                h('summary', {}, 'Stack'), stack.map(call => h('div', {}, h('code', {}, call)))))])),
        transitions.length > 0 && h('details', { id: 'stored-changes' },
            h('summary', {}, `${count(transitions.length, 'change')} of health until then`),
            table('stored-transitions', null, [...transitions].reverse().map(({ time, subject, from, to, reason }) => [
                h('td', { class: 'soft fit' }, dateTime(time)),
                h('th', { scope: 'row', class: 'fit' }, subject.replace('check:', '')),
                h('td', { class: 'wide' }, `${from} → ${to}`.replaceAll('_', ' '), reason && h('p', { class: 'soft' }, reason))]))),
        list(threads, 'stored-thread'),
    ];
}

const table = (id, caption, rows) =>
    rows.length > 0 && h('table', { id, class: 'cards' }, caption && h('caption', {}, caption), h('tbody', {}, rows.map(cells => h('tr', {}, cells))));

function list(threads, prefix) {
    const names = new Map(threads.map(({ id, name }) => [id, name]));
    return h('ul', { id: 'threads' }, threads.map(({ id, name, state, deadlocked, lock, lock_owner: owner, stack }) =>
        h('li', { 'data-thread': id }, h('details', { id: `${prefix}-${id}`, open: deadlocked },
            h('summary', {}, name, ' ', h('span', { class: 'soft' }, `#${id}`), ' ',
                h('span', { class: deadlocked ? 'word bad' : 'soft' }, deadlocked ? 'deadlocked' : state.replace('_', ' '))),
            lock && h('p', {}, `waits for ${lock}`, owner !== null && `, owned by ${names.get(owner) ?? 'thread'} #${owner}`),
            h('pre', { tabindex: '0' }, stack.join('\n') || 'no stack')))));
}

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
