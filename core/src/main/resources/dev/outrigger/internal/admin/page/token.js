// Asks for the token of the operator, if the node wants one.

import { token } from './api.js';
import { h } from './dom.js';

const MALFORMED = 'This token has a character that no token has, such as a curly quote or an invisible space. Copy it again from a plain text file.';

const EXPLANATIONS = {
    401: 'The node does not know this token. Check it for typing errors, and that it is a token of this node.',
    403: 'This token is valid, but has no read permission. Enter one that may read.',
};

/** Tells whether a request has failed for lack of the right token. */
export const isRefusal = error => error?.status in EXPLANATIONS;

/** Tells whether the node has refused to tell details. It is not asked again before there is another token. */
export const isRefused = ({ errors }) => isRefusal(errors.status);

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
        h('p', { id: 'token-note', role: 'status' }, token.isMalformed() ? MALFORMED
            : token.get() ? EXPLANATIONS[state.errors.status.status]
            : 'Enter an access token to see details. The browser keeps it until you close this tab.'));
}

/** Returns a button that forgets the token. It is there without a status too, since a proxy may fail because of the token. */
export function signOut(state, changed) {
    const { status, errors } = state;
    const forget = () => {
        token.clear();
        changed();
    };
    return token.get() && (status || (errors.status && !isRefused(state))) && h('p', { id: 'signed-in', class: 'note' },
        status && `You are signed in with ${status.may_write ? 'read and write' : 'read-only'} access. `,
        h('button', { class: 'link', onclick: forget }, 'Sign out'));
}
