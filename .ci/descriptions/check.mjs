/** Fails if the parser of AsyncAPI rejects its document, or if JavaScript cannot compile a pattern. */
import { readFileSync } from "node:fs";
import { Parser } from "@asyncapi/parser";
import { parse } from "yaml";

const read = (name) => readFileSync(new URL(`../../docs/reference/${name}`, import.meta.url), "utf8");

const ERROR = 0;
const { diagnostics } = await new Parser().parse(read("asyncapi.yaml"));
for (const { path, message } of diagnostics.filter(({ severity }) => severity === ERROR)) {
  console.error(`asyncapi.yaml, ${path.join("/")}: ${message}`);
  process.exitCode = 1;
}

// JSON Schema asks for the flag "u".
parse(read("openapi.yaml"), (key, value) => {
  if (key === "pattern" && typeof value === "string") new RegExp(value, "u");
  return value;
});
