// The shards of this node as a map and as a table. Both are sorted by condition, worst first, since ids may have any gaps.

import { h } from './dom.js';
import { count } from './text.js';

/**
 * @typedef {{ done: number, total: number | null }} Progress
 * @typedef {{ id: number, name?: string, is_leader: boolean, commit_index: number | null, last_applied: number | null, progress?: Progress, reason?: string }} Shard
 * @typedef {{ id: number, leadership: string | null, leader: string | null, in_sync: number, behind: number, offline: number, movable?: boolean, partial?: boolean }} Replicas
 * @typedef {{ named: boolean, total: number, conditions: Record<string, number> }} Counts
 * @typedef {{ key: string, tone: string, word: string, legend: string }} Condition
 * @typedef {{ shard: Shard, condition: Condition }} Entry
 * @typedef {{ status: { shards: Counts, cluster?: { nodes: { address: string, away: boolean }[] } }, routes: string[], errors: Record<string, Error | undefined>, replicas?: { shards?: Replicas[] } } & Record<string, any>} State
 *     it also has a health document under the key of each condition
 */

export const title = 'Shards';

/** @type {(state: Partial<State>) => boolean} */
export const isHere = ({ status }) => Boolean(status?.shards);

const PAGE = 100;
const MAX_SQUARES = 256;
const MAX_ID = 2 ** 31 - 1;
const SAFETY = 'cluster/restart-safety';
const UNKNOWN = '–';
const NAMES = new Intl.Collator('en', { numeric: true });

/** @type {Condition[]} */
const CONDITIONS = [
    { key: 'unavailable', tone: 'bad', word: 'Unavailable', legend: 'unavailable' },
    { key: 'recovering', tone: 'advice', word: 'Recovering', legend: 'recovering' },
    { key: 'degraded', tone: 'warn', word: 'Degraded', legend: 'degraded' },
    { key: 'leaderless', tone: 'warn', word: 'No leader', legend: 'without a leader' },
    { key: 'healthy', tone: 'good', word: 'Healthy', legend: 'healthy' },
];

/** @type {(first: string | undefined) => Condition[]} */
const conditionsFrom = first => CONDITIONS.slice(Math.max(0, CONDITIONS.findIndex(({ key }) => key === first)));

/**
 * The address says where the page begins: #/shards/degraded/41 is after the degraded shard 41. One shard more tells whether there is a next page.
 *
 * @type {(state: State, first?: string, after?: string) => Record<string, string>}
 */
export const documents = (state, first, after = '') =>
    Object.fromEntries(conditionsFrom(first).map(({ key }) => {
        const start = key === first && /^\d+$/.test(after) ? Math.min(Number(after), MAX_ID) : -1;
        return [key, `health?shard_condition=${key}&limit=${PAGE + 1}&after=${start}`];
    }));

/** @type {(state: State, first?: string) => import('./documents.js').Wanted} */
export function followUps(state, first) {
    const ids = entriesOf(state, first).slice(0, PAGE).map(({ shard }) => shard.id);
    return ids.length > 0 && state.routes.includes(`GET ${SAFETY}`) ? { replicas: { path: `${SAFETY}?shards=${ids}`, subject: SAFETY } } : {};
}

/**
 * Tells whether all lists are there. A part of them could lack the worst shards.
 *
 * @type {(state: State, first?: string) => boolean}
 */
const isListed = (state, first) => conditionsFrom(first).every(({ key }) => state[key]?.shards);

/**
 * A shard whose condition changes between the requests can be in two lists. It is shown once.
 *
 * @type {(state: State, first?: string) => Entry[]}
 */
function entriesOf(state, first) {
    const entries = new Map();
    for (const condition of isListed(state, first) ? conditionsFrom(first) : []) {
        for (const shard of state[condition.key]?.shards ?? []) {
            entries.set(shard.id, entries.get(shard.id) ?? { shard, condition });
        }
    }
    return [...entries.values()];
}

