// Asks before something is changed. If data can be lost, the operator must type a word, which is short enough for a phone.

import { h, printable } from './dom.js';

/**
 * What will happen, and the function that does exactly this. They come together, so the dialog cannot show one plan and carry out another.
 *
 * @typedef {object} Plan
 * @property {string} effects
 * @property {(name: string, changed: () => void) => Promise<void>} [act] gets the typed name; what it throws is shown, and the dialog stays.
 *     Without it, there is nothing to confirm.
 */

/**
 * @typedef {object} Question
 * @property {string} title
 * @property {unknown} [about] elements above the effects
 * @property {(changed: () => void) => Element} [choice] returns inputs, which call the function after each change
 * @property {() => Promise<Plan>} plan is called at first, and after the choice has changed
 * @property {string} [word] what must be typed to confirm, in lower case
 * @property {(name: string) => string} [refusal] makes the dialog ask for a new name; returns why a name cannot be used, or an empty text
 * @property {string} verb the text of the button
 * @property {string} [exit] that of the button that changes nothing
 */

const ASKING = 'Asking the node what would happen…';

/**
 * Shows a dialog.
 *
 * @param {Question} question
 */
export function confirm({ title, about, choice, plan, word, refusal, verb, exit = 'Cancel' }) {
    /** @type {Plan | undefined} The plan of the current choice. */
    let current;
    let changes = 0;
    let isPlanning = false;

    const text = h('p', { id: 'effects', role: 'status' });
    const problem = /** @type {HTMLElement} */ (h('p', { class: 'word bad', role: 'alert', hidden: true }));
    const input = /** @type {HTMLInputElement} */ (
        h('input', { id: 'confirmed-name', autocomplete: 'off', spellcheck: 'false', autocapitalize: 'off' }));
    const button = /** @type {HTMLButtonElement} */ (h('button', { class: 'primary' }, verb));
    const leave = /** @type {HTMLButtonElement} */ (h('button', { type: 'button', onclick: () => dialog.close() }, exit));
    const label = /** @type {HTMLElement} */ (
        h('label', { for: input.id }, word ? ['Type ', h('b', {}, word), ' to confirm'] : 'Name of the new backup, such as before-upgrade'));
    // Disabled while the request is on its way.
    const fields = /** @type {HTMLFieldSetElement} */ (h('fieldset', {},
        h('h2', { id: 'question', tabindex: '-1', autofocus: Boolean(choice) }, title),
        about,
        choice?.(changed),
        text,
        (word || refusal) && [label, input],
        problem,
        h('p', { class: 'bar' }, button, leave)));
    const dialog = /** @type {HTMLDialogElement} */ (
        h('dialog', { 'aria-labelledby': 'question', 'aria-describedby': 'effects' }, h('form', { method: 'dialog' }, fields)));

    /** @param {unknown} reason a text or an error */
    function explain(reason) {
        problem.textContent = printable(reason instanceof Error ? reason.message : String(reason));
        problem.hidden = !problem.textContent;
    }

    function check() {
        // The keyboard of a phone may add a capital letter or a space.
        const isConfirmed = !word || input.value.trim().toLowerCase() === word;
        button.disabled = !current?.act || !isConfirmed || Boolean(refusal?.(input.value));
    }

    function changed() {
        changes++;
        current = undefined;
        text.textContent = ASKING;
        label.hidden = input.hidden = false;
        explain('');
        check();
        if (!isPlanning) {
            replan();
        }
    }

    /** Asks the node one question at a time, and drops the answer if the choice has changed meanwhile. */
    async function replan() {
        isPlanning = true;
        const asked = changes;
        const [answer] = await Promise.allSettled([plan()]);
        isPlanning = false;
        if (asked !== changes) {
            if (dialog.open) {
                replan();
            }
        } else if (answer.status === 'fulfilled') {
            current = answer.value;
            text.textContent = printable(current.effects);
            check();
        } else {
            text.textContent = 'This cannot be done now.';
            explain(answer.reason);
            if (document.activeElement === input) {
                leave.focus();
            }
            label.hidden = input.hidden = true;
        }
    }

    input.addEventListener('input', () => {
        if (refusal) {
            explain(input.value && refusal(input.value));
        }
        check();
    });
    dialog.addEventListener('close', () => dialog.remove());
    // Escape would hide the dialog, but not stop the request.
    dialog.addEventListener('cancel', event => fields.disabled && event.preventDefault());
    dialog.addEventListener('submit', async event => {
        event.preventDefault();
        if (button.disabled || fields.disabled) {
            return;
        }
        const focused = /** @type {HTMLElement} */ (document.activeElement);
        fields.disabled = true;
        try {
            await current?.act?.(input.value, changed);
            dialog.close();
        } catch (error) {
            explain(error);
        }
        fields.disabled = false;
        focused.focus(); // It lost the focus when it was disabled.
    });
    document.body.append(dialog);
    dialog.showModal();
    changed();
}
