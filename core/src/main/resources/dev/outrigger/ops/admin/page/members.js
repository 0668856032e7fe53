// All members of the cluster, as the node sees them that this page comes from.

import { h } from './dom.js';
import { word } from './verdict.js';

const UNKNOWN = '–';

/** Returns the addresses of the pages of the other members. */
export const pagesOfMembers = connections =>
    Object.fromEntries((connections?.clients ?? [])
        .filter(client => client.kind === 'peer')
        .map(client => [client.name, client.url]));

export const members = ({ status: { cluster }, connections }) =>
    h('table', { id: 'members', class: 'cards' },
        h('caption', {}, 'Members'),
        h('thead', {}, h('tr', {}, ['Member', 'Health', 'Traffic', 'Shards', 'Safe to restart'].map(name => h('th', { scope: 'col' }, name)))),
        h('tbody', {}, cluster.nodes.map(node => row(cluster, node, pagesOfMembers(connections)[node.address]))));

function row({ self, not_well }, node, page) {
    // A member that only lacks the replicas of another one needs no help.
    const isFine = node.health === 'degraded' && !not_well.some(other => other.address === node.address);
    return h('tr', { 'data-member': node.address },
        h('th', { scope: 'row' },
            page ? h('a', { href: page }, node.address) : node.address,
            node.address === self && h('small', {}, ' this node')),
        h('td', {}, word(!node.answers ? 'silent' : node.away ? node.status : isFine ? 'healthy' : node.health)),
        h('td', { class: (node.ready === false || node.takes_traffic === false) && !node.away ? null : 'fine' }, node.away ? UNKNOWN : traffic(node)),
        h('td', {}, node.away ? UNKNOWN : shards(node, isFine)),
        h('td', { 'data-label': 'safe to restart' }, node.away ? UNKNOWN : restart(node)));
}

const traffic = ({ ready, takes_traffic: takesTraffic }) =>
    (ready == null ? UNKNOWN : !ready ? 'not ready' : takesTraffic === false ? 'refuses traffic' : 'ready');

function shards({ leading, open, impaired }, isFine) {
    if (open == null) {
        return UNKNOWN;
    }
    return `leads ${leading} of ${open}${impaired ? `, ${impaired} ${isFine ? 'missing a replica' : 'with a problem'}` : ''}`;
}

const restart = ({ restart_safe: safe }) => (safe == null ? UNKNOWN : safe ? 'yes' : h('b', { class: 'no' }, 'no'));
