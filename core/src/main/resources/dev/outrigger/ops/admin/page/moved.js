// Where the routes of the library are that have given way to routes of the host. All other files use the usual paths.

/** @typedef {{ kind: string, from: string, to: string }} Renamed a route is named as in "GET /api/v1/replacement" */

/** @type {{ method: string, from: string[], to: string[] }[]} */
let moves = [];

/** @type {(route: string) => string[]} */
const segmentsOf = route => route.split('/').slice(1);

/** @type {(segment: string) => boolean} */
const isParameter = segment => segment.startsWith('{');

/**
 * Takes the moves from each status, since the node may restart with other routes while the page is open. Without a status the last ones stay.
 *
 * @type {(status?: { renamed?: Renamed[] }) => void}
 */
export function noteMoves(status) {
    if (status) {
        moves = (status.renamed ?? [])
            .filter(({ kind }) => kind === 'route')
            .map(({ from, to }) => ({ method: from.split(' ')[0], from: segmentsOf(from), to: segmentsOf(to) }));
    }
}

/**
 * Returns the usual names of the routes that have moved, such as "GET api/v1/replacement".
 *
 * @type {() => string[]}
 */
export const movedRoutes = () => moves.map(({ method, from }) => `${method} ${from.join('/')}`);

/**
 * Returns the path that reaches a route of the library on this node. Neither path begins with a slash, and both have the same query.
 *
 * @type {(method: string, path: string) => string}
 */
export function inEffect(method, path) {
    const [plain] = path.split('?');
    const segments = plain.split('/');
    const move = moves.find(each => each.method === method && each.from.length === segments.length
        && each.from.every((segment, index) => isParameter(segment) || segment === segments[index]));
    return move
        ? move.to.map(segment => (isParameter(segment) ? segments[move.from.indexOf(segment)] : segment)).join('/') + path.slice(plain.length)
        : path;
}
