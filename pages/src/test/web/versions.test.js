import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { dependencies } from "../../../package.json";

const WEB_JAR = /org\.webjars\.npm<\/groupId>\s*<artifactId>(.+?)<.*\s*<version>\$\{(.+?)\}/g;

test("Maven bundles the libraries of package.json, in the same versions", () => {
  const properties = readFileSync("../pom.xml", "utf8");
  const bundled = [...readFileSync("pom.xml", "utf8").matchAll(WEB_JAR)].map(
    ([, name, property]) => [name, properties.match(`<${property}>(.+?)<`)[1]],
  );

  expect(Object.fromEntries(bundled)).toEqual(dependencies);
});

test("the copy of drand-client is the file that its npm package publishes", () => {
  const published = readFileSync("node_modules/drand-client/build/esm/index.mjs");

  expect(readFileSync("vendor/drand-client/index.mjs").equals(published)).toBe(true);
});
