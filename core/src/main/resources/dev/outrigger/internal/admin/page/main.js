// Starts the page: says which documents it wants, and shows the view that the address names. The banner and the view come from one state.

import { ADMIN, get, request } from './api.js';
import * as checks from './checks.js';
import { addTo, keepOnly, makeDue, readDue } from './documents.js';
import { h, printable, show } from './dom.js';
import * as loggers from './loggers.js';
import { forgetCurrentValues, forgetHistory, samples } from './metrics.js';
import * as overview from './overview.js';
import { onVerdictChange } from './poll.js';
import * as shards from './shards.js';
import { dateTime, duration } from './text.js';
import * as threads from './threads.js';
import { isRefused, signIn, signOut } from './token.js';
import { verdict } from './verdict.js';

/** The part of the page that is in the jar of backups, if the node has them. */
const extension = document.body.dataset.backups === 'true' ? await import('./backups.js') : undefined;

/**
 * The views by the first part of their address, such as #/backups; the other parts are their arguments. Each has a function render(state, ...arguments).
 * It may have a title for the navigation, a function isHere(state), and documents(state, ...arguments) that it shows. Its
 * followUps(state, ...arguments) are documents that depend on those.
 */
const VIEWS = { '': overview, checks, shards, threads, loggers, ...extension?.views };

/** The status is in the memory of the node. If it takes longer, the process hangs. */
const PATIENCE_SECONDS = 4;

const TICK_MILLIS = 250;

const main = document.getElementById('main');

/** The process from which the documents are. */
let runId;

/** What the banner said last. */
let news;

/** The documents that were old at the last rendering, and their age. */
let shownAge;

/** @type {(path: string) => Promise<any>} */
const getQuickly = path => get(path, PATIENCE_SECONDS);

/** @type {(path: string) => Promise<boolean | undefined>} */
async function passes(path) {
    const response = await request(path, {}, PATIENCE_SECONDS);
    return [200, 503].includes(response.status) ? response.ok : undefined;
}

/** Returns the routes that the node lists, such as "GET api/v1/jobs". */
async function readRoutes(path) {
    const { routes } = await getQuickly(path);
    const prefix = (routes[0]?.path ?? '/').length; // of the root itself, such as /ops/
    return routes.flatMap(route => route.methods.map(method => `${method} ${route.path.slice(prefix)}`));
}

const STATUS = { path: `${ADMIN}status`, seconds: 2, read: getQuickly };
const HEALTH = { path: 'health?shards=false', seconds: 30 };
const CONNECTIONS = { path: 'health/cluster', seconds: 30, isUnseen: true };

/** Callers without the right to read the status see what the probes tell everybody. */
const PROBES = { ready: { ...STATUS, path: 'ready' }, takesTraffic: { path: 'health/quick', seconds: 2, read: passes } };

/** The host may have moved the page, and serve something else at the root. */
const ROUTES = { path: location.origin + location.pathname, seconds: Infinity, read: readRoutes };

