// The shards of this node: all of them as a map, and in tables with their leaders and replicas, first those that are not well.

import { h } from './dom.js';
import { count } from './text.js';
import { word } from './verdict.js';

export const title = 'Shards';

export const isHere = ({ status, health }) => Boolean(status && health?.total_shards);

const PAGE = 100;
const SAFETY = 'cluster/restart-safety';
const UNKNOWN = '–';

const withStatus = status => `health?shard_status=${status}&limit=${PAGE}`;

/** The address has the id after which the page begins. One shard more tells whether there is a next page. */
export const documents = ({ routes }, after) => ({
    unavailable: withStatus('unavailable'),
    degraded: withStatus('degraded'),
    listed: `health?limit=${PAGE + 1}&after=${/^\d{1,9}$/.test(after) ? after : -1}`,
    ...(routes.includes('GET cluster/summary') && { summary: 'cluster/summary' }),
});

const impairedOf = ({ unavailable, degraded }) => [...(unavailable?.shards ?? []), ...(degraded?.shards ?? [])].slice(0, PAGE);

const pageOf = ({ listed }) => (listed?.shards ?? []).slice(0, PAGE);

export function followUps(state) {
    const ids = [...impairedOf(state), ...pageOf(state)].map(shard => shard.id);
    return ids.length > 0 && state.routes.includes(`GET ${SAFETY}`) ? { replicas: `${SAFETY}?shards=${ids}` } : {};
}

export function render(state, after) {
    const { unavailable, degraded, listed, summary, health, errors } = state;
    const page = pageOf(state);
    const hasMore = listed?.shards?.length > PAGE;
    const impaired = hasMore || after ? impairedOf(state) : []; // else the one page has them all
    const replicas = new Map(state.replicas?.shards?.map(shard => [shard.id, shard]));
    const ids = summary?.shards ?? withoutCluster(health, unavailable, degraded);
    return [
        ids && h('figure', {},
            h('figcaption', {}, `${count(ids.total, 'shard')}, ${health.active_shards.toLocaleString('en')} of them open on this node`),
            map(ids)),
        h('ul', { id: 'legend' },
            [['good', 'healthy'], ['warn', 'degraded'], ['bad', 'unavailable'], ['elsewhere', 'not on this node']]
                .map(([tone, text]) => h('li', {}, h('span', { class: `word ${tone}` }, text)))),
        [errors.listed, errors.replicas].map(error => error && h('p', { class: 'note word bad' }, error.message)),
        impaired.length > 0 && table('impaired', impaired.length < PAGE ? 'Shards with a problem' : `The first ${PAGE} shards with a problem`, impaired, replicas),
        page.length > 0 && table('shards', hasMore || after ? `Shards ${page[0].id} to ${page.at(-1).id}` : 'Shards of this node', page, replicas),
        (hasMore || after) && h('p', { class: 'bar' },
            after && h('a', { href: '#/shards' }, 'First shards'),
            hasMore && h('a', { href: `#/shards/${page.at(-1).id}` }, 'Next shards')),
    ];
}

const table = (id, caption, shards, replicas) =>
    h('table', { id, class: 'cards shards' },
        h('caption', {}, caption),
        h('thead', {}, h('tr', {}, ['Shard', 'State', 'Leader', 'Replicas', 'Lag on this node'].map(name => h('th', { scope: 'col' }, name)))),
        h('tbody', {}, shards.map(shard => row(shard, replicas.get(shard.id) ?? {}))));

function row(shard, replicas) {
    const isLeaderless = replicas.leadership === 'none';
    return h('tr', { 'data-shard': shard.id },
        h('th', { scope: 'row' }, shard.name ?? shard.id, shard.name && h('small', {}, ` #${shard.id}`)),
        h('td', {}, word(shard.status === 'unavailable' ? 'error' : isLeaderless ? 'degraded' : shard.status)),
        h('td', { 'data-label': 'leader' }, isLeaderless ? h('b', { class: 'no' }, 'none') : leader(shard, replicas)),
        h('td', { 'data-label': 'replicas', class: 'wide' }, copies(replicas)),
        h('td', { 'data-label': 'lag' }, lag(shard)));
}

function leader(shard, { leadership, leader }) {
    if (leadership ? leadership === 'local' : shard.is_leader) {
        return 'this node';
    }
    return leader ?? (leadership ? 'another node' : 'not this node');
}

function copies({ in_sync: inSync, behind, offline }) {
    const all = inSync + behind + offline;
    return all ? [`${inSync} of ${all} in sync`, behind && `${behind} behind`, offline && `${offline} offline`].filter(Boolean).join(', ') : UNKNOWN;
}

/** Returns how many committed entries of the log this node has not applied yet. */
function lag({ commit_index: committed, last_applied: applied }) {
    if (committed == null || applied == null) {
        return UNKNOWN;
    }
    const entries = committed - applied;
    return entries > 0 ? `${entries.toLocaleString('en')} ${entries === 1 ? 'entry' : 'entries'}` : 'none';
}

/** A single node has no summary. Its shards are those from 0 on, if all are open. */
function withoutCluster(health, unavailable, degraded) {
    if (!health || health.active_shards !== health.total_shards) {
        return null;
    }
    const ids = document => (document?.shards ?? []).map(shard => shard.id).join(',');
    return {
        total: health.total_shards,
        open: `0-${health.total_shards - 1}`,
        impaired: [ids(degraded), ids(unavailable)].filter(Boolean).join(','),
        unavailable: ids(unavailable),
    };
}

const WIDTH = 1072;

/** Returns a picture with one square for each shard. It is drawn only if it replaces another one. */
function map(ids) {
    const { total, open, impaired, unavailable } = ids;
    const size = Math.max(2, Math.min(24, Math.floor(Math.sqrt((WIDTH * 400) / total))));
    const columns = Math.floor(WIDTH / size);
    const canvas = h('canvas', {
        id: 'map',
        role: 'img',
        'aria-label': `Shards with a problem: ${impaired || 'none'}. Unavailable: ${unavailable || 'none'}.`,
        'data-shards': [total, open, impaired, unavailable].join(' '), // another picture differs in this
        width: Math.min(columns, total) * size,
        height: Math.ceil(total / columns) * size,
    });
    requestAnimationFrame(() => canvas.isConnected && draw(canvas.getContext('2d'), ids, size, columns));
    return canvas;
}

function draw(context, { total, open, impaired, unavailable }, size, columns) {
    const colours = getComputedStyle(document.body);
    const gap = size > 4 ? 2 : size > 2 ? 1 : 0;
    const square = size - gap;
    const fill = (ranges, colour, side = square) => {
        context.fillStyle = colours.getPropertyValue(colour);
        for (const range of ranges.split(',').filter(Boolean)) {
            const [first, last = first] = range.split('-').map(Number);
            for (let id = first; id <= last; id++) {
                const [x, y] = [(id % columns) * size, Math.floor(id / columns) * size];
                context.fillRect(x - (side - square) / 2, y - (side - square) / 2, side, side);
            }
        }
    };
    fill(`0-${total - 1}`, '--line');
    fill(open, '--good');
    const visible = Math.max(square, 6); // one among 65,536 must catch the eye
    fill(impaired, '--warn', visible);
    fill(unavailable, '--bad', visible);
}
