/** Makes `npm run dev` show the sources inside a running mall. */
import { spawnSync } from "node:child_process";

const MALL = process.env.MALL_URL ?? "http://localhost:8080";

/** Vite answers below this path, and the mall answers everything else. */
const BASE = "/vite/";

const ENTRY_POINT = /<script type="module" src="\/assets\/(\w+)-[^>]*><\/script>/;
const BUNDLED_FILES = /<link [^>]*href="\/assets\/[^>]*>/g;

/**
 * Serves the gateway's own documents, which carry the shop's settings and the preloaded answers,
 * with the sources in place of the bundle. Their Content-Security-Policy is left out, because Vite
 * adds styles inline.
 */
async function serveDocument({ method, url, headers }, response, next) {
  const { accept = "", cookie = "", "accept-language": languages = "" } = headers;
  if (method !== "GET" || !accept.includes("text/html") || url.startsWith("/api/")) return next();
  // This is the address that Vite prints.
  if (url === BASE) return response.writeHead(302, { Location: "/" }).end();

  const answer = await fetch(MALL + url, {
    headers: { accept, cookie, "accept-language": languages },
    redirect: "manual",
  }).catch((cause) => {
    throw new Error(`No mall answers at ${MALL}. Run ./mall up, or set MALL_URL.`, { cause });
  });
  const html = await answer.text();
  if (!ENTRY_POINT.test(html)) return next();

  const scripts = ["@vite/client", "src/main/web/$1/index.tsx"]
    .map((path) => `<script type="module" src="${BASE}${path}"></script>`)
    .join("");
  response.writeHead(answer.status, { "Content-Type": "text/html", "Cache-Control": "no-store" });
  response.end(html.replace(BUNDLED_FILES, "").replace(ENTRY_POINT, scripts));
}

export const devServer = {
  name: "documents-of-the-gateway",
  apply: "serve",
  config: () => ({
    base: BASE,
    optimizeDeps: { entries: "src/main/web/*/index.tsx" },
    // The Host header stays as it is: the gateway accepts a login's cookie only if Origin matches it.
    server: { proxy: { [`^(?!${BASE})`]: { target: MALL, ws: true } } },
  }),
  configureServer({ middlewares }) {
    middlewares.use((request, response, next) =>
      serveDocument(request, response, next).catch(next),
    );
  },
  // Vite then notices the compiled modules. Maven prints what is wrong with a message.
  watchChange(file) {
    if (/\/messages\/.+\.json$/.test(file))
      spawnSync("npm run messages", { shell: true, stdio: "inherit" });
  },
};
