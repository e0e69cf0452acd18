import { lexer } from "marked";
import { useState } from "preact/hooks";
import runbook from "../../../../../docs/operations/runbook.md?raw";
import { Markdown } from "../common/Markdown";
import { Table } from "./Board";
import { text } from "./text";

/** The runbook's sections, by heading anchor. */
const SECTIONS = new Map(
  runbook
    .split(/^## /m)
    .slice(1)
    .map((section) => {
      const end = section.indexOf("\n");
      const title = section.slice(0, end);
      return [title.toLowerCase().replace(/\W+/g, "-"), section.slice(end)] as const;
    }),
);

/** Shows the runbook's advice on a known problem, collapsed. */
export function Runbook({ section }: { section: string }) {
  const [isOpen, setOpen] = useState(false);
  const advice = SECTIONS.get(section);
  if (!advice) throw new Error(`The runbook has no section ${section}`);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{text.runbook}</summary>
      {isOpen && (
        <div class="stack runbook" lang="en">
          <Markdown tokens={lexer(advice)} label={text.runbook} Table={Table} />
        </div>
      )}
    </details>
  );
}
