// The entry of vote.html. It is small and in old syntax, so that the code leaves the address before the rest has loaded,
// and also in a browser that cannot run the rest. That browser keeps the words of vote.html.

/** Returns the fragment, and removes it from the address bar and from the back button's list. */
function takeFragment() {
  const fragment = location.hash;
  history.replaceState(null, '', location.pathname);
  return fragment;
}

/** @param {string} fragment */
function open(fragment) {
  import('./page.js').then((page) => page.begin(fragment));
}

// The only thing that the page needs and iOS 15 lacks.
if (!AbortSignal.timeout) {
  AbortSignal.timeout = (millis) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), millis);
    return controller.signal;
  };
}

open(takeFragment());
addEventListener('hashchange', () => open(takeFragment()));
