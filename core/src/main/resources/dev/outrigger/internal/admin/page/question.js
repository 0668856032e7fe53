// Asks the operator before a request that changes something.

import { readAgain } from './api.js';
import { h, printable } from './dom.js';

/**
 * Shows a dialog. If the action fails, the dialog stays and says why.
 *
 * @type {(question: string, verb: string, act: () => Promise<unknown>, content: Element[]) => void}
 */
export function ask(question, verb, act, content) {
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
