// The health of a node as a colour and a word.

import { h } from './dom.js';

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
export function verdict({ status, ready, takesTraffic }) {
    if (!status && !ready) {
        return { tone: 'bad', title: 'No answer', reason: 'This node does not answer. Check that it is running, and that this browser can reach it. The page keeps trying.' };
    }
    if (status) {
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
    if (ready.ok && takesTraffic === false) {
        return { tone: REFUSES_TRAFFIC[0], title: REFUSES_TRAFFIC[1], reason: REFUSING };
    }
    return ready.ok
        ? { tone: 'good', title: 'Ready', reason: READY }
        : { tone: 'bad', title: 'Not ready', reason: UNREADY };
}
