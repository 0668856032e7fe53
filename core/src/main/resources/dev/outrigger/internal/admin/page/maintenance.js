// Begins and ends the maintenance of this node.

import { readAgain, send } from './api.js';
import { h, printable } from './dom.js';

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

/**
 * Shows a dialog. If the action fails, the dialog stays and says why.
 *
 * @type {(question: string, verb: string, act: () => Promise<unknown>, content: Element[]) => void}
 */
function ask(question, verb, act, content) {
    const problem = /** @type {HTMLElement} */ (h('p', { class: 'word bad', role: 'alert', hidden: true }));
    const fields = /** @type {HTMLFieldSetElement} */ (h('fieldset', {},
        h('h2', { id: 'question' }, question),
        content,
        problem,
        h('p', { class: 'bar' }, h('button', { class: 'primary' }, verb), h('button', { type: 'button', onclick: () => dialog.close() }, 'Cancel'))));
    const dialog = /** @type {HTMLDialogElement} */ (h('dialog', { 'aria-labelledby': 'question' }, h('form', { method: 'dialog' }, fields)));
    dialog.addEventListener('close', () => dialog.remove());
    dialog.addEventListener('input', () => problem.toggleAttribute('hidden', true));
    // Escape would hide the dialog, but not stop the request.
    dialog.addEventListener('cancel', event => fields.disabled && event.preventDefault());
    dialog.addEventListener('submit', async event => {
        event.preventDefault();
        const focused = /** @type {HTMLElement} */ (document.activeElement);
        fields.disabled = true;
        try {
            await act();
            dialog.close();
            readAgain();
        } catch (error) {
            problem.textContent = printable(error instanceof Error ? error.message : String(error));
            problem.hidden = false;
        }
        fields.disabled = false;
        focused.focus(); // It lost the focus when it was disabled.
    });
    document.body.append(dialog);
    dialog.showModal();
}
