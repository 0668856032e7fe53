// All checks of this node, and the last changes of health.

import { h } from './dom.js';
import { ago, bytes, count, dateTime } from './text.js';
import { word } from './verdict.js';

export const title = 'Checks';

/** Returns the document with the last changes, if the node has it. */
export const changes = ({ routes }, seconds) => (routes.includes('GET admin/transitions') ? { changes: { path: 'admin/transitions', seconds } } : {});

export const documents = state => ({ health: 'health?shards=false', ...changes(state) });

export function render({ health, changes: history, errors }) {
    if (!health) {
        return errors.health && h('p', { class: 'note word bad' }, errors.health.message);
    }
    const checks = Object.entries(health.checks);
    const failing = checks.filter(([, check]) => check.status !== 'healthy');
    const passing = checks.filter(([, check]) => check.status === 'healthy');
    return [
        failing.length > 0 && table('failing', 'Checks with a problem', failing),
        passing.length > 0 && h('details', { id: 'passing', open: failing.length === 0 },
            h('summary', {}, `${count(passing.length, 'check')} without a problem`),
            table('passing-checks', null, passing)),
        history && recentChanges('Recent changes', history.transitions.slice(-20)),
    ];
}

const table = (id, caption, checks) =>
    h('table', { id, class: 'cards' },
        caption && h('caption', {}, caption),
        h('thead', {}, h('tr', {}, ['Check', 'State', 'Details'].map(name => h('th', { scope: 'col' }, name)))),
        h('tbody', {}, checks.map(([name, check]) =>
            h('tr', { 'data-check': name },
                h('th', { scope: 'row' }, name),
                h('td', {}, state(check)),
                h('td', { class: 'wide' }, check.message ?? details(check), check.action && h('p', { class: 'next' }, check.action), stack(name, check))))));

/** Returns what a check that passes has measured, such as "usable 84 GB". */
const details = ({ details }) =>
    h('span', { class: 'soft' }, Object.entries(details ?? {})
        .filter(([, value]) => value !== '')
        .map(([name, value]) => (name.endsWith('_bytes') ? `${name.slice(0, -6)} ${bytes(value)}` : `${name.replaceAll('_', ' ')} ${value}`))
        .join(', '));

const state = check => (['hung', 'stale'].includes(check.status)
    ? h('span', { class: 'word bad' }, check.status)
    : word(check.status));

const stack = (name, { details }) =>
    details?.stack && h('details', { id: `stack-${name}` },
        h('summary', {}, 'Stack trace'),
        h('pre', { tabindex: '0' }, [details.stack].flat().join('\n')));

/** Returns the last changes for the overview, without the first result of each check. */
export function lastChanges(history) {
    const last = history?.transitions.filter(change => change.from !== 'unknown' || change.to !== 'healthy').slice(-5) ?? [];
    return last.length > 0 && h('details', { id: 'last-changes' },
        h('summary', {}, `The health of this node last changed ${ago(last.at(-1).time)}`),
        recentChanges(null, last));
}

const recentChanges = (caption, transitions) =>
    h('table', { id: 'changes', class: 'cards' },
        caption && h('caption', {}, caption),
        h('tbody', {}, transitions.reverse().map(change =>
            h('tr', {},
                h('td', { class: 'soft' }, h('time', { datetime: change.time, title: dateTime(change.time) }, ago(change.time))),
                h('th', { scope: 'row' }, change.subject === 'ready' ? 'readiness' : change.subject.replace('check:', '')),
                h('td', { class: 'wide' }, `${change.from} → ${change.to}`.replaceAll('_', ' '), change.reason && h('p', { class: 'soft' }, change.reason))))));
