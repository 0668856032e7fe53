// What operators ask first: which member may be restarted, and how old are the backups?

import { h } from './dom.js';
import { ago, until } from './text.js';

const BACKUPS = '#/backups';
const PROOFS = { restore: 'a restore', reading: 'reading every byte' };

export const facts = ({ status, safety, backups }) =>
    h('dl', { id: 'facts' },
        fact('May be restarted', ...restart(status, safety)),
        backups && fact('Last good backup', ...lastGood(backups)),
        backups && fact('Last proven backup', ...lastProven(backups)));

const fact = (name, value, note, link) =>
    h('div', {},
        h('dt', {}, name),
        h('dd', {}, h('b', {}, link ? h('a', { href: link }, value) : value), note && h('small', {}, note)));

function restart({ cluster }, safety) {
    const nodes = cluster?.nodes ?? [];
    if (nodes.length < 2) {
        return safety && !safety.safe ? ['Not now', safety.problems?.[0]?.message] : ['Yes', 'this node may go down'];
    }
    const names = list => list.map(node => node.address).join(', ');
    const safe = nodes.filter(node => node.restart_safe);
    return safe.length === nodes.length
        ? ['Any member', 'one at a time']
        : [names(safe) || 'None now', `keep ${names(nodes.filter(node => node.answers && !node.restart_safe))} running`];
}

function lastGood({ backups, next_backup_at: next, latest_failure: failure, latest_failure_at: at }) {
    const good = backups.find(backup => backup.status === 'completed');
    const schedule = next ? `next ${until(next)}` : 'none is scheduled';
    return [good ? `made ${ago(good.timestamp)}` : 'None', failure ? `${schedule}. The latest, ${ago(at)}, ${failure}` : schedule, BACKUPS];
}

function lastProven({ backups }) {
    const proven = backups.find(backup => backup.proven_at); // The newest comes first.
    return proven
        ? [`made ${ago(proven.timestamp)}`, `“${proven.backup_id}”, tested ${ago(proven.proven_at)} by ${PROOFS[proven.proven_by]}`, BACKUPS]
        : ['Never', 'no rehearsal yet', BACKUPS];
}
