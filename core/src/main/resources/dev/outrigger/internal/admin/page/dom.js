// Creates elements, and changes only what differs, so that focus, selection and open details stay.

const SVG = ['svg', 'path', 'line', 'text'];
const SCRIPT = /^(javascript|vbscript|data):$/;
const TEXT_ATTRIBUTES = ['title', 'aria-label'];
const INVISIBLE = /(?![\t\n\r])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/**
 * Escapes the characters that hide or reorder text, as the backup tool does. With them, one name could look like another.
 *
 * @param {string} text
 * @returns {string}
 */
export const printable = text =>
    text.replace(INVISIBLE, found => found.split('').map(unit => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`).join(''));

/** Creates an element: h('a', { href: '#/checks' }, 'Checks'). Texts are never read as HTML, and are made printable. */
export function h(tag, attributes = {}, ...children) {
    const element = SVG.includes(tag)
        ? document.createElementNS('http://www.w3.org/2000/svg', tag)
        : document.createElement(tag);
    for (const [name, value] of Object.entries(attributes)) {
        if (name.startsWith('on')) {
            element[name] = value;
        } else if (value !== false && value != null) {
            const text = value === true ? '' : String(value);
            element.setAttribute(name, TEXT_ATTRIBUTES.includes(name) ? printable(text) : text);
        }
    }
    // Addresses come from hosts and other members. The browser has parsed this one, so no spelling hides its scheme.
    if (SCRIPT.test(element.protocol)) {
        element.removeAttribute('href');
    }
    const shown = children.flat(3).filter(child => child != null && child !== false && child !== '');
    element.append(...shown.map(child => (child instanceof Node ? child : printable(String(child)))));
    return element;
}

/**
 * Shows elements in a container. Details stay open or closed, also if they move. The focus stays too. If its element is gone, it goes to the
 * beginning of the content.
 */
export function show(container, ...elements) {
    const wanted = elements.flat(3).filter(Boolean);
    for (const details of wanted.flatMap(element => withDescendants(element, 'details[id]'))) {
        details.open = document.getElementById(details.id)?.open ?? details.open;
    }
    const focused = document.activeElement;
    updateChildren(container, wanted);
    if (document.activeElement !== focused) {
        (focused.isConnected ? focused : document.getElementById('main')).focus({ preventScroll: true });
    }
}

const withDescendants = (element, selector) => [...(element.matches(selector) ? [element] : []), ...element.querySelectorAll(selector)];

/**
 * Returns what makes a node the same as an earlier one. A row keeps to its id or its data attributes, and a button to its name, so that the
 * focus never comes to rest on another action.
 */
function keyOf(node) {
    if (node.nodeType === Node.TEXT_NODE) {
        return '';
    }
    const name = node.localName === 'button' ? node.getAttribute('aria-label') ?? node.textContent : node.getAttribute('href');
    return JSON.stringify([node.localName, node.id, node.dataset, name ?? (Object.keys(node.dataset).length > 0 || node.classList[0])]);
}

function updateChildren(parent, wanted) {
    const unused = new Map();
    for (const child of parent.childNodes) {
        const key = keyOf(child);
        unused.set(key, unused.get(key) ?? []).get(key).push(child);
    }
    const children = wanted.map(node => {
        const old = unused.get(keyOf(node))?.shift();
        return old ? update(old, node) : node;
    });
    [...unused.values()].flat().forEach(child => child.remove());
    let next = parent.firstChild;
    for (const child of children) {
        if (child === next) {
            next = next.nextSibling;
        } else {
            parent.insertBefore(child, next);
        }
    }
}

function update(old, node) {
    if (old.nodeType === Node.TEXT_NODE) {
        if (old.data !== node.data) {
            old.data = node.data;
        }
        return old;
    }
    old.getAttributeNames().filter(name => !node.hasAttribute(name)).forEach(name => old.removeAttribute(name));
    [...node.attributes].filter(({ name, value }) => old.getAttribute(name) !== value).forEach(({ name, value }) => old.setAttribute(name, value));
    // A button that looks the same may act on other data now.
    old.onclick = node.onclick;
    old.onsubmit = node.onsubmit;
    updateChildren(old, [...node.childNodes]);
    return old;
}
