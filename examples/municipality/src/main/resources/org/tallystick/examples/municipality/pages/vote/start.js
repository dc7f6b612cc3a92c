// The entry of vote.html. It is small and in old syntax, so that the code leaves the address before the rest has loaded,
// and also in a browser that cannot run the rest. That browser keeps the words of vote.html.

// One promise for all, so that a second address that arrives during the loading comes second.
const loading = import('./page.js');

/** Removes the fragment from the address bar and from the back button's list, and gives it to the page. */
function takeFragment() {
  const fragment = location.hash;
  history.replaceState(null, '', location.pathname);
  loading.then((page) => page.begin(fragment));
}

// The only thing that the page needs and iOS 15 lacks.
if (!AbortSignal.timeout) {
  AbortSignal.timeout = (millis) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), millis);
    return controller.signal;
  };
}

takeFragment();
addEventListener('hashchange', takeFragment);
