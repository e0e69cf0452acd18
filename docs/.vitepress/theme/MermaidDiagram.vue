<script>
import mermaidUrl from "@mermaid-js/tiny/dist/mermaid.tiny.js?url";

let loading;

/** Loads the prebuilt script once. Bundling Mermaid would double the build time. */
const loadMermaid = () =>
  (loading ??= new Promise((onload, onerror) =>
    document.head.append(Object.assign(document.createElement("script"), { src: mermaidUrl, onload, onerror })),
  ).then(() => window.mermaid));
</script>

<script setup>
import { useData } from "vitepress";
import { onMounted, ref, useId, watch } from "vue";

const { source } = defineProps({ source: String });
const { isDark } = useData();
const id = useId();
const svg = ref("");

async function render() {
  const mermaid = await loadMermaid();
  const theme = isDark.value ? "dark" : "neutral";
  mermaid.initialize({ startOnLoad: false, theme });
  svg.value = (await mermaid.render(`${id}-${theme}`, decodeURIComponent(source))).svg;
}

onMounted(render);
watch(isDark, render);
</script>

<template>
  <figure class="diagram" v-html="svg" />
</template>
