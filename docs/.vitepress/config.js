import { slug } from "github-slugger";
import { defineConfig } from "vitepress";
import { pageOf, repositoryLinks, sidebar } from "./links.js";

function mermaidFences(markdown) {
  const renderFence = markdown.renderer.rules.fence;
  markdown.renderer.rules.fence = (tokens, index, ...rest) =>
    tokens[index].info === "mermaid"
      ? `<MermaidDiagram source="${encodeURIComponent(tokens[index].content)}" />`
      : renderFence(tokens, index, ...rest);
}

/** Pages outside docs/ cannot resolve Vue. The server bundle can, because it runs from docs/. */
const externalVue = {
  name: "external-vue",
  enforce: "pre",
  resolveId: (id, _, { ssr }) => (ssr && /^vue($|\/)/.test(id) ? { id, external: true } : null),
};

export default defineConfig({
  title: "WineMall",
  description: "Spring Boot microservices with an orchestrated saga over Kafka, for flash sales of wine",
  base: process.env.DOCS_BASE,
  // The contributing guide, the changelog and the deployment guides are outside docs/.
  srcDir: "..",
  srcExclude: ["**/target/**", "**/src/**", "deploy/compose/*/**"],
  rewrites: pageOf,
  outDir: "target/site",
  cacheDir: "target/cache",
  ignoreDeadLinks: "localhostLinks",
  markdown: {
    // GitHub's anchors, which DocumentsTest checks.
    anchor: { slugify: (heading) => slug(heading) },
    attrs: { disable: true },
    languageAlias: { caddy: "nginx", haproxy: "nginx" },
    config: (markdown) => markdown.use(repositoryLinks).use(mermaidFences),
  },
  vite: { plugins: [externalVue] },
  themeConfig: {
    nav: [
      { text: "Get started", link: "/getting-started/quick-start" },
      { text: "Architecture", link: "/concepts/architecture" },
      { text: "API", link: "/reference/http-api" },
      { text: "Changelog", link: "/CHANGELOG" },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search: {
      provider: "local",
      options: {
        detailedView: true,
        // These functions are sent to the browser as text, so they cannot use other declarations.
        miniSearch: {
          options: {
            processTerm: (term) =>
              /^(a|an|can|do|does|how|i|is|my|of|the|to|what|why|winemall)$/i.test(term) ? null : term.toLowerCase(),
          },
          searchOptions: { boostDocument: (id) => (/\/(decisions\/|CHANGELOG)/.test(id) ? 0.4 : 1) },
        },
      },
    },
  },
});
