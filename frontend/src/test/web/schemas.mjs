/** Prints `common/schemas.d.ts`: the paths, operations and schemas of the OpenAPI document. */
import { pathToFileURL } from "node:url";
import openapiTS, { astToString } from "openapi-typescript";

const declarations = await openapiTS(pathToFileURL("../docs/reference/openapi.yaml"));

// Comments name only formats, such as int64. They are left out together with the members that say
// what an operation does not have, which would more than double the length.
const types = astToString(declarations, { formatOptions: { removeComments: true } })
  .replaceAll(/^ *\w+\?: never;\n/gm, "")
  .replaceAll(/^ *(headers|parameters): \{\s*(\[name: string\]: unknown;)?\s*\};\n/gm, "");

console.log("// Generated from docs/reference/openapi.yaml: npm run --prefix frontend schemas");
console.log(types.trim());
