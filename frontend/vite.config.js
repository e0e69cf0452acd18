import { cpSync, globSync, rmSync, writeFileSync } from "node:fs";
import { defineConfig } from "vitest/config";
import { devServer } from "./src/main/build/devServer.js";
import { licences } from "./src/main/build/licences.js";

const SOURCES = "src/main/web";

/** The gateway's `Bundle` reads this directory. */
const BUNDLE = "target/bundle";

/** The local mall serves this page, which is never shipped in an image. */
const FAULTS = "target/faults";

/** Each app is built by itself, or the code that they share would be cut into many small files. */
const app = (name, source) => ({
  consumer: "client",
  build: {
    outDir: BUNDLE,
    manifest: `${name}.json`,
    sourcemap: true,
    rolldownOptions: {
      input: { [name]: `${SOURCES}/${name}/${source}` },
      output: { postBanner: "/*! See licenses.txt */" },
    },
  },
});

const apps = {
  storefront: app("storefront", "index.tsx"),
  console: app("console", "index.tsx"),
  payment: app("payment", "index.tsx"),
  waitlist: app("waitlist", "index.ts"),
  faults: {
    consumer: "client",
    build: {
      outDir: FAULTS,
      rolldownOptions: {
        input: `${SOURCES}/faults/index.tsx`,
        output: { codeSplitting: false, entryFileNames: "faults.js", assetFileNames: "faults.css" },
      },
    },
  },
};

async function buildApp(builder) {
  rmSync(BUNDLE, { recursive: true, force: true });
  for (const name of Object.keys(apps)) await builder.build(builder.environments[name]);
  for (const file of globSync(["common/page.html", "*/paths.json"], { cwd: SOURCES }))
    cpSync(`${SOURCES}/${file}`, `${BUNDLE}/${file}`);
  cpSync(`${SOURCES}/faults/index.html`, `${FAULTS}/index.html`);
  writeFileSync(`${BUNDLE}/assets/licenses.txt`, licences());
}

export default defineConfig(({ command }) => ({
  appType: "custom",
  plugins: [devServer],
  ...(command === "build" && { environments: apps, builder: { buildApp } }),
  build: {
    target: "es2022",
    // The styles keep light-dark(), whose replacement would not see the page's meta tag.
    cssTarget: "esnext",
    emptyOutDir: false,
    // The gateway writes the preload tags.
    modulePreload: false,
    reportCompressedSize: false,
    // The first visit has its own, much lower limit in PageRoutesIT.
    chunkSizeWarningLimit: 1000,
  },
  test: {
    dir: "src/test/web",
    environment: "happy-dom",
    setupFiles: "src/test/web/page.ts",
    restoreMocks: true,
    unstubGlobals: true,
  },
}));
