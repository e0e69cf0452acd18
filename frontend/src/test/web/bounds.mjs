/**
 * Prints `console/settings/bounds.json`: the kinds and bounds of the fields that the settings' forms
 * send, from the OpenAPI document. A section has its name, and a part of one that of its schema.
 */
import { readFileSync } from "node:fs";
import { load } from "js-yaml";
import { Duration } from "luxon";

const { paths, components } = load(readFileSync("../docs/reference/openapi.yaml", "utf8"));
const nameOf = ({ $ref }) => $ref.split("/").at(-1);
const fieldsOf = (reference) => components.schemas[nameOf(reference)].properties;
const seconds = (duration) => Duration.fromISO(duration).as("seconds");

function boundsOf(field) {
  const { type, format, minimum, maximum, maxLength, maxItems } = field;
  if (type === "boolean") return { kind: type };
  if (format === "duration")
    return { kind: format, min: seconds(field["x-minimum"]), max: seconds(field["x-maximum"]) };
  if (maximum) return { kind: field["x-money"] ? "money" : type, min: minimum, max: maximum };
  if (maxLength) return { kind: "text", max: maxLength };
  return maxItems ? { kind: "list", max: maxItems } : undefined;
}

const all = {};

function add(name, reference) {
  const fields = Object.entries(fieldsOf(reference));
  all[name] = Object.fromEntries(fields.map(([key, field]) => [key, boundsOf(field)]));
  const parts = fields.map(([, field]) => field.items ?? field).filter((it) => it.$ref);
  for (const part of parts) add(nameOf(part), part);
}

for (const [path, { put }] of Object.entries(paths)) {
  const section = put && /^\/api\/settings\/([a-z-]+)$/.exec(path)?.[1];
  if (!section) continue;
  const edit = put.requestBody.content["application/json"].schema;
  add(section.toUpperCase().replaceAll("-", "_"), fieldsOf(edit).value);
}

console.log(JSON.stringify(all, null, 2));