/** @type {(state: State, first?: string) => unknown[]} */
export function render(state, first) {
    const counts = state.status.shards;
    if (counts.total === 0) {
        return [h('p', { id: 'no-shards', class: 'note' }, 'This node has no shards at the moment.')];
    }
    const keys = conditionsFrom(first).map(({ key }) => key);
    const entries = entriesOf(state, first);
    const away = (state.status.cluster?.nodes ?? []).filter(node => node.away).map(node => node.address);
    const last = entries.length > PAGE && entries[PAGE - 1];
    return [
        map(counts, away),
        failures(state, keys).map(message => h('p', { class: 'note word bad' }, message)),
        entries.length > 0 && table(entries.slice(0, PAGE), counts, state.replicas?.shards ?? []),
        isListed(state, first) && first && entries.length === 0 && h('p', { class: 'note' }, 'There are no further shards.'),
        (first || last) && h('p', { class: 'bar' },
            first && h('a', { href: '#/shards' }, 'First shards'),
            last && h('a', { href: `#/shards/${last.condition.key}/${last.shard.id}` }, 'Next shards')),
    ];
}

/** @type {(state: State, keys: string[]) => string[]} */
function failures(state, keys) {
    const errors = [...keys, 'replicas'].map(key => state.errors[key]?.message);
    const warnings = keys.flatMap(key => (state[key]?.shards === null ? state[key].warnings : [])).filter(text => text.startsWith('shards:'));
    return [...new Set([...errors, ...warnings])].filter(Boolean);
}

/** @type {(number: number) => string} */
const digits = number => number.toLocaleString('en');

/** @type {(counts: Counts) => number} */
const openOf = ({ conditions }) => Object.values(conditions).reduce((sum, number) => sum + number, 0);

/**
 * Returns squares for the shards, and their exact numbers. The squares are rounded up, so that one shard among 100,000 still has one.
 *
 * A replica knows only its own state. While members are away, the banner counts the shards that have lost a replica, which may be healthy here.
 *
 * @type {(counts: Counts, away: string[]) => Element}
 */
function map(counts, away) {
    const { named, total, conditions } = counts;
    const open = openOf(counts);
    const groups = [
        ...CONDITIONS.map(({ key, tone, legend }) => ({ tone, legend: away.length > 0 ? `${legend} on this node` : legend, number: conditions[key], link: `#/shards/${key}` })),
        { tone: 'elsewhere', legend: 'not on this node', number: total - open, link: '' },
    ].filter(group => group.number > 0).map(group => ({ ...group, text: `${digits(group.number)} ${group.legend}` }));
    const perSquare = Math.ceil(total / MAX_SQUARES);
    return h('figure', {},
        h('figcaption', {},
            named ? `${count(total, 'shard')} on this node` : `${count(total, 'shard')}, ${digits(open)} of them open on this node`,
            perSquare > 1 && `. A square stands for up to ${count(perSquare, 'shard')}.`),
        h('div', { id: 'map', 'aria-hidden': 'true' },
            groups.map(({ tone, number }) => Array.from({ length: Math.ceil(number / perSquare) }, () => h('span', { class: tone })))),
        h('ul', { id: 'legend' }, groups.map(({ tone, text, link }) =>
            h('li', { class: `word ${tone}` }, link && open > PAGE ? h('a', { href: link }, text) : text))),
        away.length > 0 && conditions.healthy > 0
            && h('p', { class: 'soft' }, `A shard that is healthy on this node can still lack its replica on ${away.join(', ')}.`));
}

/** @type {(entries: Entry[], counts: Counts, replicas: Replicas[]) => Element} */
function table(entries, counts, replicas) {
    const { named } = counts;
    const open = openOf(counts);
    const columns = ['Shard', 'State', 'Leader', 'Replicas', named ? 'Details' : 'Lag on this node'];
    return h('table', { id: 'shards', class: 'cards shards' },
        h('caption', {}, open > PAGE ? `${entries.length} of the ${count(open, 'shard')} of this node, worst first` : 'Shards of this node'),
        h('thead', {}, h('tr', {}, columns.map(name => h('th', { scope: 'col' }, name)))),
        h('tbody', {}, (named ? byName(entries) : entries).map(entry => row(entry, named, replicas.find(({ id }) => id === entry.shard.id)))));
}

