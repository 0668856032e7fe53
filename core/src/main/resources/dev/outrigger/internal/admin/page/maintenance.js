// Begins and ends the maintenance of this node.

import { send } from './api.js';
import { h } from './dom.js';
import { ask } from './question.js';

/** @typedef {{ node_id: string, lifecycle: string, may_write: boolean, maintenance?: boolean }} Status maintenance is absent unless it is enabled */

const PATH = 'admin/maintenance';

/**
 * Returns the button, if this caller can use it.
 *
 * @type {(status?: Status) => Element | null}
 */
export function maintenance(status) {
    if (status?.maintenance === undefined || !status.may_write || !['starting', 'running'].includes(status.lifecycle)) {
        return null;
    }
    return h('p', { id: 'maintenance', class: 'bar' }, status.maintenance
        ? h('button', { class: 'primary', onclick: () => end(status.node_id) }, 'End maintenance')
        : h('button', { onclick: () => begin(status.node_id) }, 'Begin maintenance'));
}

/** @param {string} node */
function begin(node) {
    const reason = /** @type {HTMLInputElement} */ (h('input', { id: 'maintenance-reason', autocomplete: 'off', required: true }));
    ask(`Mark ${node} as not ready?`, 'Begin maintenance', () => send('POST', PATH, { reason: reason.value }), [
        h('p', {}, 'The node keeps running, but is not ready until you end the maintenance or it restarts. '
            + 'Load balancers that probe it stop sending it traffic, even if it is their last node. Clients that connect directly are not affected.'),
        h('label', { for: reason.id }, 'Reason, which other operators will read'),
        reason,
    ]);
}

/** @param {string} node */
function end(node) {
    ask(`End the maintenance of ${node}?`, 'End maintenance', () => send('DELETE', PATH), [
        h('p', {}, 'The node is ready again at once, unless it has another problem.'),
    ]);
}
