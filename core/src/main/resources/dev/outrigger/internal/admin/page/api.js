// Calls the routes of the sidecar. Addresses are relative to this file, because a proxy may add a prefix to all paths.

const ROOT = new URL('../', import.meta.url);
const TOKEN = 'outrigger-token';

/** The prefix of the paths of the admin API, such as "api/v1/". */
export const ADMIN = `${document.body.dataset.admin}/`.slice(1);

/** An answer that is not the wanted one. The status is 0 if the node did not answer. */
export class ApiError extends Error {
    constructor(status, message) {
        super(message);
        this.status = status;
    }
}

/** The token is kept until the tab is closed. */
export const token = {
    get: () => sessionStorage.getItem(TOKEN) ?? '',
    set: value => sessionStorage.setItem(TOKEN, value),
    clear: () => sessionStorage.removeItem(TOKEN),
    /** A browser refuses to send a request whose header has a character such as a curly quote. */
    isMalformed: () => /[^ -~]/.test(token.get()),
};

/**
 * Sends a request and returns the response, whatever its status is.
 *
 * @param seconds how long to wait: a process that hangs still accepts connections
 */
export async function request(path, options = {}, seconds = 90) {
    const headers = { Accept: 'application/json', ...options.headers };
    if (token.get() && !token.isMalformed()) {
        headers.Authorization = `Bearer ${token.get()}`;
    }
    try {
        return await fetch(new URL(path, ROOT), { ...options, headers, signal: AbortSignal.timeout(seconds * 1000) });
    } catch {
        throw new ApiError(0, 'This node does not answer. Check that it is running, and that this browser can reach it.');
    }
}

/** Returns the document of a response. Probes answer 503 with a document too; only an error document is thrown. */
export async function read(response) {
    if (response.status === 204) {
        return {};
    }
    const body = await response.json().catch(() => ({ error: `The answer has the status ${response.status}, and is not from the node. Check any proxy in front of it.` }));
    if (typeof body.error === 'string') {
        throw new ApiError(response.status, body.error);
    }
    return body;
}

/** Gets a JSON document. */
export const get = async (path, seconds) => read(await request(path, {}, seconds));

/** Sends a request that changes something. */
export const send = async (method, path, body) =>
    read(await request(path, {
        method,
        headers: body && { 'Content-Type': 'application/json' },
        body: body && JSON.stringify(body),
    }));

/** Reads the documents of the page again. */
export const readAgain = () => dispatchEvent(new Event('readagain'));

/** Shows a change of a view's own state, and reads nothing that is not due. */
export const showAgain = () => dispatchEvent(new Event('showagain'));
