import paths from "../paths.json";
import { text } from "../text";

/** Leads to a new announcement about a release or an allocation. */
export const AnnounceLink = ({ sale, isMain }: { sale: string; isMain?: boolean }) => (
  <a class={isMain ? "button primary" : "button"} href={`${paths.announcements}?sale=${sale}`}>
    {text.announcement.write}
  </a>
);
