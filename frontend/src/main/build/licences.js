import { globSync, readFileSync } from "node:fs";
import lock from "../../../package-lock.json" with { type: "json" };

/**
 * Returns the licence texts of `dependencies` and of the packages that they need. Vite's own list
 * would miss those that drand-client has built into its one file.
 */
export const licences = () =>
  Object.entries(lock.packages)
    .filter(([directory, { dev }]) => directory && !dev)
    .flatMap(([directory]) => globSync(`${directory}/{,build/}LICEN[CS]E*`).toSorted())
    .map((file) => `==== ${file.replace("node_modules/", "")}\n\n${readFileSync(file, "utf8")}`)
    .join("\n");
