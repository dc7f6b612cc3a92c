import mermaidUrl from '@mermaid-js/tiny/dist/mermaid.tiny.js?url';
import { useData } from 'vitepress';
import { h, onMounted, ref, useId, watch } from 'vue';

/** A diagram shrinks to this share of its size to fit the page; beyond that it scrolls. */
const MIN_SCALE = 0.55;

let loading;

/** Loads Mermaid when the first diagram is shown. */
function loadMermaid() {
  loading ??= new Promise((resolve, reject) => {
    const script = document.createElement('script');
    Object.assign(script, { src: mermaidUrl, onload: () => resolve(window.mermaid), onerror: reject });
    document.head.append(script);
  });
  return loading;
}

/** Draws a Mermaid diagram in the current colour scheme. */
export default {
  props: { source: String },
  setup(props) {
    const { isDark } = useData();
    const container = ref();
    const id = useId();

    async function draw() {
      const mermaid = await loadMermaid();
      await document.fonts.ready;
      const fontFamily = getComputedStyle(document.body).fontFamily;
      mermaid.initialize({
        startOnLoad: false,
        theme: isDark.value ? 'dark' : 'neutral',
        fontFamily,
        themeVariables: { clusterBkg: 'transparent' },
      });
      const { svg } = await mermaid.render(`diagram-${id}`, props.source);
      const diagram = new DOMParser().parseFromString(svg, 'text/html').querySelector('svg');
      diagram.style.minWidth = `${MIN_SCALE * diagram.viewBox.baseVal.width}px`;
      container.value?.replaceChildren(diagram);
    }

    onMounted(() => watch(isDark, draw, { immediate: true }));
    return () => h('div', { class: 'diagram', tabindex: 0, ref: container });
  },
};
