// What the three probes answer, and why load balancers avoid this node.

import { h } from './dom.js';

/**
 * @typedef {{ live: boolean, ready: boolean, takes_traffic: boolean, traffic_reasons: string[], traffic_message?: string }} Status
 * @typedef {{ ok: boolean }} Answer
 * @typedef {{ status?: Status, health?: Answer, ready?: Answer, takesTraffic?: boolean }} State without a status, the page asks the probes
 */

/** @type {(state: State) => Element} */
export function probes({ status, health, ready, takesTraffic }) {
    const why = status?.traffic_message ?? status?.traffic_reasons?.join(', ');
    return h('div', { id: 'probes', class: 'note' },
        h('dl', {},
            probe('/health', status?.live ?? health?.ok, 'live', 'not live'),
            probe('/ready', status?.ready ?? ready?.ok, 'ready', 'not ready'),
            probe('/health/quick', status?.takes_traffic ?? takesTraffic, 'takes traffic', 'refuses traffic')),
        why && h('p', { class: 'soft' }, `Why it refuses traffic: ${why}`),
        !status && takesTraffic === false && h('p', { class: 'soft' }, 'Sign in to see why it refuses traffic.'));
}

/** @type {(path: string, passes: boolean | undefined, good: string, bad: string) => Element | false} */
const probe = (path, passes, good, bad) =>
    passes !== undefined && h('div', {},
        h('dt', {}, path),
        h('dd', { class: `word ${passes ? 'good' : 'bad'}` }, passes ? `200 ${good}` : `503 ${bad}`));
