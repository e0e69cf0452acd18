import paths from "../paths.json";
import { text } from "../text";

/** Leads to a new announcement about a release or an allocation. */
export const AnnounceLink = ({ sale }: { sale: string }) => (
  <a class="button" href={`${paths.announcements}?sale=${sale}`}>
    {text.announcement.write}
  </a>
);
