// What operators ask first: which member may be restarted, and how old are the backups?

import { h } from './dom.js';

const UNKNOWN = ['Unknown', 'There is no information about replicas.'];

export const facts = state =>
    h('dl', { id: 'facts' },
        fact('Safe to restart?', ...restart(state.status, state.safety)),
        state.extension?.facts(state).map(each => fact(...each)));

const fact = (name, value, note, link) =>
    h('div', {},
        h('dt', {}, name),
        h('dd', {}, h('b', {}, link ? h('a', { href: link }, value) : value), note && h('small', {}, note)));

function restart({ cluster }, safety) {
    const nodes = cluster?.nodes ?? [];
    if (nodes.length < 2) {
        const isSafe = safety?.safe ?? nodes[0]?.restart_safe;
        if (isSafe == null) {
            return UNKNOWN;
        }
        return isSafe ? ['Yes', 'There is no replica to wait for.'] : ['No', safety?.problems?.[0]?.message];
    }
    const names = list => list.map(node => node.address).join(', ');
    const safe = nodes.filter(node => node.restart_safe);
    if (safe.length === nodes.length) {
        return ['Yes, any member', 'Restart one at a time.'];
    }
    const needed = nodes.filter(node => node.answers && !node.restart_safe);
    return [safe.length > 0 ? `Only ${names(safe)}` : 'No', needed.length > 0 && `Keep ${names(needed)} running.`];
}
