// Asks for the token of the operator, if the node wants one.

import { token } from './api.js';
import { h } from './dom.js';

const EXPLANATIONS = {
    401: 'The node does not know this token. Check it for typing errors, and that it is a token of this node.',
    403: 'This token is valid, but has no read permission. Enter one that may read.',
};

/** Tells whether the node has refused to tell details. It is not asked again before there is another token. */
export const isRefused = ({ errors }) => errors.status?.status in EXPLANATIONS;

/** Returns a form if the node refuses to tell details. */
export function signIn(state, changed) {
    if (!isRefused(state)) {
        return null;
    }
    const submit = event => {
        event.preventDefault();
        token.set(event.target.elements.token.value.trim());
        changed();
    };
    return h('form', { id: 'token-form', onsubmit: submit },
        h('label', { for: 'token' }, 'Token'),
        h('input', { id: 'token', name: 'token', type: 'password', autocomplete: 'off', required: true, 'aria-describedby': 'token-note' }),
        h('button', {}, 'Show details'),
        h('p', { id: 'token-note' }, token.get()
            ? EXPLANATIONS[state.errors.status.status]
            : 'Enter an access token to see details. The browser keeps it until you close this tab.'));
}

/** Returns a button that forgets the token. */
export function signOut({ status }, changed) {
    const forget = () => {
        token.clear();
        changed();
    };
    return status && token.get() && h('p', { class: 'note' },
        status.may_write ? 'You are signed in with read and write access. ' : 'You are signed in with read-only access. ',
        h('button', { class: 'link', onclick: forget }, 'Sign out'));
}
