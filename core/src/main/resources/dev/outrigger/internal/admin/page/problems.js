// What is wrong, on which member, and what to do about it.

import { ADMIN } from './api.js';
import { h } from './dom.js';
import { pagesOfMembers } from './members.js';
import { count, dateTime, duration } from './text.js';

/** More would push the rest from the first screen of a phone. */
const SHOWN = 2;

/** Shows the first problems. Those after them are often their consequences. */
export function problems(state) {
    const groups = grouped(state.status?.problems ?? namesOnly(state.ready));
    const items = groups.map(group => problem(group, helpfulView(state, group)));
    return [
        items.length > 0 && h('ul', { id: 'problems', class: 'problems', 'aria-label': 'Problems' }, items.slice(0, SHOWN)),
        items.length > SHOWN && h('details', { id: 'more-problems' },
            h('summary', {}, count(items.length - SHOWN, 'more problem')),
            h('ul', { class: 'problems' }, items.slice(SHOWN))),
    ];
}

/** Without a token the node tells names only. */
const namesOnly = ready => (ready?.reasons ?? []).map(reason => ({ reason: '', message: reason }));

/** Returns the message that follows the names of several members: "n2, n3 do not answer". */
function plural({ reason, message, cause }) {
    if (reason === 'no_answer') {
        return cause ? `do not answer, because ${cause}` : 'do not answer';
    }
    return reason === 'unreachable' ? 'are unreachable' : message;
}

/** Joins the same problem of several members. */
function grouped(list) {
    const groups = new Map();
    for (const each of list) {
        const key = JSON.stringify([each.reason, each.message, each.action]);
        const group = groups.get(key) ?? { ...each, members: [], problems: [] };
        group.problems.push(each);
        group.members.push(each.member);
        groups.set(key, group);
    }
    return [...groups.values()].map(group => (group.members.length > 1 ? { ...group, message: plural(group) } : group));
}

function problem({ members, problems, reason, message, action, link }, view) {
    const names = members.filter(Boolean).join(', ');
    const subject = reason.match(/^(?:check:|gate:|(?=shards$))(.*)/)?.[1];
    // A message may have many sentences, of which only the first is a heading.
    const end = message.indexOf('. ') + 1 || message.length;
    const [first, rest] = [message.slice(0, end), message.slice(end)];
    return h('li', { 'data-problem': `${names} ${reason}` },
        h('h2', {}, names && h('b', {}, `${names} `), subject ? `${subject}: ${first}` : first, rest && h('span', {}, rest)),
        beginnings(problems),
        action && h('p', { class: 'next' }, members.length > 1 && 'For each: ', action,
            link && [' ', h('a', { href: link }, 'More')],
            view && [' ', h('a', { href: view.address }, view.name)]));
}

/** Tells since when a problem exists, for each member if they differ. The node says if it may be older than it knows. */
function beginnings(problems) {
    const known = problems.filter(each => each.since);
    const isSame = known.length === problems.length
        && known.every(each => each.since_exact === known[0].since_exact && Math.abs(new Date(each.since) - new Date(known[0].since)) < 5000);
    return (isSame ? known.slice(0, 1) : known.slice(0, 3)).map(({ member, since, since_exact: isExact }) =>
        h('p', { class: 'since' }, !isSame && `${member}: `, isExact ? 'since ' : 'at least since ',
            h('time', { datetime: since }, dateTime(since)), ' ', h('span', { class: 'fit' }, `(${duration((Date.now() - new Date(since)) / 1000)})`)));
}

/** Returns the view that helps: that of the checks or the shards on the page of the member, or that of the backups. */
function helpfulView({ status, routes, connections }, { members: [member], reason }) {
    const self = status?.cluster?.self;
    const page = member && self && member !== self ? pagesOfMembers(connections)[member] : '';
    if (reason.startsWith('check:') && page !== undefined) {
        return { address: `${page}#/checks`, name: 'Show the check' };
    }
    if (reason === 'shards' && status?.shards?.named) {
        return page !== undefined ? { address: `${page}#/shards`, name: 'Show the shards' } : null;
    }
    const isRestorable = ['shards', 'missing_shards'].includes(reason) && routes.includes(`GET ${ADMIN}backups`);
    return isRestorable ? { address: '#/backups', name: 'Show the backups' } : null;
}
