// The one place that decides what the page may show. Each document belongs to one process and one sign-in, and is forgotten with them. It is
// read again when it is due, and counts as old if the new answer is late. Views say which documents they want, and keep none themselves.

import { get } from './api.js';

/**
 * A document that the page wants. A bare path stands for one with the defaults.
 *
 * @typedef {object} Request
 * @property {string} path
 * @property {number} [seconds] how long an answer is current; 3 by default
 * @property {string} [version] says what the document depends on. A change makes it due at once
 * @property {string} [subject] what the document is about; its path by default. The answer about another subject is never shown
 * @property {boolean} [isManual] it is read again only if the operator asks, however old it is
 * @property {boolean} [isUnseen] the view does not show it, so its age does not matter
 * @property {(path: string) => Promise<unknown>} [read] replaces the request for JSON
 * @typedef {Record<string, Request | string>} Wanted
 */

/**
 * @typedef {object} Entry
 * @property {Request} request
 * @property {any} [value]
 * @property {Error & { status?: number }} [error]
 * @property {number} [readAt] when the request for this value or error was sent
 * @property {number} dueAt
 * @property {boolean} [isPending]
 * @property {boolean} [isOutdated] something has changed since the last request was sent
 */

const DEFAULT_SECONDS = 3;

/** A failure is not kept for longer, whatever the document. */
const RETRY_SECONDS = 30;

/** How late an answer may be. It is longer than the page waits for the status, so a node that hangs has "No answer". */
const GRACE_MILLIS = 5000;

/** @type {Map<string, Entry>} */
const entries = new Map();

/** @type {(wanted: Wanted) => [string, Request][]} */
const requestsOf = wanted => Object.entries(wanted).map(([name, each]) => [name, typeof each === 'string' ? { path: each } : each]);

/** @type {(name: string, request: Request) => Entry | undefined} */
function entryOf(name, { subject, path }) {
    const entry = entries.get(name);
    return entry && (entry.request.subject ?? entry.request.path) === (subject ?? path) ? entry : undefined;
}

/**
 * Adds the answers to some requests to a state: each value under its name, and each failure in its errors. Sets oldSince to the time of the
 * oldest answer that is not current.
 *
 * @type {(state: Record<string, any>, wanted: Wanted) => void}
 */
export function addTo(state, wanted) {
    for (const [name, request] of requestsOf(wanted)) {
        const { value, error, readAt, dueAt = Infinity } = entryOf(name, request) ?? {};
        state[name] = value;
        state.errors[name] = error;
        state.readAt[name] = readAt;
        if (value !== undefined && !request.isUnseen && Date.now() > dueAt + GRACE_MILLIS) {
            state.oldSince = Math.min(state.oldSince ?? Infinity, readAt ?? Infinity);
            state.old.push(name);
        }
    }
}

/**
 * Reads the documents that are missing or due.
 *
 * @type {(wanted: Wanted, answered: (name: string) => void) => void}
 */
export function readDue(wanted, answered) {
    for (const [name, request] of requestsOf(wanted)) {
        const entry = entryOf(name, request) ?? { request, dueAt: 0, isOutdated: true };
        const { path, version = request.version } = entry.request;
        if (path !== request.path || version !== (request.version ?? version)) {
            outdate(entry);
        }
        entry.request = { ...request, version: request.version ?? version };
        entries.set(name, entry);
        const isDue = Date.now() >= entry.dueAt || Date.now() < (entry.readAt ?? 0); // The clock may have been set back.
        if (!entry.isPending && (entry.isOutdated || (isDue && !request.isManual))) {
            read(entry).then(() => entries.get(name) === entry && answered(name));
        }
    }
}

/**
 * An answer goes to the entry that has asked. If that is forgotten meanwhile, nobody sees the answer.
 *
 * @param {Entry} entry
 */
async function read(entry) {
    const { path, seconds = DEFAULT_SECONDS, read: reader = get } = entry.request;
    const readAt = Date.now();
    Object.assign(entry, { isPending: true, isOutdated: false });
    const [answer] = await Promise.allSettled([reader(path)]);
    const [value, error] = answer.status === 'fulfilled' ? [answer.value, undefined] : [undefined, answer.reason];
    const lifetime = error ? Math.min(seconds, error.status === 0 ? DEFAULT_SECONDS : RETRY_SECONDS) : seconds;
    Object.assign(entry, { value, error, readAt, isPending: false, dueAt: Date.now() + lifetime * 1000 });
}

/** @param {Entry} entry */
function outdate(entry) {
    entry.isOutdated = true;
    entry.dueAt = Math.min(entry.dueAt, Date.now());
}

/**
 * Makes documents due at once.
 *
 * @type {(isChosen: (name: string, request: Request) => boolean) => void}
 */
export function makeDue(isChosen) {
    entries.forEach((entry, name) => isChosen(name, entry.request) && outdate(entry));
}

/**
 * Forgets all other documents, and the answers to them that are on their way.
 *
 * @param {string[]} names
 */
export function keepOnly(names) {
    [...entries.keys()].filter(name => !names.includes(name)).forEach(name => entries.delete(name));
}
