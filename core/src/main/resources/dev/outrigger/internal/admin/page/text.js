// Numbers and times as people read them.

const UNITS = [['d', 86400], ['h', 3600], ['min', 60], ['s', 1]];

/** 7260 becomes "2 h 1 min". */
export function duration(seconds) {
    const rest = Math.max(0, Math.round(seconds));
    const first = UNITS.findIndex(([, size]) => rest >= size);
    if (first < 0) {
        return '0 s';
    }
    const [unit, size] = UNITS[first];
    const text = `${Math.floor(rest / size)} ${unit}`;
    const [smallerUnit, smallerSize] = UNITS[first + 1] ?? ['', 1];
    const smaller = Math.floor((rest % size) / smallerSize);
    return smallerUnit && smaller && rest / size < 10 ? `${text} ${smaller} ${smallerUnit}` : text;
}

/** Returns how long ago a time was: "3 h ago". */
export function ago(time) {
    const seconds = (Date.now() - new Date(time)) / 1000;
    const [unit, size] = UNITS.find(([, size]) => seconds >= size) ?? ['s', 1];
    return seconds < 60 ? 'just now' : `${Math.floor(seconds / size)} ${unit} ago`;
}

const DATE_TIME = new Intl.DateTimeFormat('en', {
    year: 'numeric', month: '2-digit', day: '2-digit', hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23', timeZoneName: 'short',
});

/**
 * Returns a time in the time zone of the reader, and names that zone: "2026-12-24 03:07:00 GMT+1". The node writes the times in its
 * messages in the same format, and the page shows both side by side.
 *
 * @param {string | null | undefined} time
 */
export function dateTime(time) {
    const { year, month, day, hour, minute, second, timeZoneName } =
        Object.fromEntries(DATE_TIME.formatToParts(new Date(time)).map(part => [part.type, part.value]));
    return `${year}-${month}-${day} ${hour}:${minute}:${second} ${timeZoneName}`;
}

/** Returns in how long a time will be: "in 3 h". */
export const until = time => `in ${duration(Math.max(0, (new Date(time) - Date.now()) / 1000))}`;

/** 1536000 becomes "1.5 MB". */
export function bytes(count) {
    const units = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];
    let value = count;
    let unit = 0;
    while (value >= 999.5 && unit < units.length - 1) {
        value /= 1000;
        unit++;
    }
    return `${value < 9.95 && unit ? value.toFixed(1) : Math.round(value)} ${units[unit]}`;
}

/** Returns "1 shard" or "4 shards". */
export const count = (number, noun) => `${number.toLocaleString('en')} ${noun}${number === 1 ? '' : 's'}`;

/**
 * Returns a message of the node with a period at its end, unless it has an end. Those of the host and of older versions may have none.
 *
 * @type {(message: string) => string}
 */
export const sentence = message => (/[.!?]$/.test(message) ? message : `${message}.`);
