// What may be an accident, such as a shrunk table, and the button that says it is none.

import { ADMIN, readAgain, send } from './api.js';
import { may } from './catalog.js';
import { confirm } from './confirm.js';
import { h } from './dom.js';

/** @typedef {{ reason: string, location: string | null, table: string | null, message: string }} Finding */
/** @typedef {import('./catalog.js').State} State */

const ROUTE = 'acknowledgements';

export const documents = { findings: `${ADMIN}${ROUTE}` };

/** @type {Record<string, string>} What an acknowledgement does. */
const EFFECTS = {
    'stricter-rule': 'Do this only if the present retention rule is the one that you want. It then deletes what only the earlier rule has kept.',
    'shrunk-table': 'Do this only if no data of this table is missing. The retention rule may then delete the backups from before it shrank.',
    'replaced-table': 'Do this only if you need nothing from the table as it was before the restore. The node then removes it from its disk.',
    'missing-backup': 'Do this only if the backup is gone for good. If its volume is merely not mounted, mount it instead.',
    'missing-schedule': 'Do this only if this node is to make no scheduled backups.',
    'missing-signing-key': 'Do this only if the backups of this node are to be unsigned.',
};

/** @type {(state: State) => Element | undefined} */
export function findings(state) {
    const { findings: all = [], omitted = 0 } = state.findings ?? {};
    return all.length === 0 ? undefined : h('section', { id: 'findings', class: 'callout advice', 'aria-labelledby': 'findings-title' },
        h('h2', { id: 'findings-title' }, 'Is this intended?'),
        all.map(finding => h('p', { 'data-finding': [finding.reason, finding.location, finding.table].join(' ') }, finding.message, ' ',
            may(state, 'POST', ROUTE) && h('button', { class: 'link', onclick: () => acknowledge(finding) }, 'Acknowledge…'))),
        omitted > 0 && h('p', {}, `${omitted} more are not shown.`));
}

/** @param {Finding} finding */
function acknowledge({ reason, location, table }) {
    const body = { reasons: [reason], ...(location && { location }), ...(table && { table_names: [table] }) };
    confirm({
        title: 'Acknowledge this finding?',
        plan: async () => {
            /** @type {{ acknowledged: Finding[] }} */
            const { acknowledged } = await send('POST', `${ADMIN}${ROUTE}?dry_run=true`, body);
            return acknowledged.length === 0 ? { effects: 'This finding has ended already.' } : {
                effects: [...acknowledged.map(finding => finding.message), EFFECTS[reason]].join(' '),
                act: async () => {
                    await send('POST', `${ADMIN}${ROUTE}`, body);
                    readAgain();
                },
            };
        },
        word: 'accept',
        verb: 'Acknowledge',
    });
}
