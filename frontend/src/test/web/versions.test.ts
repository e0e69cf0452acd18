/// <reference types="node" />
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { dependencies } from "../../../package.json";

const WEB_JAR = /org\.webjars\.npm<\/groupId>\s*<artifactId>(.+?)<.*\s*<version>\$\{(.+?)\}/g;

test("Maven bundles the libraries of package.json, in the same versions", () => {
  const properties = readFileSync("../pom.xml", "utf8");
  const bundled = [...readFileSync("pom.xml", "utf8").matchAll(WEB_JAR)].map(
    ([, name, property]) => [name, properties.match(`<${property}>(.+?)<`)?.[1]],
  );

  const { preact: _vendored, ...webJars } = dependencies;
  expect(Object.fromEntries(bundled)).toEqual(webJars);
});

test.each([
  ["drand-client/index.mjs", "drand-client/build/esm/index.mjs"],
  ["preact/index.js", "preact/dist/preact.mjs"],
  ["preact/hooks.js", "preact/hooks/dist/hooks.mjs"],
  ["preact/jsx-runtime.js", "preact/jsx-runtime/dist/jsxRuntime.mjs"],
  ["preact/LICENSE", "preact/LICENSE"],
])("vendor/%s is a copy of node_modules/%s", (copy, original) => {
  const published = readFileSync(`node_modules/${original}`);

  expect(readFileSync(`vendor/${copy}`).equals(published)).toBe(true);
});
