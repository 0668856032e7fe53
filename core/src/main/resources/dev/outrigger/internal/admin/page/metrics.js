// Samples metrics and keeps their history in this browser, also over a reload. The node keeps none.

import { request, token } from './api.js';
import { bytes } from './text.js';

const MAX_AGE_MILLIS = 3600 * 1000;

/** The beginning of the keys under which the browser stores the points. */
const KEY = `outrigger ${location.pathname} `;

const number = value => value.toLocaleString('en', { maximumFractionDigits: value < 10 ? 2 : 0 });

const percent = value => `${(value * 100).toFixed(1)} %`;

/** Returns "Process CPU" for process_cpu_seconds_total. A word without a vowel is an abbreviation. */
function titleOf(name) {
    const words = name.replace(/(_seconds|_bytes)?(_total)?$/, '').split(/[_:]+/).map(word => (/^([^aeiouy]+|cpu|io)$/.test(word) ? word.toUpperCase() : word));
    return words.join(' ').replace(/^./, first => first.toUpperCase());
}

/** The name of a metric ends with its unit. */
function formatOf(name) {
    if (name.endsWith('_seconds_total')) {
        return percent; // seconds per second
    }
    const format = /_bytes(_total)?$/.test(name) ? bytes : value => number(value) + (name.endsWith('_seconds') ? ' s' : '');
    return name.endsWith('_total') ? value => `${format(value)}/s` : format;
}

/**
 * A metric whose samples add up to the value of a chart.
 *
 * @typedef {object} Metric
 * @property {string} name
 * @property {string} [label] only samples with this label count
 * @property {number} [scale] converts its unit to that of the chart
 */

/**
 * What is drawn. Each registry has its own names for the metrics of the JVM, and so has JmxSource. A node may have several of them, and the first one counts.
 * A rate is the growth per second.
 */
const SERIES = [
    {
        title: 'Heap',
        metrics: [
            { name: 'jvm_memory_bytes_used', label: 'area="heap"' },
            { name: 'jvm_memory_used_bytes', label: 'area="heap"' },
            { name: 'java_lang_heap_memory_usage_used' },
        ],
        format: bytes,
    },
    {
        title: 'Time in GC',
        metrics: [{ name: 'jvm_gc_collection_seconds_sum' }, { name: 'jvm_gc_pause_seconds_sum' }, { name: 'java_lang_collection_time', scale: 0.001 }],
        rate: true,
        format: percent,
    },
    ...document.body.dataset.charts.split(' ').filter(Boolean).map(name => ({
        title: titleOf(name),
        metrics: [{ name }],
        rate: name.endsWith('_total'),
        format: formatOf(name),
    })),
].map(series => ({ ...series, points: [], last: null, current: null }));

const QUERY = SERIES.flatMap(series => series.metrics).map(({ name }) => `name[]=${name}`).join('&');

/** Returns the series that the node has. */
export const history = () => SERIES.filter(series => series.points.length > 1);

/** Counts the processes and sign-ins that have ended, so that a late answer is dropped. */
let generation = 0;

/** Returns the document of the current values, if the node has metrics. Reading it adds a point to each series. */
export const samples = ({ status, routes }, options) =>
    (routes.includes('GET metrics') ? { metrics: { path: 'metrics', seconds: 5, read: () => sample(status.node_id), ...options } } : {});

/** Asks the node for the current values. */
export async function sample(node) {
    const asked = generation;
    const response = await request(`metrics?${QUERY}`, { headers: { Accept: 'text/plain' } }).catch(() => null);
    const text = response?.ok ? await response.text().catch(() => '') : '';
    const lines = text.split('\n').filter(line => !line.startsWith('#'));
    if (asked === generation) {
        SERIES.forEach(series => withHistory(series, `${KEY}${node} ${series.metrics[0].name}`, () => add(series, lines)));
    }
    return true;
}

/** The points stay as history, but none is the current value, and no rate is computed from them. */
export function forgetCurrentValues() {
    generation++;
    SERIES.forEach(series => Object.assign(series, { last: null, current: null }));
}

/** Forgets the points that were read with a token. */
export function forgetHistory() {
    SERIES.forEach(series => Object.assign(series, { points: [] }));
    Object.keys(sessionStorage).filter(key => key.startsWith(KEY)).forEach(key => sessionStorage.removeItem(key));
}

/** Continues the points of an earlier visit, and stores them. What needs a token is kept no longer than the tab. */
function withHistory(series, key, change) {
    const storage = () => (token.get() ? sessionStorage : localStorage);
    try {
        series.points = series.points.length > 0 ? series.points : [...JSON.parse(storage().getItem(key) ?? '[]')];
    } catch {
        // The chart begins now.
    }
    change();
    series.points = series.points.filter(point => Math.abs(Date.now() - point?.time) < MAX_AGE_MILLIS);
    try {
        storage().setItem(key, JSON.stringify(series.points));
    } catch {
        // The storage is full or forbidden.
    }
}

/**
 * Returns the values of the samples of a metric.
 *
 * @param {Metric} metric
 * @param {string[]} lines
 * @returns {number[]}
 */
const valuesOf = ({ name, label = '', scale = 1 }, lines) => lines
    .filter(line => (line.startsWith(`${name}{`) || line.startsWith(`${name} `)) && line.includes(label))
    .map(line => scale * Number(line.slice(line.lastIndexOf('}') + 1).trim().split(' ').at(line.includes('}') ? 0 : 1)));

function add(series, lines) {
    series.current = null;
    const metric = series.metrics.find(candidate => valuesOf(candidate, lines).length > 0);
    if (!metric) {
        return;
    }
    const now = { name: metric.name, time: Date.now(), value: valuesOf(metric, lines).reduce((sum, value) => sum + value, 0) };
    const before = series.last;
    series.last = now;
    if (series.rate && before?.name !== now.name) {
        return;
    }
    const value = series.rate ? Math.max(0, ((now.value - before.value) * 1000) / (now.time - before.time)) : now.value;
    series.current = value;
    series.points.push({ time: now.time, value });
}
