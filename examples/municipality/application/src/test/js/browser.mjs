// The globals that the modules of a page read as they load. A test imports this before them.

/** @type {Map<string, string>} */
const stored = new Map();

const globals = {
  navigator: { language: 'en-GB' },
  localStorage: {
    getItem: (/** @type {string} */ key) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
    removeItem: stored.delete.bind(stored),
  },
};

for (const [name, value] of Object.entries(globals)) {
  Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
}