function currentView() {
    const [name, ...parts] = location.hash.replace(/^#\/?/, '').split('/');
    try {
        return { name: Object.hasOwn(VIEWS, name) ? name : '', parts: parts.map(decodeURIComponent) };
    } catch {
        return { name: '', parts: [] };
    }
}

const isHere = (view, state) => view.isHere?.(state) ?? true;

/**
 * Returns what is known about the node, and the documents that the page wants now. The state has no other documents. One is undefined until
 * it is read, and while its route fails, does not exist or refuses this caller.
 */
function currentState() {
    const state = { errors: {}, readAt: {}, old: [], routes: [], extension };
    const wanted = {};
    const want = (documents = {}) => {
        Object.assign(wanted, documents);
        addTo(state, documents);
    };
    want({ status: STATUS });
    if (isRefused(state)) {
        wanted.status = { ...STATUS, isManual: true };
    }
    if (state.status) {
        want({ listedRoutes: ROUTES, health: HEALTH, connections: CONNECTIONS });
        state.routes = state.listedRoutes ?? [];
        want(samples(state, { isUnseen: true }));
    } else if (state.errors.status) {
        want(PROBES);
        want(state.ready && { health: HEALTH });
        addTo(state, { connections: CONNECTIONS }); // The addresses of the other members help most while this one does not answer.
    }
    const { name, parts } = currentView();
    if ((state.status || state.ready) && isHere(VIEWS[name], state)) {
        want(VIEWS[name].documents?.(state, ...parts));
        want(VIEWS[name].followUps?.(state, ...parts));
    }
    return { state, wanted };
}

/** Forgets what another process has said, or what was read with another token. */
function forget(...kept) {
    keepOnly(kept);
    forgetCurrentValues();
    document.querySelectorAll('dialog').forEach(withdraw);
}

/** A dialog describes the effects on the process that was asked. */
function withdraw(dialog) {
    const close = h('button', { onclick: () => dialog.close() }, 'Close');
    dialog.replaceChildren(h('fieldset', {},
        h('h2', { id: 'question' }, 'This question is out of date'),
        h('p', { id: 'effects' }, 'The node has restarted, or no longer accepts your token. Look at its state before you try again.'),
        h('p', { class: 'bar' }, close)));
    close.focus();
}

/** Follows the process and the sign-in. Each change of the banner makes all documents due, since they explain it. */
function noteStatus(state) {
    const { status } = state;
    if (status ? status.run_id !== runId : isRefused(state) && runId !== undefined) {
        runId = status?.run_id;
        forget('status');
    }
    const before = news;
    news = JSON.stringify([status?.health, status?.ready, status?.lifecycle, status?.headline, status?.problems?.map(each => each.reason)]);
    if (news !== before) {
        makeDue((name, { isManual, seconds }) => name !== 'status' && !isManual && seconds !== Infinity);
    }
}

function answered(name) {
    const { state } = currentState();
    if (name === 'status') {
        noteStatus(state);
    } else if (name === 'ready' && isRefused(state) && isOutage(state.errors.ready)) {
        // Only the status names the process. The next one may want no token, or know this one.
        keepOnly(['status', 'ready']);
        makeDue(each => each === 'status');
    }
    update();
    if (name === 'status' && document.activeElement === main) {
        document.getElementById('token')?.focus(); // The last token was refused, or the operator has signed out.
    }
}

const isOutage = error => error?.status === 0 || error?.status >= 500;

/** Reads what is due, and shows what is known. A hidden tab costs the node nothing. */
function update(mustRender = true) {
    const { state, wanted } = currentState();
    // A pause of the process does not take the documents away. They are not shown meanwhile, and get older.
    if (state.status || isRefused(state)) {
        keepOnly(Object.keys(wanted));
    }
    if (!document.hidden) {
        readDue(wanted, answered);
    }
    const age = `${state.old} ${state.oldSince && ageOf(state.oldSince)}`;
    if (mustRender || age !== shownAge) {
        shownAge = age;
        render(state);
    }
}

const ageOf = time => duration((Date.now() - time) / 1000);

function render(state) {
    const { name, parts } = currentView();
    const { tone, title, reason } = verdict(state);
    const box = document.getElementById('verdict');
    box.className = name ? `${tone} compact` : tone;
    show(box, h('h1', {}, title), reason && h('p', {}, reason));
    document.title = printable(`${title} · ${state.status?.node_id ?? 'Outrigger'}`);
    show(document.getElementById('node'), nodeName(state.status));
    show(document.getElementById('sidecar'), state.status && h('small', {}, `Outrigger ${state.status.outrigger_version}`));
    show(document.getElementById('views'), Object.entries(VIEWS)
        .filter(([, view]) => view.title && isHere(view, state))
        .map(([path, view]) => h('a', { href: `#/${path}`, 'aria-current': path === name && 'page' }, view.title)));
    show(document.getElementById('age'), state.oldSince && h('p', { class: 'callout unknown' },
        h('b', {}, `Old data. Some of this view was read ${ageOf(state.oldSince)} ago`), `, at ${dateTime(state.oldSince)}.`));
    const view = document.getElementById('view');
    view.classList.toggle('old', Boolean(state.oldSince));
    const content = !state.status && !state.ready ? state.errors.ready && !isRefused(state) && overview.whereToGoOn(state)
        : isHere(VIEWS[name], state) && VIEWS[name].render(state, ...parts);
    show(view, signIn(state, changeSignIn), content, signOut(state, changeSignIn));
}

const nodeName = status =>
    status && h('span', {}, status.node_id, h('small', {}, status.version !== 'unknown' && `version ${status.version}, `, `up ${duration(status.uptime_seconds)}`));

function changeSignIn() {
    forget();
    forgetHistory();
    update();
}

function readEverythingAgain() {
    const { state } = currentState();
    makeDue((name, { seconds }) => seconds !== Infinity && !(name === 'status' && isRefused(state)));
    update();
}

/** A closed dialog gives the focus back to its button, which may be gone. */
const rescueFocus = () => document.activeElement === document.body && main.focus({ preventScroll: true });

addEventListener('readagain', readEverythingAgain);
addEventListener('showagain', () => update());
addEventListener('hashchange', () => {
    readEverythingAgain();
    rescueFocus();
});
addEventListener('close', rescueFocus, { capture: true });
document.addEventListener('visibilitychange', () => update());
document.querySelector('.skip').addEventListener('click', event => {
    event.preventDefault(); // The fragment of the address names the view.
    main.focus();
});

update();
setInterval(update, TICK_MILLIS, false);
onVerdictChange(() => makeDue((name, { isManual }) => ['status', 'ready', 'health', 'changes'].includes(name) && !isManual));
