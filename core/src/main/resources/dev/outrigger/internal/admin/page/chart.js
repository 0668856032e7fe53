// Draws a series as a line with the area below it.

import { h } from './dom.js';
import { duration } from './text.js';

const WIDTH = 300;
const HEIGHT = 56;

/** After a longer pause between two points, nobody has looked, and the line has a gap. */
const MAX_STEP_MILLIS = 30000;

export function chart({ title, last, current, points, format }) {
    const values = points.map(point => point.value);
    const max = Math.max(...values);
    const start = points[0].time;
    const span = points.at(-1).time - start;
    const runs = [];
    points.forEach(({ time, value }, i) => {
        if (i === 0 || time - points[i - 1].time > MAX_STEP_MILLIS) {
            runs.push([]);
        }
        runs.at(-1).push([round(((time - start) / span) * WIDTH), round(HEIGHT - 1 - (value / (max || 1)) * (HEIGHT - 4))]);
    });
    const description = `${format(Math.min(...values))} to ${format(max)} in ${current == null ? '' : 'the last '}${duration(span / 1000)}`;
    return h('figure', { class: 'chart' },
        h('figcaption', { title: last?.name }, h('span', {}, title), h('b', {}, current == null ? '–' : format(current))),
        h('svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', role: 'img', 'aria-label': description },
            h('path', { class: 'area', d: runs.map(run => `M${run[0][0]},${HEIGHT}L${run.join('L')}V${HEIGHT}Z`).join('') }),
            h('path', { class: 'line', d: runs.map(run => `M${run.join('L')}`).join('') })),
        h('small', {}, description));
}

const round = value => Math.round(value * 10) / 10;
