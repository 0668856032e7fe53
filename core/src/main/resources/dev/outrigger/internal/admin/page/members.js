// All members of the cluster, as the node sees them that this page comes from.

import { h } from './dom.js';
import { duration } from './text.js';
import { word } from './verdict.js';

const UNKNOWN = '–';

/** Returns the addresses of the pages of the other members. */
export const pagesOfMembers = connections =>
    Object.fromEntries((connections?.clients ?? [])
        .filter(client => client.kind === 'peer')
        .map(client => [client.name, client.url]));

/** Returns the members whose engine a job has closed or blocked. */
export const waitsForJob = ({ problems = [] }) => problems.filter(({ reason }) => reason.startsWith('pause:')).map(({ member }) => member);

/** Such a job overrules the answer about the replicas, which may be some seconds older. */
export const isRestartSafe = (status, node) => (waitsForJob(status).includes(node.address) ? false : node.restart_safe);

export const members = ({ status, connections }) =>
    h('table', { id: 'members', class: status.cluster.members_age_seconds ? 'cards old' : 'cards' },
        h('caption', {}, 'Members', status.cluster.members_age_seconds && `, as the host listed them ${duration(status.cluster.members_age_seconds)} ago`),
        h('thead', {}, h('tr', {}, ['Member', 'Health', 'Traffic', 'Shards', 'Safe to restart'].map(name => h('th', { scope: 'col' }, name)))),
        h('tbody', {}, status.cluster.nodes.map(node => row(status, node, pagesOfMembers(connections)[node.address]))));

function row(status, node, page) {
    const { self, not_well } = status.cluster;
    // A member that only lacks the replicas of another one needs no help.
    const isFine = node.health === 'degraded' && !not_well.some(other => other.address === node.address);
    return h('tr', { 'data-member': node.address },
        h('th', { scope: 'row' },
            page ? h('a', { href: page }, node.address) : node.address,
            node.address === self && h('small', {}, ' this node')),
        h('td', {}, word(!node.answers ? 'silent' : node.away ? node.status : isFine ? 'healthy' : node.health)),
        h('td', { class: (node.ready === false || node.takes_traffic === false) && !node.away ? null : 'fine' }, node.away ? UNKNOWN : traffic(node)),
        h('td', {}, node.away ? UNKNOWN : shards(node, isFine)),
        h('td', { 'data-label': 'safe to restart' }, node.away ? UNKNOWN : restart(isRestartSafe(status, node))));
}

const traffic = ({ ready, takes_traffic: takesTraffic }) =>
    (ready == null ? UNKNOWN : !ready ? 'not ready' : takesTraffic === false ? 'refuses traffic' : 'ready');

function shards({ leading, open, impaired }, isFine) {
    if (open == null) {
        return UNKNOWN;
    }
    return `leads ${leading} of ${open}${impaired ? `, ${impaired} ${isFine ? 'missing a replica' : 'with a problem'}` : ''}`;
}

const restart = safe => (safe == null ? UNKNOWN : safe ? 'yes' : h('b', { class: 'no' }, 'no'));
