// The first view: running jobs and problems come first, and what is healthy is folded away.

import { chart } from './chart.js';
import { changes, lastChanges } from './checks.js';
import { h } from './dom.js';
import { facts, safety } from './facts.js';
import { maintenance } from './maintenance.js';
import { members, pagesOfMembers } from './members.js';
import { history, samples } from './metrics.js';
import { probes } from './probes.js';
import { problems } from './problems.js';
import { count } from './text.js';

export const title = 'Overview';

/** @type {(state: any) => import('./documents.js').Wanted} */
export const documents = state => (state.status
    ? { ...changes(state, 30), ...safety(state), ...samples(state), ...state.extension?.overview.documents() }
    : {});

/** @type {(state: any) => import('./documents.js').Wanted} */
export const followUps = state => (state.status && state.extension?.overview.followUps(state)) ?? {};

export function render(state) {
    return [
        state.status && state.extension?.runningJobs(state),
        problems(state),
        state.status && state.extension?.notice(state),
        state.status?.maintenance && maintenance(state.status),
        state.status && facts(state),
        probes(state),
        state.status?.cluster?.nodes.length > 1 && members(state),
        state.status && history().length > 0 && h('div', { id: 'charts' }, history().map(chart)),
        state.status && lastChanges(state.changes),
        state.health && passingChecks(state.health),
        !state.status?.maintenance && maintenance(state.status),
    ];
}

/** Tells where to go on while this node does not answer. */
export function whereToGoOn({ connections }) {
    const pages = Object.entries(pagesOfMembers(connections));
    return h('p', { class: 'note next' },
        'Check that the process is running, and read its log. ',
        pages.length > 0 && 'Or open the page of another member: ',
        pages.map(([name, page]) => [h('a', { href: page }, name), ' ']));
}

function passingChecks({ checks }) {
    const names = Object.keys(checks).filter(name => checks[name].status === 'healthy');
    return names.length > 0 && h('details', { id: 'well' },
        h('summary', {}, `${count(names.length, 'check')} of this node ${names.length === 1 ? 'passes' : 'pass'}`),
        h('p', {}, names.join(', ')));
}
