// Learns of a change of the node's health at once, while somebody looks at the page.

import { request } from './api.js';

const WAIT_SECONDS = 30;

const pause = seconds => new Promise(resolve => setTimeout(resolve, seconds * 1000));

const visible = () =>
    document.hidden
        ? new Promise(resolve => document.addEventListener('visibilitychange', resolve, { once: true }))
        : Promise.resolve();

/** Calls a task after each change. The node holds the request until then, without a thread. */
export async function onVerdictChange(task) {
    let tag = null;
    for (;;) {
        await visible();
        try {
            const headers = tag ? { 'If-None-Match': tag, Prefer: `wait=${WAIT_SECONDS}` } : {};
            const response = await request('health?shards=false', { headers });
            await response.text();
            if (tag && response.status !== 304) {
                task();
            }
            tag = response.headers.get('ETag');
        } catch {
            if (tag) {
                task(); // The process may have ended.
            }
            tag = null;
        }
        await pause(tag ? 0.2 : 2);
    }
}
