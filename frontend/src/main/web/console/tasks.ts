import type { Loaded } from "../common/useLoaded";

/** What staff have to do in one area, and the responses that say so. */
export type Tasks = { links: [href: string, label: string][]; sources: Loaded<unknown>[] };
