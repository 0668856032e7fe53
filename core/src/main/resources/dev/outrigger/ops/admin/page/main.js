// Starts the page: reads the state of the node again and again, and shows the view that the address names.

import { ADMIN, get, request } from './api.js';
import * as checks from './checks.js';
import { h, printable, show } from './dom.js';
import { sample } from './metrics.js';
import { movedRoutes, noteMoves } from './moved.js';
import * as overview from './overview.js';
import { onVerdictChange, repeat } from './poll.js';
import * as shards from './shards.js';
import { duration } from './text.js';
import * as threads from './threads.js';
import { isRefused, signIn, signOut } from './token.js';
import { verdict } from './verdict.js';

/** The part of the page that is in the jar of backups, if the node has them. */
const extension = document.body.dataset.backups === 'true' ? await import('./backups.js') : undefined;

/**
 * The views by the first part of their address, such as #/backups; the other parts are their arguments. Each has a function render(state, ...arguments).
 * It may have a title for the navigation, a function isHere(state), and documents(state, ...arguments) that are read every few seconds while it is
 * shown, unless it isManual. Its followUps(state, ...arguments) are documents that depend on those.
 */
const VIEWS = { '': overview, checks, shards, threads, ...extension?.views };

/** The status is in the memory of the node. If it takes longer, the process hangs. */
const PATIENCE_SECONDS = 4;

/** The routes that the node lists, such as "GET api/v1/jobs". */
let listedRoutes = [];

/** What is known about the node. A document is undefined if its route does not exist, or refuses this caller. */
const state = {
    get routes() {
        return [...listedRoutes, ...movedRoutes()];
    },
    errors: {},
    extension,
};

/** The path from which each document was asked last. */
const paths = {};

/** Reads documents into the state: { status: 'api/v1/status' }. An answer that comes after another path was asked for is dropped. */
async function load(documents, seconds) {
    await Promise.all(Object.entries(documents).map(async ([name, path]) => {
        paths[name] = path;
        const [answer] = await Promise.allSettled([get(path, seconds)]);
        if (paths[name] === path) {
            state[name] = answer.value;
            state.errors[name] = answer.reason;
            noteMoves(state.status);
        }
    }));
    render();
}

/** Callers without the right to read the status see what the probes tell everybody. */
async function refresh() {
    const headline = state.status?.headline;
    if (!isRefused(state)) {
        await load({ status: `${ADMIN}status` }, PATIENCE_SECONDS);
    }
    if (state.status && state.status.headline !== headline && extension) {
        load(extension.documents()); // They have the replacement notice that explains it.
    }
    if (!state.status) {
        await Promise.all([load({ ready: 'ready' }, PATIENCE_SECONDS), askQuickProbe()]);
        render();
    }
}

/** @type {() => Promise<void>} */
async function askQuickProbe() {
    const response = await request('health/quick', {}, PATIENCE_SECONDS).catch(() => undefined);
    state.takesTraffic = [200, 503].includes(response?.status) ? response.ok : undefined;
}

async function readRoutes() {
    if (listedRoutes.length === 0) {
        const own = location.origin + location.pathname; // The host may have moved the page, and serve something else at the root.
        const routes = await get(own, PATIENCE_SECONDS).then(root => root.routes).catch(() => []);
        const prefix = (routes[0]?.path ?? '/').length; // of the root itself, such as /ops/
        listedRoutes = routes.flatMap(route => route.methods.map(method => `${method} ${route.path.slice(prefix)}`));
    }
}

/** Reads what changes rarely. */
async function refreshSlowly() {
    await readRoutes();
    if (state.status) {
        const single = !state.status.cluster && state.routes.includes('GET cluster/restart-safety');
        await load({
            connections: 'health/cluster',
            ...extension?.documents(),
            ...checks.history(state),
            ...(single && { safety: 'cluster/restart-safety' }),
        });
    }
}

function currentView() {
    const [name, ...parts] = location.hash.replace(/^#\/?/, '').split('/');
    try {
        return { name: Object.hasOwn(VIEWS, name) ? name : '', parts: parts.map(decodeURIComponent) };
    } catch {
        return { name: '', parts: [] };
    }
}

async function refreshView() {
    const { name, parts } = currentView();
    const documents = VIEWS[name].documents?.(state, ...parts) ?? {};
    render();
    if (!isRefused(state) || name === 'checks') {
        await load(documents);
        if (VIEWS[name].followUps) {
            await load(VIEWS[name].followUps(state, ...parts));
        }
    }
}

/** What was read for another job, backup or page must not be shown under this address. */
function forgetOthers(documents = {}) {
    for (const name of Object.keys(documents).filter(each => paths[each] !== documents[each])) {
        state[name] = state.errors[name] = undefined;
    }
}

function render() {
    const { name, parts } = currentView();
    forgetOthers(VIEWS[name].documents?.(state, ...parts));
    const { tone, title, reason } = verdict(state);
    const box = document.getElementById('verdict');
    box.className = name ? `${tone} compact` : tone;
    show(box, h('h1', {}, title), reason && h('p', {}, reason));
    document.title = printable(`${title} · ${state.status?.node_id ?? 'Outrigger'}`);
    show(document.getElementById('node'), nodeName(state.status));
    show(document.getElementById('sidecar'), state.status && h('small', {}, `Outrigger ${state.status.outrigger_version}`));
    show(document.getElementById('views'), Object.entries(VIEWS)
        .filter(([, view]) => view.title && isHere(view))
        .map(([path, view]) => h('a', { href: `#/${path}`, 'aria-current': path === name && 'page' }, view.title)));
    const allowed = isHere(VIEWS[name]) ? VIEWS[name].render(state, ...parts) : null;
    show(document.getElementById('view'), signIn(state, restart), allowed, signOut(state, restart));
}

const nodeName = status =>
    status && h('span', {}, status.node_id, h('small', {}, status.version !== 'unknown' && `version ${status.version}, `, `up ${duration(status.uptime_seconds)}`));

const isHere = view => view.isHere?.(state) ?? true;

/** Asks for everything again, after another token was given. */
async function restart() {
    state.errors = {};
    await refresh();
    await refreshSlowly();
    await refreshView();
}

addEventListener('hashchange', () => {
    refreshView();
    refreshSlowly();
});

addEventListener('statuschange', () => {
    refresh();
    load(checks.history(state));
});

await refresh();
await readRoutes();
repeat(2, refresh);
repeat(30, refreshSlowly);
if (VIEWS[currentView().name].isManual) {
    refreshView();
}
repeat(3, () => VIEWS[currentView().name].isManual || refreshView());
repeat(5, () => state.status && state.routes.includes('GET metrics') && sample(state.status.node_id).then(render));
onVerdictChange(health => {
    state.health = health;
    refresh();
    load(checks.history(state));
});
