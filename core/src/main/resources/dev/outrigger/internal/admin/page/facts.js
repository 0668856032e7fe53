// What operators ask first: which member may be restarted, and how old are the backups?

import { h } from './dom.js';
import { isRestartSafe, waitsForJob } from './members.js';

const UNKNOWN = ['Unknown', 'There is no information about replicas.'];

/** Returns the document that tells a node without a cluster whether it may restart. Members have that in their status. */
export const safety = ({ status, routes }) =>
    (!status.cluster && routes.includes('GET cluster/restart-safety') ? { safety: { path: 'cluster/restart-safety', seconds: 10 } } : {});

export const facts = state =>
    h('dl', { id: 'facts' },
        fact('Safe to restart?', ...restart(state.status, state.safety)),
        state.extension?.facts(state).map(each => fact(...each)));

const fact = (name, value, note, link) =>
    h('div', {},
        h('dt', {}, name),
        h('dd', {}, h('b', {}, link ? h('a', { href: link }, value) : value), note && h('small', {}, note)));

function restart(status, answer) {
    const nodes = status.cluster?.nodes ?? [];
    if (nodes.length < 2) {
        if (waitsForJob(status).length > 0) {
            return ['No', 'A job has closed or blocked the engine. See the advice above.'];
        }
        const isSafe = answer?.safe ?? nodes[0]?.restart_safe;
        if (isSafe == null) {
            return UNKNOWN;
        }
        return isSafe ? ['Yes', 'There is no replica to wait for.'] : ['No', answer?.problems?.[0]?.message];
    }
    const names = list => list.map(node => node.address).join(', ');
    const safe = nodes.filter(node => isRestartSafe(status, node));
    if (safe.length === nodes.length) {
        return ['Yes, any member', 'Restart one at a time.'];
    }
    const needed = nodes.filter(node => node.answers && !isRestartSafe(status, node));
    return [safe.length > 0 ? `Only ${names(safe)}` : 'No', needed.length > 0 && `Keep ${names(needed)} running.`];
}
