// Creates elements, and replaces only those that have changed, so that focus, selection and open details stay.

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

/** Shows elements in a container. Details stay open or closed, also if they move. */
export function show(container, ...elements) {
    const wanted = elements.flat(3).filter(Boolean);
    for (const details of wanted.flatMap(element => withDescendants(element, 'details[id]'))) {
        details.open = document.getElementById(details.id)?.open ?? details.open;
    }
    replaceChanged(container, wanted);
}

const withDescendants = (element, selector) => [...(element.matches(selector) ? [element] : []), ...element.querySelectorAll(selector)];

function replaceChanged(container, wanted) {
    wanted.forEach((element, i) => {
        const old = container.children[i];
        if (old) {
            update(old, element);
        } else {
            container.append(element);
        }
    });
    while (container.children.length > wanted.length) {
        container.lastElementChild.remove();
    }
}

function update(old, element) {
    if (old.isEqualNode(element)) {
        // Buttons that look the same may act on other data now.
        const buttons = withDescendants(element, 'button');
        withDescendants(old, 'button').forEach((button, i) => {
            button.onclick = buttons[i].onclick;
        });
        return;
    }
    const sameBox = old.cloneNode(false).isEqualNode(element.cloneNode(false));
    if (sameBox && hasOnlyElements(old) && hasOnlyElements(element)) {
        replaceChanged(old, [...element.children]);
    } else {
        old.replaceWith(element);
    }
}

const hasOnlyElements = element => element.children.length > 0 && element.children.length === element.childNodes.length;
