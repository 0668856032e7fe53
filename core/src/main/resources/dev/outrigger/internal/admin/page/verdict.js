// The health of a node as a colour and a word.

import { h } from './dom.js';
import { isRefusal } from './token.js';

const VERDICTS = {
    healthy: ['good', 'Healthy'],
    degraded: ['warn', 'Degraded'],
    unhealthy: ['bad', 'Unhealthy'],
    error: ['bad', 'Unavailable'],
    unknown: ['unknown', 'Unknown'],
    silent: ['bad', 'No answer'],
    unreachable: ['bad', 'Unreachable'],
    down: ['bad', 'Down'],
    removed: ['bad', 'Removed'],
};

const NOT_READY = ['bad', 'Not ready'];
const REFUSES_TRAFFIC = ['bad', 'Refuses traffic'];
const RECOVERING = ['advice', 'Recovering'];
const MAINTENANCE = ['warn', 'In maintenance'];

// The sidecar only answers probes. It blocks no client, and the clients of a product such as Kafka never ask a probe.
const IN_MAINTENANCE = 'The probes tell load balancers to avoid this node. Clients that connect directly are not affected';
const UNREADY = 'This node is not ready for traffic';
const READY = 'This node is ready for traffic';
const REFUSING = 'This node refuses traffic, although it is ready: /health/quick tells load balancers to avoid it';

/** While a node starts or ends, its health says little. */
const STAGES = { starting: ['unknown', 'Starting'], draining: ['warn', 'Shutting down'], leave_failed: ['bad', 'Not ready'] };

/** Returns a verdict as a coloured word in a line. */
export function word(health) {
    const [tone, text] = VERDICTS[health] ?? VERDICTS.unknown;
    return h('span', { class: `word ${tone}` }, text);
}

/** Tells whether a recovery on this node is the only problem, also in its cluster. */
const isOnlyRecovering = ({ shards, health, cluster, problems = [] }) =>
    shards?.only_recovering && health === 'degraded' && problems.every(({ member }) => !cluster || member === cluster.self);

/** Returns colour, word and reason of the verdict on top of the page. */
export function verdict(state) {
    const { status, ready, errors, old } = state;
    if (old.includes('status') || old.includes('ready')) {
        return { tone: 'unknown', title: 'Not up to date', reason: 'The page asks the node only while its tab is visible.' };
    }
    return status ? ofStatus(status) : ready ? ofProbes(state) : withoutAnswer(errors);
}

function withoutAnswer({ status: error, ready }) {
    if (!error || (isRefusal(error) && !ready)) {
        return { tone: 'unknown', title: 'Loading…' };
    }
    return isRefusal(error) && isRefusal(ready)
        ? { tone: 'unknown', title: 'Not signed in' }
        : { tone: 'bad', title: 'No answer', reason: `${(isRefusal(error) ? ready : error).message} The page keeps trying.` };
}

function ofStatus(status) {
    const notReady = status.maintenance && status.health === 'healthy' ? MAINTENANCE : NOT_READY;
    const refuses = status.ready && status.takes_traffic === false;
    const health = refuses ? REFUSES_TRAFFIC : VERDICTS[status.health];
    const shown = STAGES[status.lifecycle] ?? (isOnlyRecovering(status) ? RECOVERING : status.ready || status.health === 'error' ? health : notReady);
    const [tone, title] = shown;
    const { headline } = status;
    const maintenance = status.maintenance && shown !== MAINTENANCE && 'This node is in maintenance';
    const traffic = status.maintenance ? IN_MAINTENANCE
        : !status.ready ? UNREADY
        : refuses ? REFUSING : status.health === 'healthy' && !headline ? '' : READY;
    const reason = [maintenance, traffic, status.short_message].filter(Boolean).join('. ');
    return headline && tone === 'good'
        ? { tone: 'warn', title: headline, reason: `All checks pass. ${reason}` }
        : { tone, title: [title, headline].filter(Boolean).join('. '), reason };
}

/** Never green: the probes do not tell of the cluster, or that data may be lost. */
function ofProbes({ ready, takesTraffic, health, errors }) {
    if (!ready.ok) {
        return { tone: 'bad', title: 'Not ready', reason: UNREADY };
    }
    if (takesTraffic === false) {
        return { tone: REFUSES_TRAFFIC[0], title: REFUSES_TRAFFIC[1], reason: REFUSING };
    }
    const failing = Object.entries(health?.checks ?? {}).filter(([, check]) => !['healthy', 'unknown'].includes(check.status)).map(([name]) => name);
    const more = isRefusal(errors.status) ? 'Sign in to see' : 'Its status cannot be read, so the page does not know';
    return failing.length > 0 || health?.status === 'degraded'
        ? { tone: 'warn', title: 'Degraded', reason: `${READY}. ${failing.length > 0 ? `Failing: ${failing.join(', ')}. ` : ''}${more} what is wrong` }
        : { tone: 'unknown', title: 'Ready', reason: `${READY}. ${more} whether all is well` };
}
