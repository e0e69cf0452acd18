import { existsSync, readFileSync } from "node:fs";
import { dirname, relative, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const PROJECT = fileURLToPath(new URL("../..", import.meta.url));

/** Links to source files go here. Without it, they open the local checkout. */
const SOURCE_URL = process.env.DOCS_SOURCE_URL ?? pathToFileURL(resolve(PROJECT)).href;

/** These would collide with pages in docs/, because Rollup ignores the case of file names. */
const RENAMED = { "README.md": "about.md", "SECURITY.md": "security-policy.md" };

/** Maps a Markdown file, relative to the project, to its path in the site. */
export function pageOf(file) {
  return RENAMED[file] ?? file.replace(/^docs\//, "").replace(/README\.md$/, "index.md");
}

/** Converts a link that works in the repository to one that works in the site. It throws if the target is missing. */
function siteLink(document, link) {
  if (/^(\w+:|#)/.test(link)) return link;
  const [path, anchor] = link.split("#");
  const target = resolve(dirname(document), path);
  if (!existsSync(target)) throw new Error(`Broken link in ${document}: ${link}`);
  const file = relative(PROJECT, target);
  return (file.endsWith(".md") ? `/${pageOf(file)}` : `${SOURCE_URL}/${file}`) + (anchor ? `#${anchor}` : "");
}

/** A markdown-it plugin that adapts the links and the `<img>` elements of each page. */
export function repositoryLinks(markdown) {
  markdown.core.ruler.push("repository-links", ({ tokens, env }) => {
    for (const token of tokens.flatMap((block) => block.children ?? block)) {
      if (token.type === "link_open") {
        token.attrSet("href", siteLink(env.realPath ?? env.path, token.attrGet("href")));
      } else if (token.type.startsWith("html_")) {
        token.content = token.content.replace(/src="(?=\w+\/)/g, 'src="./');
      }
    }
  });
}

/** Builds the sidebar from the headings and list items of `docs/README.md`. */
export function sidebar() {
  const index = resolve(PROJECT, "docs/README.md");
  const [, ...sections] = readFileSync(index, "utf8").split(/^## /m);
  return sections.map((section, position) => ({
    text: section.split("\n", 1)[0],
    collapsed: position > 0,
    items: [...section.matchAll(/^- \[(.+?)]\((.+?)\)/gm)].map(([, text, link]) => ({
      text,
      link: siteLink(index, link).replace(/(index)?\.md$/, ""),
    })),
  }));
}
