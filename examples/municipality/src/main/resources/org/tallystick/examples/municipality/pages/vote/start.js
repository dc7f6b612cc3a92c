// Entry point of vote.html. It is small and uses legacy syntax, so that the voting code is removed from the URL before
// the rest loads, even in a browser that cannot run the rest. Such a browser keeps showing the static text of
// vote.html.

// One shared promise, so that a second URL that arrives during loading is handled in order.
const loading = import('./page.js');

/** Removes the fragment from the address bar and the session history, and passes it to the page. */
function takeFragment() {
  const fragment = location.hash;
  history.replaceState(null, '', location.pathname);
  loading.then((page) => page.begin(fragment));
}

// Polyfill for the only required feature that iOS 15 lacks.
if (!AbortSignal.timeout) {
  AbortSignal.timeout = (millis) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), millis);
    return controller.signal;
  };
}

takeFragment();
addEventListener('hashchange', takeFragment);