/** @type {(entries: Entry[]) => Entry[]} */
const byName = entries =>
    [...entries].sort((a, b) => CONDITIONS.indexOf(a.condition) - CONDITIONS.indexOf(b.condition) || NAMES.compare(a.shard.name ?? '', b.shard.name ?? ''));

/** @type {(entry: Entry, named: boolean, replicas?: Replicas) => Element} */
const row = ({ shard, condition }, named, replicas) =>
    h('tr', { 'data-shard': shard.id },
        h('th', { scope: 'row' }, label(shard, named)),
        h('td', {}, h('span', { class: `word ${condition.tone}` }, condition.word)),
        h('td', { 'data-label': 'leader' }, leader(shard, condition, replicas)),
        h('td', { 'data-label': 'replicas', class: 'wide' }, replicas ? copies(replicas, named) : UNKNOWN),
        named
            ? h('td', { class: 'wide' }, shard.progress && progress(shard.progress), shard.reason && h('p', {}, h('bdi', {}, shard.reason)))
            : h('td', { 'data-label': 'lag' }, lag(shard)));

/**
 * The id of a named shard is left out, since it means nothing outside this process.
 *
 * @type {(shard: Shard, named: boolean) => unknown}
 */
function label({ id, name }, named) {
    if (!name?.trim()) {
        return named ? h('small', {}, 'no name') : id;
    }
    return [h('bdi', {}, name), !named && h('small', {}, ` #${id}`)];
}

/** @type {(shard: Shard, condition: Condition, replicas?: Replicas) => Element | string} */
function leader(shard, condition, replicas) {
    const leadership = condition.key === 'leaderless' ? 'none' : replicas?.leadership;
    if (leadership === 'none') {
        return condition.key === 'recovering' ? 'none' : h('b', { class: 'no' }, 'none');
    }
    if (leadership ? leadership === 'local' : shard.is_leader) {
        return 'this node';
    }
    return replicas?.leader ?? (leadership ? 'another node' : 'not this node');
}

/**
 * A named shard tells only how many replicas are in sync, and not how many there are.
 *
 * @type {(replicas: Replicas, named: boolean) => string}
 */
function copies({ in_sync: inSync, behind, offline, movable, partial }, named) {
    const all = inSync + behind + offline;
    if (partial || movable) {
        return [partial && `${inSync} in sync`, movable && 'movable to another node'].filter(Boolean).join(', ');
    }
    if (all === 0) {
        return UNKNOWN;
    }
    return named ? 'only on this node' : [`${inSync} of ${all} in sync`, behind && `${behind} behind`, offline && `${offline} offline`].filter(Boolean).join(', ');
}

/** @type {(progress: Progress) => Element[]} */
function progress({ done, total }) {
    if (!total) {
        return [h('p', {}, `${digits(done)} done`)];
    }
    const percent = Math.min(99, Math.floor((100 * done) / total)); // It is not done while it recovers.
    return [
        h('p', {}, `${percent}% `, h('small', {}, `${digits(done)} of ${digits(total)}`)),
        h('progress', { max: 100, value: percent, 'aria-label': 'Recovery' }),
    ];
}

/**
 * Returns how many committed entries of the log this node has not applied yet.
 *
 * @type {(shard: Shard) => string}
 */
function lag({ commit_index: committed, last_applied: applied }) {
    if (committed == null || applied == null) {
        return UNKNOWN;
    }
    const entries = committed - applied;
    return entries > 0 ? `${digits(entries)} ${entries === 1 ? 'entry' : 'entries'}` : 'none';
}
