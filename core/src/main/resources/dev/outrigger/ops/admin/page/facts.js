// What operators ask first: which member may be restarted, and how old are the backups?

import { h } from './dom.js';

export const facts = state =>
    h('dl', { id: 'facts' },
        fact('May be restarted', ...restart(state.status, state.safety)),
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
            return ['Unknown', 'the sidecar cannot tell'];
        }
        return isSafe ? ['Yes', 'this node may go down'] : ['Not now', safety?.problems?.[0]?.message];
    }
    const names = list => list.map(node => node.address).join(', ');
    const safe = nodes.filter(node => node.restart_safe);
    return safe.length === nodes.length
        ? ['Any member', 'one at a time']
        : [names(safe) || 'None now', `keep ${names(nodes.filter(node => node.answers && !node.restart_safe))} running`];
}
