/** Prints `common/schemas.d.ts`: the schemas of the OpenAPI document, without its paths. */
import { pathToFileURL } from "node:url";
import openapiTS, { astToString } from "openapi-typescript";

const declarations = await openapiTS(pathToFileURL("../docs/openapi.yaml"));
const components = declarations.filter(({ name }) => name?.text === "components");

console.log("// Generated from docs/openapi.yaml: npm run --prefix pages schemas");
// Comments name only formats, such as int64, and would double the length.
console.log(astToString(components, { formatOptions: { removeComments: true } }).trim());
